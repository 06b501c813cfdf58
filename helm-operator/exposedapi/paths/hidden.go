// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// An internal API has no route, and a closed API may have none. But a shorter route to the same Service and port would
// publish the path of such an API. That route therefore gets a shield, which is a rule that refuses the path. A shield
// claims nothing: it takes no request from another route.

// pathHeader is the name under which Envoy matches the path of a request, with the query, as a header.
const pathHeader = ":path"

// exposes reports whether a VirtualService would send the requests for a shield's path to the shield's target.
// copies are in the order of the rules.
func exposes(outer Deployed, copies []copied, shield nested) bool {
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

// sparingOthers returns a shield for the VirtualService of "/". Istio puts only the rule for "/" last, so the shield
// can precede the routes of any namespace. It therefore leaves out their paths, as far as these fit into one regular
// expression. The caller holds the lock.
func (d *Directory) sparingOthers(root oda.Route, shield nested) map[string]any {
	var patterns []string
	for _, s := range d.routes {
		isLeaving := d.apis[s.owner] != nil && d.apis[s.owner].isInternal
		if isLeaving || len(s.exportTo) > 0 { // The gateway may not see such a route, and "/" would get the requests.
			continue
		}
		for _, c := range s.claims {
			hasHost := slices.Contains(c.Hosts, root.Hosts[0])
			if c.Gateway == root.Gateway && hasHost && overlap(c.Matches, shield.route.Matches) {
				patterns = append(patterns, patternsOf(c.Matches)...)
			}
		}
	}
	slices.Sort(patterns)
	var regex string
	for _, pattern := range slices.Compact(patterns) {
		if len(regex)+len(pattern) < maxRegex {
			regex += "|" + pattern
		}
	}
	if regex == "" {
		return shield.rule
	}
	return withCondition(shield.rule, "withoutHeaders", map[string]any{pathHeader: map[string]any{"regex": regex[1:]}})
}

// patternsOf returns the matches as regular expressions for [pathHeader].
func patternsOf(matches []oda.Match) []string {
	var patterns []string
	for _, m := range matches {
		rest := ".*"
		if m.Exact {
			rest = `(\?.*)?`
		}
		patterns = append(patterns, regexp.QuoteMeta(m.Path)+rest)
	}
	return patterns
}
