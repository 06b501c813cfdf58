// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"slices"
)

// refound restarts the peering on all members if they are stranded, and reports whether the plan does so. While one
// stranded member runs, that member would name the dead primary to each of the others again.
func (p *planner) refound(g *group) bool {
	isOtherRestartRunning := len(p.Rejoin) > 0 || p.disabled != ""
	if isOtherRestartRunning || !g.isStranded() || g.founder() == nil {
		return false
	}
	var targets []Target
	isUntried := false
	for _, gw := range g.inspectedMembers() {
		before, _ := gw.reset(g.key)
		isUntried = isUntried || before.Strategy != StrategyAdminState
		targets = append(targets, Target{gw.UID, g.key})
	}
	if isUntried {
		p.Rejoin = targets
	}
	return isUntried
}

// isStranded reports whether all members are new, and follow a dead primary that they never reached. That can happen
// when all pods are replaced. No member has data, and Sentinel knows no replica that it could promote.
func (g *group) isStranded() bool {
	mayHaveData := func(gw *Gateway) bool { return !gw.Newcomer[g.key] || !g.blank(gw) || !g.lostPrimary(gw) }
	isAllKnown := len(g.uninspected())+len(g.terminating) == 0
	return g.primary == nil && isAllKnown && !slices.ContainsFunc(g.inspectedMembers(), mayHaveData)
}

// founder returns the first member that may become the primary and that all other members name as a peer, or nil.
func (g *group) founder() *Gateway {
	members := g.inspectedMembers()
	for _, gw := range members {
		isFounder := func(peer *Gateway) bool { return peer == gw }
		missesFounder := func(other *Gateway) bool { return other != gw && !g.namesPeer(other, isFounder) }
		if !gw.Peerings[g.key].NeverPrimary && !slices.ContainsFunc(members, missesFounder) {
			return gw
		}
	}
	return nil
}

// awaitsFounder reports whether a disabled member would found a second group if it were enabled now.
func (p *planner) awaitsFounder(gw *Gateway, key Key) bool {
	return slices.ContainsFunc(p.groups, func(g *group) bool {
		return g.key == key && g.primary == nil && g.founder() != gw
	})
}

// inspectedMembers returns the members that have reported the peering.
func (g *group) inspectedMembers() []*Gateway {
	return slices.DeleteFunc(slices.Clone(g.members), func(gw *Gateway) bool { return gw.isUninspected(g.key) })
}
