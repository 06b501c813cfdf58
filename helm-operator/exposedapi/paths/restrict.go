// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"net/http"
	"slices"
	"strings"
)

// restrict changes the rules of an API's VirtualService so that no request reaches another closed or internal API. It
// also keeps the refusals of "/" from hiding other routes, and makes no other change. The caller holds the lock.
func (d *Directory) restrict(rules []rule, deployed outerRoute) ([]rule, *Obstacle) {
	if deployed.Path == "/" {
		migrateShields(rules, d.shieldedPaths(rules, deployed))
	}
	wanted := d.longer(deployed)
	rules = slices.DeleteFunc(rules, func(r rule) bool {
		return r.isCopyIn(deployed.Route) && !leadsAlike(wanted, r) && d.leadsToPrivateAPI(deployed.owner.Namespace, r)
	})
	for _, r := range wanted {
		if r.isRefusal && !contains(rules, r) {
			rules = withRefusal(rules, r, wanted)
		}
	}
	rules = d.withShields(rules, deployed, wanted)
	missing := slices.DeleteFunc(wanted, func(r rule) bool { return r.isRefusal || leadsAlike(rules, r) })
	return d.withMasks(d.withSpellings(rules, deployed, missing), deployed)
}

// withShields adds the shields that a route needs because its deployed copies differ from the wanted ones. The caller
// holds the lock.
func (d *Directory) withShields(rules []rule, deployed outerRoute, wanted []rule) []rule {
	copies := readCopies(rules, deployed.Route)
	present := readCopies(wanted, deployed.Route)
	for _, n := range below(deployed.Path, d.nestedIn(deployed.scope(""))) {
		publishes := func(c nested) bool {
			return c.route.Path == n.route.Path && c.target == n.target && !c.isConditional
		}
		if n.isShield && exposes(deployed, copies, n) && !slices.ContainsFunc(present, publishes) {
			rules = withRefusal(rules, n.rule, wanted)
			copies = readCopies(rules, deployed.Route)
		}
	}
	return rules
}

// closeOwnRules lets the last rule, and each other rule for the same path, respond with 503.
func closeOwnRules(rules []rule, deployed outerRoute) {
	for i, r := range rules {
		isOwn := i == len(rules)-1 || r.path() == deployed.Path
		if isOwn && !r.isRefusal {
			rules[i] = respond(r.fields["match"], http.StatusServiceUnavailable)
		}
	}
}

// leadsAlike reports whether one of the rules sends the path of a rule to the same Service and port.
func leadsAlike(rules []rule, r rule) bool {
	return slices.ContainsFunc(rules, func(o rule) bool { return o.path() == r.path() && o.target == r.target })
}

// leadsToPrivateAPI reports whether a rule sends the path of a closed or internal API to any Service, or a path below
// it to the API's Service. The caller holds the lock.
func (d *Directory) leadsToPrivateAPI(namespace string, r rule) bool {
	for _, a := range d.apis {
		if r.isRefusal || !a.isPrivate() || a.Namespace != namespace {
			continue
		}
		isBelow := takes(a.hidden.Matches, r.path()) && r.target == a.target()
		if a.Path == r.path() || isBelow {
			return true
		}
	}
	return false
}

// withRefusal inserts a refusal before the first rule that would take its requests, and removes its former versions.
func withRefusal(rules []rule, refusal rule, wanted []rule) []rule {
	rules = slices.DeleteFunc(rules, func(r rule) bool {
		return r.isRefusal && r.path() == refusal.path() && !contains(wanted, r)
	})
	at := slices.IndexFunc(rules, func(r rule) bool { return strings.HasPrefix(refusal.path(), r.path()) })
	return slices.Insert(rules, max(0, at), refusal)
}
