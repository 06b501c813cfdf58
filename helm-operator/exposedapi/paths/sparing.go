// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Istio puts only the rule for "/" last, so a shield in the VirtualService of "/" can precede the routes of any
// namespace. Such a shield must leave out all of their requests. If it cannot, "/" is closed and has no shields.

// Envoy matches the path of a request, with the query, and its authority as headers of these names.
const (
	pathHeader      = ":path"
	authorityHeader = ":authority"
)

// maxSparedHosts bounds the size of a shield, which has matches for each host.
const maxSparedHosts = 20

// sparingOthers returns the rule of a shield for the VirtualService of "/". It returns false if no rule can both refuse
// the shield's path and leave out the other routes. The caller holds the lock.
func (d *Directory) sparingOthers(root oda.Route, shield nested) (rule, bool) {
	return sparing(root, shield, d.claimsOverlapping(root, shield))
}

// claimsOverlapping returns the deployed claims that a shield of "/" could hide. The caller holds the lock.
func (d *Directory) claimsOverlapping(root oda.Route, shield nested) (claims []claim) {
	for _, s := range d.routes {
		for _, c := range d.visibleClaims(s) {
			if c.Gateway == root.Gateway && overlap(c.Matches, shield.route.Matches) {
				claims = append(claims, c)
			}
		}
	}
	return claims
}

// sparing returns the rule of a shield that leaves out some claims. It returns false if they do not fit, or if a claim
// has only a wider host than "/". A Gateway for the host of "/" merges both routes, so the shield would hide the
// route. A Gateway for the wider host does not, so "/" would get the requests that the shield leaves out.
func sparing(root oda.Route, shield nested, claims []claim) (rule, bool) {
	own := root.Hosts[0]
	spared := map[string][]string{}
	for _, c := range claims {
		if c.isWiderThan(own) {
			return rule{}, false
		}
		for _, host := range hostsWithin(own, c.Hosts) {
			spared[host] = append(spared[host], patternsOf(c.Matches)...)
		}
	}
	return leavingOut(shield.rule, own, spared)
}

// isWiderThan reports whether an open claim includes a host only through a wildcard.
func (c claim) isWiderThan(own string) bool {
	hasHost := slices.ContainsFunc(c.Hosts, func(host string) bool { return strings.EqualFold(host, own) })
	return anyCovers(c.Hosts, own) && !hasHost && !c.isClosed
}

// whyNotSparing explains to users why [sparing] fails. culprit is the route that contributes most.
func whyNotSparing(root oda.Route, claims []claim) (cause string, culprit oda.Key) {
	own := root.Hosts[0]
	wider, hostCounts, lengths := map[oda.Key]int{}, map[oda.Key]int{}, map[oda.Key]int{}
	hosts := map[string]bool{}
	for _, c := range claims {
		if c.isWiderThan(own) {
			wider[c.Key] = 1
		}
		for _, host := range hostsWithin(own, c.Hosts) {
			hosts[host] = true
			hostCounts[c.Key]++
			lengths[c.Key] += len(c.Path)
		}
	}
	switch {
	case len(wider) > 0:
		return "a route that overlaps with that path has a wider host than " + own, largest(wider)
	case len(hosts) > maxSparedHosts:
		return fmt.Sprintf("the routes that overlap with that path have more than %d hosts", maxSparedHosts),
			largest(hostCounts)
	}
	return fmt.Sprintf("the routes that overlap with that path need more than %d characters", maxRegex),
		largest(lengths)
}

// obstacleTo returns [Place.Obstacle]. The caller holds the lock.
func (d *Directory) obstacleTo(root outerRoute, private string) string {
	for _, n := range d.nestedIn(root.scope(root.target)) {
		if n.isShield && n.route.Path == private {
			cause, culprit := whyNotSparing(root.Route, d.claimsOverlapping(root.Route, n))
			return fmt.Sprintf("The path belongs to %s, and %s. See %s.", n.owner, cause, culprit)
		}
	}
	return ""
}

