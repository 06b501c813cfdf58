// SPDX-License-Identifier: Apache-2.0

package peering

import "slices"

// findBystanders marks the findings that only reflect the fault of another member, which has a problem of its own.
func (p *planner) findBystanders(g *group) {
	outsiders := g.outsiders()
	servesOutside := slices.ContainsFunc(outsiders, func(gw *Gateway) bool { return !gw.NeverReady })
	if servesOutside && !g.hasQuorum() {
		return // The fault affects the whole peering.
	}
	for _, gw := range g.members {
		target := Target{gw.UID, g.key}
		finding, found := p.Findings[target]
		if !found || !g.active[gw.UID] {
			continue
		}
		switch finding.Reason {
		case ReasonStateUnknown:
			finding.Bystander = g.unknownValue(gw) == ""
		case ReasonSplitBrain, ReasonQuorumLost, ReasonLinkDown:
			finding.Bystander = len(outsiders) > 0 && !g.disconnected[gw.UID]
		default:
		}
		p.Findings[target] = finding
	}
}
