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
	longer, unshielded := d.longer(deployed)
	return Place{Longer: encode(longer), Unshielded: unshielded}
}

// RefreshCopies returns the rules of a deployed route with [Place.Longer] in place of its copies.
func (d *Directory) RefreshCopies(deployed Deployed, rules []any) []any {
	place := d.PlaceOf(deployed)
	if place.Unshielded != "" {
		return rules // The route needs its shields until [Directory.Restrict] closes it.
	}
	others := slices.DeleteFunc(readRules(rules), func(r rule) bool { return r.isCopyIn(deployed.Route) })
	return append(place.Longer, encode(others)...)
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
	return slices.ContainsFunc(s.copies, func(deployed rule) bool { return !contains(wanted, deployed) })
}
