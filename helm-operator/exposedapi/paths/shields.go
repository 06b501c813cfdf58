// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// An internal API has no route, and a closed API may have none. But a shorter route to the same Service and port would
// publish the path of such an API. That route therefore gets a shield, which is a rule that refuses the path. A shield
// claims nothing. In the route for "/", a mask replaces a shield that could take requests from another route.

// exposes reports whether a VirtualService would send the requests for a shield's path to the shield's target.
// copies are in the order of the rules.
func exposes(outer outerRoute, copies []nested, shield nested) bool {
	path := shield.route.Path
	for _, c := range copies {
		if !takes(c.route.Matches, path) {
			continue
		}
		if c.target == shield.target && c.route.Path != path {
			return true
		}
		if !c.isConditional {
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

// isShield reports whether a deployed rule has the form of a shield.
func (r rule) isShield() bool {
	hasStatus := r.status == http.StatusNotFound || r.status == http.StatusServiceUnavailable
	isOther := func(m match) bool { return len(m.fields) != 1 || !strings.HasPrefix(m.literal().Path, r.path()) }
	hasPaths := len(r.path()) > 1 && r.matches[len(r.matches)-1].uri.prefix != ""
	return hasStatus && hasPaths && !slices.ContainsFunc(r.matches, isOther)
}

// shieldedPaths returns the paths for which a rule with the form of a shield is the operator's, and not the user's: the
// paths of closed and internal APIs, and those whose spellings the route refuses. The caller holds the lock.
func (d *Directory) shieldedPaths(rules []rule, root outerRoute) map[string]bool {
	paths := map[string]bool{}
	for _, n := range d.nestedIn(root.scope("")) {
		if n.isShield {
			paths[n.route.Path] = true
		}
	}
	for _, r := range rules {
		if r.isMigratedShield {
			paths[r.path()] = true
		}
		for _, refusal := range r.spellings {
			paths[refusal.spellingsOf] = true
		}
	}
	return paths
}

// migrateShields reads the shields that 0.8.0 and earlier versions have stored in the route for "/". Those shields left
// out other routes with withoutHeaders, and repeated their matches for single hosts. Nothing updates such exceptions.
func migrateShields(rules []rule, shielded map[string]bool) {
	for i, r := range rules {
		var plain []any
		for _, m := range r.matches {
			if m.fields["authority"] == nil {
				fields := maps.Clone(m.fields)
				delete(fields, "withoutHeaders")
				plain = append(plain, fields)
			}
		}
		migrated := r.with("match", plain)
		migrated.isMigratedShield = slices.ContainsFunc(r.matches, match.excludesPaths) // Its API may be gone.
		if migrated.isShield() && (migrated.isMigratedShield || shielded[migrated.path()]) {
			rules[i] = migrated
		}
	}
}

// excludesPaths reports whether a match has an exception of 0.8.0, which used the pseudo-header :path.
func (m match) excludesPaths() bool {
	headers, _ := m.fields["withoutHeaders"].(map[string]any)
	return headers[":path"] != nil
}

// readCopies returns the deployed rules that precede the rule of a route.
func readCopies(rules []rule, of oda.Route) (copies []nested) {
	for _, r := range rules {
		if !r.isCopyIn(of) {
			continue
		}
		c := nested{route: oda.Route{Path: r.path()}, target: r.target}
		for _, m := range r.matches {
			if m.uri.exact+m.uri.prefix != "" {
				c.route.Matches = append(c.route.Matches, m.literal())
			}
			c.isConditional = c.isConditional || !m.takesAll()
		}
		copies = append(copies, c)
	}
	return copies
}
