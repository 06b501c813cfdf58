// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// An internal API has no route, and a closed API may have none. But a shorter route to the same Service and port would
// publish the path of such an API. That route therefore gets a shield, which is a rule that refuses the path. A shield
// claims nothing: it takes no request from another route.

// exposes reports whether a VirtualService would send the requests for a shield's path to the shield's target.
// copies are in the order of the rules.
func exposes(outer outerRoute, copies []copied, shield nested) bool {
	path := shield.route.Path
	for _, c := range copies {
		if !takes(c.route.Matches, path) {
			continue
		}
		if c.target == shield.target && c.route.Path != path {
			return true
		}
		if c.host == "" {
			return false
		}
	}
	return outer.target == shield.target && takes(outer.Matches, path)
}

// takes reports whether one of the matches gets the requests for a path.
func takes(matches []oda.Match, path string) bool {
	return slices.ContainsFunc(matches, func(m oda.Match) bool {
		return m.Path == path || (!m.Exact && strings.HasPrefix(path, m.Path))
	})
}

// readShield returns a deployed shield without its exceptions. It returns false for any other kind of rule.
func readShield(r rule) (nested, bool) {
	route := oda.Route{Path: r.path()}
	for _, m := range r.matches {
		if m.fields["authority"] != nil {
			continue
		}
		_, hasExceptions := m.fields["withoutHeaders"]
		isPlain := len(m.fields) == 1 || (len(m.fields) == 2 && hasExceptions)
		if !isPlain || m.uri.exact+m.uri.prefix == "" {
			return nested{}, false
		}
		route.Matches = append(route.Matches, m.literal())
	}
	isShield := r.isRefusal && len(route.Matches) > 0 && route.Path != "/"
	return nested{route: route, rule: respond(matchFields(route.Matches), r.status)}, isShield
}

// readCopies returns the deployed rules that precede the rule of a route.
func readCopies(rules []rule, of oda.Route) []copied {
	var copies []copied
	for _, r := range rules {
		if !r.isCopyIn(of) {
			continue
		}
		c := copied{route: oda.Route{Path: r.path()}, target: r.target}
		_, isShield := readShield(r)
		for _, m := range r.matches {
			if m.uri.exact+m.uri.prefix != "" {
				c.route.Matches = append(c.route.Matches, m.literal())
			}
			if !isShield && !m.takesAll() {
				c.host = "some" // Like a copy for one host, a rule with any condition leaves requests to later rules.
			}
		}
		copies = append(copies, c)
	}
	return copies
}
