// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"slices"
)

// mayRefound reports whether a peering without a primary may start again with an empty group. That is the case if all
// gateways are stranded: they are empty, and follow a dead primary that they never reached. A gateway that still boots
// prevents the new start, because that gateway could found a second group while the others are disabled.
func (p *planner) mayRefound(g *group) bool {
	isOtherRestartRunning := len(p.Rejoin) > 0 || p.disabled != ""
	if isOtherRestartRunning || g.primary != nil || g.founder() == nil {
		return false
	}
	isUntried := false
	for _, gw := range g.owners {
		isStranded := g.isEmpty(gw) && g.lostPrimary(gw)
		if !isStranded || !slices.Contains(g.members, gw) {
			return false
		}
		before, _ := gw.reset(g.key)
		isUntried = isUntried || before.Strategy != StrategyAdminState
	}
	return isUntried
}

// refound disables a peering on all members. A member that kept running would name the dead primary to the others.
func (p *planner) refound(g *group) {
	for _, gw := range g.members {
		p.Rejoin = append(p.Rejoin, Target{gw.UID, g.key})
	}
}

// founder returns the first member that may become the primary and that all other members name as a peer, or nil.
func (g *group) founder() *Gateway {
	for _, gw := range g.members {
		isFounder := func(peer *Gateway) bool { return peer == gw }
		missesFounder := func(other *Gateway) bool { return other != gw && !g.namesPeer(other, isFounder) }
		if !gw.Peerings[g.key].NeverPrimary && !slices.ContainsFunc(g.members, missesFounder) {
			return gw
		}
	}
	return nil
}

// awaitsFounder reports whether a disabled member could found a second group if it were enabled now.
func (p *planner) awaitsFounder(gw *Gateway, key Key) bool {
	return slices.ContainsFunc(p.groups, func(g *group) bool {
		return g.key == key && g.primary == nil && g.founder() != gw
	})
}
