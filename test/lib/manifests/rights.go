// SPDX-License-Identifier: Apache-2.0

package manifests

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// RulesOf returns the rules of the roles for which keep is true.
func RulesOf(
	t *testing.T, all []*unstructured.Unstructured, keep func(*unstructured.Unstructured) bool,
) []rbacv1.PolicyRule {
	t.Helper()
	var out []rbacv1.PolicyRule
	for _, object := range all {
		if (object.GetKind() == "ClusterRole" || object.GetKind() == "Role") && keep(object) {
			out = append(out, As[rbacv1.ClusterRole](t, &unstructured.Unstructured{Object: map[string]any{
				"metadata": object.Object["metadata"], "rules": object.Object["rules"],
			}}).Rules...)
		}
	}
	return out
}

// Right is one verb on one resource, with a name where the right is for that name only.
type Right struct{ Group, Resource, Name, Verb string }

// String returns the right as "verb resource.group/name".
func (r Right) String() string {
	return strings.TrimSuffix(fmt.Sprintf("%s %s.%s/%s", r.Verb, r.Resource, r.Group, r.Name), "/")
}

// Rights are those of rules, one by one.
func Rights(rules []rbacv1.PolicyRule) map[Right]bool {
	out := map[Right]bool{}
	for _, rule := range rules {
		names := rule.ResourceNames
		if len(names) == 0 {
			names = []string{""}
		}
		for _, group := range rule.APIGroups {
			for _, resource := range rule.Resources {
				for _, name := range names {
					for _, verb := range rule.Verbs {
						out[Right{group, resource, name, verb}] = true
					}
				}
			}
		}
	}
	return out
}

// IsOperatorsRole reports whether the operator itself has a role.
func IsOperatorsRole(o *unstructured.Unstructured) bool {
	ofUsers := []string{"datapower-operator-edit", "datapower-operator-view", "datapower-operator-metrics-reader"}
	return !slices.Contains(ofUsers, o.GetName())
}
