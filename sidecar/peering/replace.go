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
			if membership.State != Outside || !g.failedToJoin(gw) || !expendable(p.groups, gw) {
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
	return gw.NeverReady || (g.blank(gw) && g.lostPrimary(gw))
}

// expendable reports whether no peering loses data, its primary or its quorum when a gateway's pod is deleted.
func expendable(groups []*group, gw *Gateway) bool {
	return !slices.ContainsFunc(groups, func(g *group) bool {
		isNeeded := g.harmedByDeleting(gw) || g.claimed[gw.UID]
		return isNeeded && !g.inUnusedGroup(gw)
	})
}

// inUnusedGroup reports whether a member is in a group that no client has reached, and that has no copy of another
// group's data. Offsets cannot show this, because Redis does not count the writes of a primary without replicas.
func (g *group) inUnusedGroup(gw *Gateway) bool {
	followed, _ := gw.Peerings[g.key].followed()
	founder := g.owners[followed.Address]
	if founder == nil || g.unknown != "" || !slices.Contains(g.primaries(), founder) {
		return false
	}
	// A group that inherited data lists the members that it came from.
	listsOthers := slices.ContainsFunc(slices.Concat(gw.Peerings[g.key].Rows, founder.Peerings[g.key].Rows),
		func(row Row) bool { return g.owners[row.Address] == nil || !g.owners[row.Address].NeverReady })
	hasClients := slices.ContainsFunc(slices.Concat(g.members, g.terminating), func(other *Gateway) bool {
		row, _ := g.rowOf(other, founder) // A row of a replica is about an earlier pod at the same address.
		return row.Primary && !other.NeverReady
	})
	mayHaveMore := slices.ContainsFunc(g.uninspected(), func(other *Gateway) bool { return !g.active[other.UID] })
	return gw.NeverReady && !listsOthers && !hasClients && !mayHaveMore && g.isYoungerThanService(founder)
}

// isYoungerThanService reports whether a ready gateway that started before a founder is in the running group, or runs
// without the peering. Otherwise the founder may be all that is left of an earlier group.
func (g *group) isYoungerThanService(founder *Gateway) bool {
	for _, other := range g.owners {
		_, hasPeering := other.Peerings[g.key]
		isWitness := !other.isUninspected(g.key) && (g.active[other.UID] || !hasPeering)
		if isWitness && other.Ready && other.Started.Before(founder.Started) {
			return true
		}
	}
	return false
}

// WithoutReplacement returns the plan for an operator that replaces no more members. The members that the plan would
// have replaced get a lasting problem with the advice.
func (p Plan) WithoutReplacement(advice string) Plan {
	p.Findings = maps.Clone(p.Findings)
	for target, finding := range p.Findings {
		isReplaced := slices.ContainsFunc(p.Replace, func(gw *Gateway) bool { return gw.UID == target.UID })
		if isReplaced && finding.Reason == datapower.ReasonPeeringNotJoined {
			finding.Passing, finding.Message = false, finding.Message+": "+advice
			p.Findings[target] = finding
		}
	}
	if len(p.Replace) > 0 { // Such a plan begins nothing else.
		p.Replace, p.Busy = nil, p.waiting
	}
	return p
}