func anyCovers(patterns []string, host string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool { return covers(pattern, host) })
}

// leavingOut returns a refusal of the route for a host with exceptions. spared has the patterns of paths by host. The
// result is false if the exceptions do not fit.
func leavingOut(refusal rule, own string, spared map[string][]string) (rule, bool) {
	if len(spared) > maxSparedHosts {
		return rule{}, false
	}
	own = strings.ToLower(own)
	others := slices.DeleteFunc(slices.Sorted(maps.Keys(spared)), func(host string) bool { return host == own })
	var matches []any
	for _, host := range append([]string{own}, others...) {
		without, fits := exceptionsFor(host, spared)
		if !fits {
			return rule{}, false
		}
		conditions := map[string]any{}
		if len(without) > 0 {
			conditions["withoutHeaders"] = without
		}
		if host != own {
			conditions["authority"] = authorityMatch(host)
		}
		matches = append(matches, refusal.matchesWith(conditions)...)
	}
	return refusal.with("match", matches), true
}

// visibleClaims returns no claims if the gateway may not see a VirtualService, because "/" would get its requests.
func (d *Directory) visibleClaims(s virtualService) []claim {
	isLeaving := d.apis[s.owner] != nil && d.apis[s.owner].isInternal
	if isLeaving || !s.isExportedToAll() {
		return nil
	}
	return s.claims
}

// hostsWithin returns the hosts that a host covers, in lower case.
func hostsWithin(outer string, hosts []string) []string {
	var within []string
	for _, host := range hosts {
		if covers(outer, host) {
			within = append(within, strings.ToLower(host))
		}
	}
	return within
}

// exceptionsFor returns the field withoutHeaders of a shield's matches for a host. It has the paths of the routes that
// apply to the whole host, and the narrower hosts, which get matches of their own.
func exceptionsFor(host string, spared map[string][]string) (without map[string]any, fits bool) {
	patterns := map[string][]string{}
	for other, paths := range spared {
		if covers(other, host) {
			patterns[pathHeader] = append(patterns[pathHeader], paths...)
		} else if covers(host, other) {
			patterns[authorityHeader] = append(patterns[authorityHeader], authorityPattern(other))
		}
	}
	without = map[string]any{}
	for header, alternatives := range patterns {
		slices.Sort(alternatives)
		regex := strings.Join(slices.Compact(alternatives), "|")
		if len(regex) > maxRegex {
			return nil, false
		}
		without[header] = map[string]any{"regex": regex}
	}
	return without, true
}

// authorityPattern returns a host, which may be a wildcard, as a regular expression for the authority of a request.
func authorityPattern(host string) string {
	return "(?i)" + strings.Replace(regexp.QuoteMeta(host), `\*`, ".*", 1) + "(:[0-9]+)?"
}

func authorityMatch(host string) map[string]any {
	return map[string]any{"regex": authorityPattern(host)}
}

// patternsOf returns the matches as regular expressions for [pathHeader].
func patternsOf(matches []oda.Match) []string {
	path := matches[0].Path
	if slices.Equal(matches, []oda.Match{{Exact: true, Path: path}, {Path: path + "/"}}) {
		return []string{regexp.QuoteMeta(path) + "([/?].*)?"} // One pattern needs half the room.
	}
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

// ShieldedNamespaces returns the namespaces whose deployed shields depend on a VirtualService with one of the bindings.
func (d *Directory) ShieldedNamespaces(bindings ...Binding) []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	namespaces := map[string]bool{}
	for name, s := range d.routes {
		root := s.route()
		refuses := len(s.rule.spellings) > 0 || slices.ContainsFunc(s.copies, func(r rule) bool { return r.isRefusal })
		hasShield := root.Path == "/" && refuses
		if hasShield && slices.ContainsFunc(bindings, func(b Binding) bool { return b.IsFor(root.Gateway) }) {
			namespaces[name.Namespace] = true
		}
	}
	return slices.Sorted(maps.Keys(namespaces))
}
