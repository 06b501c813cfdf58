// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// outerRoute is a route that may need the rules of longer paths before its own rule.
type outerRoute struct {
	oda.Route
	owner oda.Key
	// target is the Service and port of the route. It is empty for a closed route.
	target string
}

// asOuter returns the route as a VirtualService has it. That differs from the spec of a paused or invalid API.
func (s virtualService) asOuter() outerRoute { return outerRoute{s.route(), s.owner, s.rule.target} }

// Corrections are the changes that [Directory.Correct] may make. The zero value permits none.
type Corrections struct {
	// RefreshCopies replaces the copies with those that a deployment would render. Only this correction opens a path.
	RefreshCopies bool
	// Restrict keeps all requests from closed and internal APIs, and keeps the refusals of "/" from hiding routes.
	Restrict bool
	// Forbids, unless it is nil, reports whether the rules that lead to a Service must go.
	Forbids func(service string) bool
}

// Correct returns the rules, as JSON, that the VirtualService of an owner must have while no deployment replaces them.
// Without a rule, the VirtualService must be deleted.
func (d *Directory) Correct(owner oda.Key, vs *unstructured.Unstructured, c Corrections) (_ []any, isChanged bool) {
	deployed := rulesOf(vs)
	if len(deployed) == 0 {
		return nil, false
	}
	rules := slices.Clone(deployed)
	outer := readAs(owner, vs).asOuter()
	own := deployed[len(deployed)-1]
	if c.Forbids != nil && c.RefreshCopies && slices.ContainsFunc(own.services, c.Forbids) {
		return nil, true // Otherwise the last copy would pass for the API's own rule, and would never be removed.
	}
	isKnown, isClosed, isInternal := d.stateOf(owner, vs)
	restricts := c.Restrict && isKnown
	if restricts && isInternal {
		return nil, true
	}
	if restricts && isClosed {
		closeOwnRules(rules, outer)
		outer.target = ""
	}
	if c.RefreshCopies {
		rules = d.withPresentCopies(rules, outer)
	}
	if c.Forbids != nil {
		rules = permitted(rules, c.Forbids)
	}
	if restricts && len(rules) > 0 {
		d.mu.Lock()
		defer d.mu.Unlock()
		rules, _ = d.restrict(rules, outer)
	}
	corrected := encode(rules)
	return corrected, !reflect.DeepEqual(corrected, encode(deployed))
}

// stateOf describes the owner of a VirtualService. A new API of the same name is not the owner.
func (d *Directory) stateOf(owner oda.Key, vs *unstructured.Unstructured) (isKnown, isClosed, isInternal bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	a := d.apis[owner]
	controller := metav1.GetControllerOf(vs)
	if a == nil || (controller != nil && controller.UID != a.UID) {
		return false, false, false
	}
	return true, a.isClosed, a.isInternal
}

// Permitted returns the rules, as JSON, that lead to no forbidden Service.
func Permitted(rules []any, forbids func(service string) bool) []any {
	return encode(permitted(readRules(rules), forbids))
}

func permitted(rules []rule, forbids func(service string) bool) []rule {
	return slices.DeleteFunc(rules, func(r rule) bool { return slices.ContainsFunc(r.services, forbids) })
}

// withPresentCopies returns the rules of a route with [Place.Longer] and [Place.Rewrite] in place of its copies and
// its mask.
func (d *Directory) withPresentCopies(rules []rule, outer outerRoute) []rule {
	d.mu.Lock()
	defer d.mu.Unlock()
	rules = append(d.longer(outer), slices.DeleteFunc(rules, func(r rule) bool { return r.isCopyIn(outer.Route) })...)
	for i, r := range rules {
		rules[i] = r.unmasked()
	}
	rules, _ = d.withMasks(d.withSpellings(rules, outer, nil), outer)
	return rules
}

// isCopyIn reports whether a rule in the VirtualService of a route sends a longer path to a Service or refuses that
// path, as a copy does.
func (r rule) isCopyIn(of oda.Route) bool {
	isLonger := of.Path != "" && r.path() != of.Path && strings.HasPrefix(r.path(), of.Path)
	return isLonger && (r.target != "" || r.isRefusal)
}

// hasOutdatedCopy reports whether a VirtualService has a copy that the place of its API no longer has.
func (s virtualService) hasOutdatedCopy(place Place) bool {
	wanted := readRules(place.Longer)
	return slices.ContainsFunc(s.rules, func(r rule) bool { return r.isCopyIn(s.route()) && !contains(wanted, r) })
}
