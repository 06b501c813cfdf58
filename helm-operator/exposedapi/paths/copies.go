// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// RefreshCopies returns the rules of a deployed route without outdated copies. A copy gets the present destination and
// policies of its original, and is removed if the original has been deleted or has moved. No copy is added, and other
// rules stay. neighbours are all VirtualServices of the route's namespace.
//
// It is for an API whose spec cannot be deployed. Every other API gets [Place.Longer].
func (d *Directory) RefreshCopies(deployed oda.Route, rules []any, neighbours []unstructured.Unstructured) []any {
	originals := d.originals(deployed, neighbours)
	refreshed := make([]any, 0, len(rules))
	for _, rule := range rules {
		fields, _ := rule.(map[string]any)
		hasSameMatch := func(other map[string]any) bool { return reflect.DeepEqual(other["match"], fields["match"]) }
		if !isCopy(rule, deployed) {
			refreshed = append(refreshed, rule)
		} else if i := slices.IndexFunc(originals, hasSameMatch); i >= 0 {
			refreshed = append(refreshed, originals[i])
		}
	}
	return refreshed
}

// originals returns the deployed rules of the APIs below a route, in the form in which that route would copy them.
func (d *Directory) originals(outer oda.Route, neighbours []unstructured.Unstructured) (rules []map[string]any) {
	var copies []copied
	for i := range neighbours {
		owner := d.ownerOf(&neighbours[i])
		if owner == (oda.Key{}) {
			continue
		}
		s := readAs(owner, &neighbours[i])
		inner := s.route()
		if inner.Gateway == "" || inner.Gateway != outer.Gateway {
			continue
		}
		if host, isHidden := hides(&api{route: outer}, &api{route: inner}); isHidden {
			copies = append(copies, copied{name: owner.Name, path: inner.Path, host: host, from: s})
		}
	}
	slices.SortFunc(copies, inRuleOrder)
	for _, c := range copies {
		rules = append(rules, c.rule())
	}
	return rules
}

// isCopy reports whether a rule in the VirtualService of a route sends a longer path to a Service, as a copy does.
func isCopy(rule any, of oda.Route) bool {
	fields, _ := rule.(map[string]any)
	matches, _ := fields["match"].([]any)
	if of.Path == "" || len(matches) == 0 || fields["route"] == nil {
		return false
	}
	first, _ := matches[0].(map[string]any)
	uri := readTextMatch(first, "uri")
	path := uri.exact + uri.prefix // A match has only one of them.
	return path != of.Path && strings.HasPrefix(path, of.Path)
}

// hasOutdatedCopy reports whether a VirtualService has a copy that the place of its API no longer has.
func (s virtualService) hasOutdatedCopy(place Place) bool {
	return slices.ContainsFunc(s.copies, func(deployed any) bool {
		return !slices.ContainsFunc(place.Longer, func(wanted any) bool { return reflect.DeepEqual(wanted, deployed) })
	})
}
