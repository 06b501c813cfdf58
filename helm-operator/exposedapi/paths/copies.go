// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Deployed is a route as a VirtualService has it. It differs from the spec of a paused or invalid API.
type Deployed struct {
	oda.Route
	namespace string
	// target is the Service and port of the route. It is empty for a closed route.
	target string
}

// DeployedFor returns the route that the chart renders for an API.
func DeployedFor(a oda.API, s oda.Settings, isClosed bool) Deployed {
	described := describe(a, s)
	described.isClosed = isClosed
	return Deployed{described.route, a.Namespace, described.destination()}
}

// PlaceOf returns the place of a deployed route. It is for an API whose spec cannot be deployed. Every other API gets
// [Directory.Place].
func (d *Directory) PlaceOf(deployed Deployed) Place {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.longer(deployed)
}

// RefreshCopies returns the rules of a deployed route with [Place.Longer] in place of its copies.
func (d *Directory) RefreshCopies(deployed Deployed, rules []any) []any {
	place := d.PlaceOf(deployed)
	if place.Unshielded != "" {
		return rules // The route needs its shields until [Directory.Restrict] closes it.
	}
	others := slices.DeleteFunc(slices.Clone(rules), func(rule any) bool { return isCopy(rule, deployed.Route) })
	return append(place.Longer, others...)
}

// isCopy reports whether a rule in the VirtualService of a route sends a longer path to a Service or refuses that path,
// as a copy does.
func isCopy(rule any, of oda.Route) bool {
	fields, _ := rule.(map[string]any)
	if of.Path == "" || (fields["route"] == nil && !isRefusal(rule)) {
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
	return slices.ContainsFunc(s.copies, func(deployed any) bool { return !contains(place.Longer, deployed) })
}
