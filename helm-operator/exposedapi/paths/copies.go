// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// RefreshCopies returns the rules of a deployed route without outdated copies. The copies for a path are replaced by
// the present rules for that path, of which there are none if the API has been deleted or has moved. No path is added,
// and other rules stay. neighbours are all VirtualServices of the route's namespace.
//
// It is for an API whose spec cannot be deployed. Every other API gets [Place.Longer].
func (d *Directory) RefreshCopies(deployed oda.Route, rules []any, neighbours []unstructured.Unstructured) []any {
	copiedPaths := map[string]bool{}
	for _, rule := range rules {
		if isCopy(rule, deployed) {
			copiedPaths[pathOf(rule)] = true
		}
	}
	if len(copiedPaths) == 0 {
		return rules
	}
	originals := d.originals(deployed, neighbours)
	originals = slices.DeleteFunc(originals, func(c copied) bool { return !copiedPaths[c.path] })
	present, _ := rulesOf(originals)
	replacements := map[string][]any{}
	for _, rule := range present {
		replacements[pathOf(rule)] = append(replacements[pathOf(rule)], rule)
	}

	refreshed := make([]any, 0, len(rules))
	for _, rule := range rules {
		if !isCopy(rule, deployed) {
			refreshed = append(refreshed, rule)
			continue
		}
		refreshed = append(refreshed, replacements[pathOf(rule)]...)
		delete(replacements, pathOf(rule)) // A path can have a copy for each host.
	}
	return refreshed
}

// originals returns the deployed rules of the APIs below a route.
func (d *Directory) originals(outer oda.Route, neighbours []unstructured.Unstructured) []copied {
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
	return copies
}

// isCopy reports whether a rule in the VirtualService of a route sends a longer path to a Service, as a copy does.
func isCopy(rule any, of oda.Route) bool {
	fields, _ := rule.(map[string]any)
	if of.Path == "" || fields["route"] == nil {
		return false
	}
	path := pathOf(rule)
	return path != of.Path && strings.HasPrefix(path, of.Path)
}

// pathOf returns the path in the first match of a rule, or "" if there is none.
func pathOf(rule any) string {
	fields, _ := rule.(map[string]any)
	matches, _ := fields["match"].([]any)
	if len(matches) == 0 {
		return ""
	}
	first, _ := matches[0].(map[string]any)
	uri := readTextMatch(first, "uri")
	return uri.exact + uri.prefix // A match has only one of them.
}

// hasOutdatedCopy reports whether a VirtualService has a copy that the place of its API no longer has.
func (s virtualService) hasOutdatedCopy(place Place) bool {
	return slices.ContainsFunc(s.copies, func(deployed any) bool {
		return !slices.ContainsFunc(place.Longer, func(wanted any) bool { return reflect.DeepEqual(wanted, deployed) })
	})
}
