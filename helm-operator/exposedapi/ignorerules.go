// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// ignoreRuleOf names the ignore-drift rule that leaves the rules of an API's route to the user, or returns "".
func (s *Source) ignoreRuleOf(cr *unstructured.Unstructured) string {
	// The reconcile reports an invalid annotation, which has no effect.
	annotated, _ := config.ParseIgnoreRules(operating.Of(cr.GetAnnotations()).IgnoreDrift)
	if rule := ruleForRoutes(annotated); rule != "" {
		return fmt.Sprintf("%s in the annotation %s of %s", rule, operating.IgnoreDriftAnnotation, keyOf(cr))
	}
	if rule := ruleForRoutes(s.settings.IgnoreDrift); rule != "" {
		return rule + " in the operator's watches.yaml"
	}
	return ""
}

// ruleForRoutes returns the first rule that covers all HTTP rules of a VirtualService, or "".
func ruleForRoutes(rules []config.IgnoreRule) string {
	for _, rule := range rules {
		for _, pointer := range rule.Paths {
			single := apply.Ignored{{Kind: rule.Kind, Paths: []string{pointer}}}
			if single.Covers(paths.KindVirtualService, "/spec/http") {
				return rule.Kind + ":" + pointer
			}
		}
	}
	return ""
}

// followIgnoreRule records the ignore-drift rule of an API. A change reconciles the APIs whose status may name it.
func (s *Source) followIgnoreRule(before, after *unstructured.Unstructured) {
	if after == nil {
		s.cluster.ignoreRules.Delete(keyOf(before))
		return
	}
	rule := s.ignoreRuleOf(after)
	if former, wasKnown := s.cluster.ignoreRules.Swap(keyOf(after), rule); !wasKnown || former == rule {
		return
	}
	for _, api := range s.cluster.paths.Find(func(a oda.API) bool { return a.Namespace == after.GetNamespace() }) {
		s.cluster.reconcile([]oda.Key{api.Key})
	}
}

// ignoreRule returns the recorded result of [Source.ignoreRuleOf].
func (c *Cluster) ignoreRule(key oda.Key) string {
	stored, _ := c.ignoreRules.Load(key)
	rule, _ := stored.(string)
	return rule
}
