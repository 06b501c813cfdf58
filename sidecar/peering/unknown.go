// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"cmp"
	"fmt"
	"slices"
)

// findUnknown finds the first member that reports an unknown value that decisions depend on.
func (g *group) findUnknown() {
	for _, gw := range g.members {
		what := g.unknownValue(gw)
		if what == "" {
			continue
		}
		report := fmt.Sprintf("the gateway in pod %s reports an unknown %s", gw.Name, what)
		g.unknown = cmp.Or(g.unknown, report)
		if !g.isHarmlessOutsider(gw) {
			g.unknownInQuorum = cmp.Or(g.unknownInQuorum, report)
		}
	}
}

// isHarmlessOutsider reports whether a member is disconnected from a primary with a quorum, and reports nothing
// unknown except its own role. Such a member says nothing about the quorum of the others.
func (g *group) isHarmlessOutsider(gw *Gateway) bool {
	member := gw.Peerings[g.key]
	if g.active[gw.UID] || !g.hasQuorum() || member.StateUnknown {
		return false
	}
	for _, row := range member.Rows {
		isOwn := g.owners[row.Address] == gw && row.Up
		if row.LinkUnknown || (row.RoleUnknown && !isOwn) {
			return false
		}
	}
	return true
}

// unknownValue names the value that a member reports as unknown, or returns "". A member has one primary. If the member
// names that primary, the role of another disconnected peer does not matter, so such a stale peer is still removed.
func (g *group) unknownValue(gw *Gateway) string {
	member := gw.Peerings[g.key]
	if member.StateUnknown {
		return "value of admin-state or enable-peer-group"
	}
	_, namesPrimary := member.followed()
	for _, row := range member.Rows {
		isDisconnectedReplica := namesPrimary && !row.Up && g.owners[row.Address] != gw
		switch {
		case row.LinkUnknown:
			return "link status for " + row.Address.String()
		case row.RoleUnknown && !isDisconnectedReplica:
			return "role for " + row.Address.String()
		}
	}
	return ""
}

// stateUnknown describes a peering with an unknown value. The members get as much time as for an election.
func (p *planner) stateUnknown(g *group) Problem {
	advice := "before you delete a pod, check that the primary in another pod has the data"
	unclear := slices.DeleteFunc(g.outsiders(), func(gw *Gateway) bool { return g.unknownValue(gw) == "" })
	if g.primary == nil {
		advice = "if no gateway is the primary, " + g.promotionAdvice()
	} else if len(unclear) > 0 {
		advice = "check that the primary in pod " + g.primary.Name + " has the data" +
			choiceBetween(g.membersConnectedTo(g.primary), unclear)
	}
	return Problem{Reason: ReasonStateUnknown, Passing: p.wait(forConnection, g.key, "unknown"), Message: g.unknown +
		", so the operator does not repair the peering, and a rollout may wait: " +
		"run show gateway-peering-status on each gateway; " + advice, Brief: g.unknown}
}
