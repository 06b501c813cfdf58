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
// It also keeps the shields of "/" from hiding other routes, and makes no other change. The VirtualService of an
// internal API has no rule left.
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
	wanted := d.longer(deployed).Longer
	rules = slices.DeleteFunc(rules, func(rule any) bool {
		return isCopy(rule, deployed.Route) && !leadsAlike(wanted, rule) && d.leadsToPrivateAPI(key.Namespace, rule)
	})
	for _, rule := range wanted {
		if isRefusal(rule) && !contains(rules, rule) {
			rules = withRefusal(rules, rule, wanted)
		}
	}
	rules = d.withShields(rules, deployed, wanted)
	if deployed.Path == "/" {
		return d.withPresentExceptions(rules, deployed)
	}
	return rules
}

// withShields adds the shields that a route needs because its deployed copies differ from the wanted ones. The caller
// holds the lock.
func (d *Directory) withShields(rules []any, deployed Deployed, wanted []any) []any {
	copies := readCopies(rules, deployed.Route)
	present := readCopies(wanted, deployed.Route)
	for _, n := range below(deployed.Path, d.nestedIn(scope{deployed.Gateway, deployed.namespace})) {
		if !n.isShield || !exposes(deployed, copies, n) {
			continue
		}
		isPublished := slices.ContainsFunc(present, func(c copied) bool {
			return c.route.Path == n.route.Path && c.target == n.target && c.host == ""
		})
		if !isPublished {
			rules = withRefusal(rules, n.rule, wanted)
			copies = readCopies(rules, deployed.Route)
		}
	}
	return rules
}

// withPresentExceptions lets each shield of "/" leave out the present routes, also a shield that has outlived its API.
// If one shield cannot, the route is closed instead. The caller holds the lock.
func (d *Directory) withPresentExceptions(rules []any, root Deployed) []any {
	var updated, others []any
	mustClose := false
	for _, rule := range rules {
		shield, isShield := readShield(rule)
		if !isShield {
			updated = append(updated, rule)
			others = append(others, rule)
			continue
		}
		sparing, isPossible := d.sparingOthers(root.Route, shield)
		updated = append(updated, sparing)
		mustClose = mustClose || !isPossible
	}
	if !mustClose {
		return updated
	}
	closeOwnRules(others, root)
	return others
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

// leadsToPrivateAPI reports whether a rule sends the path of a closed or internal API to any Service, or a path below
// it to the API's Service. The caller holds the lock.
func (d *Directory) leadsToPrivateAPI(namespace string, rule any) bool {
	if isRefusal(rule) {
		return false
	}
	path := pathOf(rule)
	fields, _ := rule.(map[string]any)
	destination := targetOf(fields)
	for _, a := range d.apis {
		if !a.isPrivate() || a.Namespace != namespace {
			continue
		}
		isBelow := takes(a.hidden.Matches, path) && destination == target(a.Implementation, a.Port)
		if a.Path == path || isBelow {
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
