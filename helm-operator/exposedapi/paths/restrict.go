// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"net/http"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Restrict returns the rules of an API's VirtualService, changed so that no request reaches a closed or internal API.
// It makes no other change. The VirtualService of an internal API has no rule left.
func (d *Directory) Restrict(vs *unstructured.Unstructured) []any {
	rules, _, _ := unstructured.NestedSlice(vs.Object, "spec", "http")
	key, deployed := d.OwnerOf(vs)
	d.mu.Lock()
	defer d.mu.Unlock()
	owner := d.apis[key]
	controller := metav1.GetControllerOf(vs)
	switch {
	case owner == nil || (controller != nil && controller.UID != owner.UID):
		return rules
	case owner.isInternal:
		return nil
	case owner.isClosed:
		closeOwnRules(rules, deployed)
		deployed.target = ""
	}
	wanted := d.longer(deployed)
	rules = slices.DeleteFunc(rules, func(rule any) bool {
		return isCopy(rule, deployed.Route) && !leadsAlike(wanted, rule) && d.leadsToPrivateAPI(key.Namespace, rule)
	})
	for _, rule := range wanted {
		if isRefusal(rule) && !contains(rules, rule) {
			rules = withRefusal(rules, rule, wanted)
		}
	}
	return rules
}

// closeOwnRules lets the last rule, and each other rule for the same path, respond with 503.
func closeOwnRules(rules []any, deployed Deployed) {
	for i, rule := range rules {
		isOwn := i == len(rules)-1 || pathOf(rule) == deployed.Path
		if fields, _ := rule.(map[string]any); isOwn && !isRefusal(rule) {
			rules[i] = respond(fields["match"], http.StatusServiceUnavailable)
		}
	}
}

// leadsAlike reports whether one of the rules sends the path of a rule to the same Service and port.
func leadsAlike(rules []any, rule any) bool {
	fields, _ := rule.(map[string]any)
	return slices.ContainsFunc(rules, func(other any) bool {
		otherFields, _ := other.(map[string]any)
		return pathOf(other) == pathOf(rule) && targetOf(otherFields) == targetOf(fields)
	})
}

// leadsToPrivateAPI reports whether a rule sends the path of a closed or internal API to a Service. The caller holds
// the lock.
func (d *Directory) leadsToPrivateAPI(namespace string, rule any) bool {
	if isRefusal(rule) {
		return false
	}
	path := pathOf(rule)
	for _, a := range d.apis {
		if a.isPrivate() && a.Namespace == namespace && a.Path == path {
			return true
		}
	}
	return false
}

// withRefusal inserts a refusal before the first rule that would take its requests, and removes its former versions.
func withRefusal(rules []any, refusal any, wanted []any) []any {
	path := pathOf(refusal)
	rules = slices.DeleteFunc(rules, func(rule any) bool {
		return isRefusal(rule) && pathOf(rule) == path && !contains(wanted, rule)
	})
	at := slices.IndexFunc(rules, func(rule any) bool { return strings.HasPrefix(path, pathOf(rule)) })
	return slices.Insert(rules, max(0, at), refusal)
}

// isRefusal reports whether a rule answers its requests itself.
func isRefusal(rule any) bool {
	fields, _ := rule.(map[string]any)
	return fields["directResponse"] != nil
}

func contains(rules []any, rule any) bool {
	return slices.ContainsFunc(rules, func(other any) bool { return reflect.DeepEqual(other, rule) })
}
