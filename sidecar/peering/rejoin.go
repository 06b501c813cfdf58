// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"slices"
)

// rejoin finds members that the primary does not know, and so never reconfigures: above all those that started between the
// death of a primary and the failover. They rejoin together, or each would learn the dead primary from the others again.
func (p *planner) rejoin(g *group) {
	if g.primary == nil || g.unknown != "" || len(p.Rejoin) > 0 || p.disabled != "" || len(g.primaries()) != 1 {
		return
	}
	var strays []Target
	untried := false
	for _, gw := range g.members {
		_, foreign := p.foreignAddresses(g, gw)
		mayFollowForeignPrimary := len(foreign) > 0 && g.mayHaveData(gw)
		if former := g.followedBy(gw); former != nil && former.Held && g.mayBeAheadOfPrimary(gw) {
			p.wait(forHold, former.UID)
		}
		if !g.stray(gw) || !g.mayDisable(gw) || mayFollowForeignPrimary {
			continue
		}
		hopeless := g.isEmpty(gw) && g.lostPrimary(gw)
		isUrgent := g.mayBeAheadOfPrimary(gw) && g.facesEmptyPrimary(gw)
		if !hopeless && !isUrgent && p.wait(forRejoin, gw.UID, g.key) {
			continue
		}
		before, _ := gw.reset(g.key)
		strays, untried = append(strays, Target{gw.UID, g.key}), untried || before.Strategy != StrategyAdminState
	}
	if untried {
		p.Rejoin = strays
	}
}

// stray reports whether a member follows a dead primary, or reaches a live one that does not list it, as when the
// member copies from another replica. A member behind a network fault is no stray, because it would found a second
// group. The exception is a member that follows a dead primary, because no list shows its network fault.
func (g *group) stray(gw *Gateway) bool {
	followed, follows := gw.Peerings[g.key].followed()
	if !follows || gw == g.primary {
		return false
	}
	if g.lostPrimary(gw) && !g.active[gw.UID] {
		return true
	}
	_, listed := g.rowOf(g.primary, gw)
	listed = listed || g.primary.isUninspected(g.key)
	return !listed && followed.Up && g.owners[followed.Address] == g.primary
}

// isStillUnlisted reports whether a member that has rejoined looks connected, although its primary does not list it.
func (p *planner) isStillUnlisted(gw *Gateway, reset Reset) bool {
	return reset.Strategy == StrategyAdminState && slices.ContainsFunc(p.groups, func(g *group) bool {
		return g.key == reset.Key() && g.active[gw.UID] && g.stray(gw)
	})
}

// mayDisable reports whether a member can get its data back after it was disabled. The member must name an active peer,
// because a member that finds no peer founds a second group. Behind a network fault, that can still happen.
func (g *group) mayDisable(gw *Gateway) bool {
	if g.mayLead(gw) || g.claimed[gw.UID] || !g.mayErase(gw) {
		return false
	}
	if g.primary == nil || g.primary.isUninspected(g.key) || !g.primary.serving() {
		return false
	}
	return g.namesPeer(gw, func(peer *Gateway) bool { return g.active[peer.UID] })
}

// namesPeer reports whether one of a member's configured peers meets a condition. Any host alias counts, because only
// the gateway can resolve it.
func (g *group) namesPeer(gw *Gateway, meets func(*Gateway) bool) bool {
	return slices.ContainsFunc(gw.Peerings[g.key].Peers, func(peer string) bool {
		address, isAddress := ParseAddress(peer)
		if !isAddress {
			return peer != ""
		}
		owner := g.owners[address]
		return owner != nil && owner != gw && meets(owner)
	})
}
