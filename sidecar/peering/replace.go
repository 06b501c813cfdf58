// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// replace finds the new members that have failed to join and have no data of their own. Their pods are deleted
// together, or each successor could learn the wrong primary from one of the others.
func (p *planner) replace() {
	var outsiders []*Gateway
	isDue := true
	for _, g := range p.groups {
		for _, gw := range g.members {
			membership := g.membership(gw)
			if membership.State != Outside || !g.failedToJoin(gw) || !p.isExpendable(gw) {
				continue
			}
			target := Target{gw.UID, g.key}
			finding := p.Findings[target]
			finding.Problem = Problem{
				Reason: datapower.ReasonPeeringNotJoined, Message: membership.Message, Passing: true,
			}
			p.Findings[target] = finding
			isDue = !p.wait(g.joinWait(gw), gw.UID, g.key) && isDue
			if !slices.Contains(outsiders, gw) {
				outsiders = append(outsiders, gw)
			}
		}
	}
	if isDue && len(p.Rejoin)+len(p.Begin)+len(p.Promote)+len(p.unconfirmed) == 0 {
		p.Replace = p.spare(outsiders)
	}
}

// joinWait returns the wait before a member is replaced. Nothing ever merges a second group, so that wait is short.
func (g *group) joinWait(gw *Gateway) waitKind {
	if g.inLiveGroup(gw) {
		return forMerge
	}
	return forReplacement
}

// inLiveGroup reports whether a member is a primary, or is connected to one.
func (g *group) inLiveGroup(gw *Gateway) bool {
	followed, _ := gw.Peerings[g.key].followed()
	return followed.Up && g.owners[followed.Address] != nil
}

// spare returns the outsiders that the clients can do without now: all that are not ready, or else one ready outsider
// if all gateways are ready.
func (p *planner) spare(outsiders []*Gateway) []*Gateway {
	if len(outsiders) == 0 || slices.ContainsFunc(p.gateways, func(gw *Gateway) bool { return gw.Terminating }) {
		return nil
	}
	if !slices.ContainsFunc(p.gateways, func(gw *Gateway) bool { return !gw.Ready }) {
		return outsiders[:1]
	}
	return slices.DeleteFunc(outsiders, func(gw *Gateway) bool { return gw.Ready })
}

// failedToJoin reports whether a member outside the running group is new: it never had traffic, or it is a replica
// that never reached its dead primary. A second group is replaced only as a whole, because a founder that lists a
// deleted replica cannot show that the replica had no traffic.
func (g *group) failedToJoin(gw *Gateway) bool {
	if g.inLiveGroup(gw) {
		return g.inUnusedGroup(gw)
	}
	followed, _ := gw.Peerings[g.key].followed()
	namesPrimary := g.primary != nil && g.owners[followed.Address] == g.primary
	if gw.NeverReady {
		return g.isEmpty(gw) || namesPrimary || g.isDemotedFounder(gw)
	}
	return g.isEmpty(gw) && g.lostPrimary(gw)
}

// isDemotedFounder reports whether a member that never had traffic names itself as the primary, although its store is a
// replica of the running group. This happens if a new pod gets the address of a deleted member, and founds a second
// group. The running group still lists that address, and makes the store a replica. Nothing corrects the member's view.
func (g *group) isDemotedFounder(gw *Gateway) bool {
	if !gw.NeverReady || g.primary == nil {
		return false
	}
	own, _ := g.rowOf(gw, gw)
	seen, _ := g.rowOf(g.primary, gw)
	isReplica := seen.Up && !seen.Primary
	return isReplica && own.Primary && !g.mayLead(gw)
}

// isExpendable reports whether a gateway's pod may be deleted, and no peering needs a switchover before that.
func (p *planner) isExpendable(gw *Gateway) bool {
	isNeeded := func(g *group) bool {
		leadsNobody := g.inUnusedGroup(gw) || g.isDemotedFounder(gw)
		return g.unknown != "" || (g.claimed[gw.UID] && !leadsNobody)
	}
	return !slices.ContainsFunc(p.groups, isNeeded) && MayDelete(p.gateways, gw.UID) == ""
}

// WithoutReplacement returns the plan for an operator that replaces no more members. The members that the plan would
// have replaced get a lasting problem with the advice and with the command that deletes them.
func (p Plan) WithoutReplacement(advice string) Plan {
	p.Findings = maps.Clone(p.Findings)
	for target, finding := range p.Findings {
		isReplaced := slices.ContainsFunc(p.Replace, func(gw *Gateway) bool { return gw.UID == target.UID })
		if isReplaced && finding.Reason == datapower.ReasonPeeringNotJoined {
			finding.Passing = false
			finding.Message += ": " + advice + ", run " + DeleteCommand(p.Replace...)
			p.Findings[target] = finding
		}
	}
	if len(p.Replace) > 0 { // Such a plan begins nothing else.
		p.Replace, p.Busy = nil, p.waiting
	}
	return p
}
