// SPDX-License-Identifier: Apache-2.0

package apply

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply/driftrule"
)

const virtualService = "VirtualService"

// pointIntoHTTPRules reports whether fields of a VirtualService's HTTP rules are ignored, but not the whole list.
func (rules Ignored) pointIntoHTTPRules() bool {
	isInside := func(pointer string) bool { return strings.HasPrefix(pointer, "/spec/http/") }
	return slices.ContainsFunc(rules.pointers(virtualService), isInside) && !rules.Covers(virtualService, "/spec/http")
}

// withPairedRules returns a copy of a live VirtualService that has, at the index of each desired HTTP rule, the live
// version of that rule. Refusals and copies come and go, so an index alone would pair unrelated rules. A new rule is
// paired with itself. A desired uriRegexRewrite always wins, because it masks private paths.
func withPairedRules(desired, live *unstructured.Unstructured) *unstructured.Unstructured {
	rules, _, _ := unstructured.NestedSlice(desired.Object, "spec", "http")
	liveRules, _, _ := unstructured.NestedSlice(live.Object, "spec", "http")
	paired := slices.Clone(rules)
	for i, rule := range rules {
		counterpart, isFound := liveVersion(i, rules, liveRules).(map[string]any)
		if !isFound {
			continue
		}
		if mask := driftrule.Walk(rule, []string{"rewrite", "uriRegexRewrite"}); mask != nil {
			// Istio's schema makes rewrite a map, so this cannot fail.
			_ = unstructured.SetNestedField(counterpart, mask, "rewrite", "uriRegexRewrite")
		}
		paired[i] = counterpart
	}
	out := live.DeepCopy()
	_ = unstructured.SetNestedSlice(out.Object, paired, "spec", "http") // The schema also makes spec a map.
	return out
}

// liveVersion returns the live rule that has the match and the kind of action of rules[i], or nil. The last rule is the
// API's own rule, which is also found if the user has edited its match.
func liveVersion(i int, rules, liveRules []any) any {
	if at := indexOfRule(liveRules, rules[i]); at >= 0 {
		return liveRules[at]
	}
	if i < len(rules)-1 || len(liveRules) == 0 {
		return nil
	}
	last := liveRules[len(liveRules)-1]
	if indexOfRule(rules, last) >= 0 || responds(last) != responds(rules[i]) {
		return nil
	}
	return last
}

func indexOfRule(rules []any, rule any) int {
	match := []string{"match"}
	return slices.IndexFunc(rules, func(r any) bool {
		return responds(r) == responds(rule) && reflect.DeepEqual(driftrule.Walk(r, match), driftrule.Walk(rule, match))
	})
}

func responds(rule any) bool { return driftrule.Walk(rule, []string{"directResponse"}) != nil }
