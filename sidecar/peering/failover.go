// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"cmp"
	"slices"
)

// Promotion gives a peering a primary again.
type Promotion struct {
	Key Key
	// Candidates are the survivors with the data, the best first. One that was just reset refuses.
	Candidates []*Gateway
}

// noOffset is the highest offset that does not prove any data: IBM's example of "show gateway-peering-status" has it for a
// dead peer.
const noOffset = 100

// electionQuorum is how many members must agree that the primary is down.
const electionQuorum = 2

// failOver promotes a survivor when the primary is certainly gone and no election follows. If that has no effect, the
// peering may have to start again with an empty group.
func (p *planner) failOver(g *group) {
	if g.primary == nil || g.primary.Booting { // the rows of a restarted container are still up
		p.Leaderless, p.WithoutPrimary = true, append(p.WithoutPrimary, g.key)
		p.wait(forConnection, g.key, "primary")
	} else {
		p.Primaries = append(p.Primaries, g.primary.UID)
	}
	candidates := g.candidates()
	if len(candidates) == 0 || g.unknown != "" || g.mayHaveHiddenPrimary(candidates[0]) {
		return
	}
	// Newcomers may have founded a group of their own. That one does not have the survivor's data.
	if g.primary != nil && !g.mayHoldLastCopy(candidates[0]) {
		return
	}
	if p.wait(forElection, g.key) {
		return
	}
	// The wait is for the other candidates and for the effect, also after a long outage.
	if hasFailed := !p.wait(forPromotion, g.key); hasFailed && p.mayRefound(g) {
		p.refound(g)
		return
	}
	p.Promote = append(p.Promote, Promotion{g.key, candidates})
}

// lostPrimary reports whether the container that a member takes for the primary is certainly gone. On a node that does not
// report it may still run. Deleting its pod by force declares it dead, as it does for the StatefulSet.
func (g *group) lostPrimary(gw *Gateway) bool {
	row, follows := gw.Peerings[g.key].followed()
	if !follows {
		return false
	}
	if owner := g.owners[row.Address]; owner != nil {
		return g.hasLostMember(owner) || (owner.Booting && owner.Started.After(gw.Started))
	}
	return !g.aliased || len(g.uninspected()) == 0
}

// hasLostMember reports whether the member that the others know at a gateway's address is certainly gone. A partial
// reading or an unknown value proves nothing, unless the primary's container has been replaced.
func (g *group) hasLostMember(gw *Gateway) bool {
	member, has := gw.Peerings[g.key]
	if member.StateUnknown {
		return false
	}
	isReadingComplete := gw.Peerings != nil && !gw.Partial
	isAbsent := isReadingComplete && (!has || member.Disabled)
	_, hadPrimary := gw.LastPrimary[g.key]
	isReportedUnready := !gw.Ready && !gw.isOnSilentNode()
	isStillLoading := isReportedUnready && len(member.Rows)+len(member.Unreadable) == 0
	isRestartedPrimary := hadPrimary && !g.wasSeenLeading(gw) && isStillLoading
	return gw.Stopped || isAbsent || isRestartedPrimary
}

// wasSeenLeading reports whether a gateway's present container is the last one that was seen as the primary.
func (g *group) wasSeenLeading(gw *Gateway) bool {
	started, hadPrimary := gw.LastPrimary[g.key]
	return hadPrimary && started.Equal(gw.Started)
}

// uninspected returns the gateways that may run a member and did not report it.
func (g *group) uninspected() []*Gateway {
	return slices.DeleteFunc(slices.Concat(g.members, g.terminating), func(gw *Gateway) bool {
		return !gw.isUninspected(g.key) || gw.Booting || g.hasLostMember(gw)
	})
}

// uninspectedMayLead reports whether the uninspected gateways may have or elect a primary, or have data that the best
// survivor lacks.
func (g *group) uninspectedMayLead(best *Gateway) bool {
	unknown := g.uninspected()
	mayHaveMoreData := len(unknown) > 0 && g.blank(best)
	return len(unknown) >= electionQuorum || mayHaveMoreData || slices.ContainsFunc(unknown, g.wasSeenLeading)
}

// mayHaveHiddenPrimary reports whether a promotion could make a second primary, or pass over the only member with data.
func (g *group) mayHaveHiddenPrimary(best *Gateway) bool {
	opaque := slices.ContainsFunc(g.members, func(gw *Gateway) bool { return g.uninterpretable(gw) != "" })
	mayPassOverData := opaque && g.blank(best)
	if g.uninspectedMayLead(best) || mayPassOverData || g.hasHeir(best) {
		return true
	}
	if slices.ContainsFunc(best.Peerings[g.key].Rows, func(row Row) bool { return row.Up && g.owners[row.Address] == nil }) {
		return true // a member outside of the service still reaches it
	}
	return g.primary == nil && slices.ContainsFunc(g.members, g.mayFollowLivePrimary)
}

// mayFollowLivePrimary reports whether a member with data names a primary that may still lead.
func (g *group) mayFollowLivePrimary(gw *Gateway) bool {
	row, follows := gw.Peerings[g.key].followed()
	if !follows || g.blank(gw) {
		return false
	}
	isFormerPrimary := g.lostPrimary(gw) || g.followsAnother(g.owners[row.Address])
	return row.Up || !isFormerPrimary
}

// followsAnother reports whether a gateway itself names another address as the primary. gw may be nil.
func (g *group) followsAnother(gw *Gateway) bool {
	if gw == nil {
		return false
	}
	row, follows := gw.Peerings[g.key].followed()
	isInterpretable := !g.aliased && g.uninterpretable(gw) == ""
	return follows && isInterpretable && row.Address != gw.Address
}

// blank reports whether nothing shows that a member ever reached its primary: it knows no other replica, and no reset
// explains that.
func (g *group) blank(gw *Gateway) bool {
	if reset, found := gw.reset(g.key); found && reset.Strategy == StrategyAction {
		return false
	}
	return !slices.ContainsFunc(gw.Peerings[g.key].Rows, func(row Row) bool {
		if g.owners[row.Address] == gw {
			return row.Primary || row.Offset > noOffset
		}
		return !row.Primary
	})
}

// survivors returns the members that lost their primary and may have its data: the highest offset first, then the
// longest-running. Without a primary, offsets stand still and can be compared.
func (g *group) survivors() []*Gateway {
	survivors := slices.DeleteFunc(slices.Clone(g.members), func(gw *Gateway) bool {
		row, _ := gw.Peerings[g.key].followed()
		return row.Up || !g.lostPrimary(gw) || g.uninterpretable(gw) != ""
	})
	if len(survivors) == 0 {
		return nil
	}
	offset := func(gw *Gateway) int64 {
		own, _ := g.rowOf(gw, gw)
		return max(own.Offset, noOffset)
	}
	slices.SortStableFunc(survivors, func(a, b *Gateway) int {
		return cmp.Or(cmp.Compare(offset(b), offset(a)), falseFirst(g.blank(a), g.blank(b)), falseFirst(!a.Ready, !b.Ready),
			a.Started.Compare(b.Started))
	})
	best := survivors[0]
	return slices.DeleteFunc(survivors, func(gw *Gateway) bool {
		_, listed := g.rowOf(gw, gw)
		return gw != best && (g.blank(gw) || listed && offset(gw) == noOffset && offset(best) > noOffset)
	})
}

// candidates returns the survivors that may become the primary.
func (g *group) candidates() []*Gateway {
	return slices.DeleteFunc(g.survivors(), func(gw *Gateway) bool { return gw.Peerings[g.key].NeverPrimary })
}

// mayHoldLastCopy reports whether a member is apart from the primary and may have data that the primary never had.
func (g *group) mayHoldLastCopy(gw *Gateway) bool {
	followed, follows := gw.Peerings[g.key].followed()
	switch {
	case !follows || g.active[gw.UID]:
		return false
	case g.primary == nil:
		return slices.Contains(g.survivors(), gw)
	case g.owners[followed.Address] == g.primary:
		return !followed.Up && !g.blank(gw) && g.mayBeFoundedWithout(gw)
	}
	newcomer := g.blank(gw) || !g.lostPrimary(gw)
	return !g.anyActive(func(other *Gateway) bool {
		return g.sharesOrigin(other, gw) || (newcomer && other.Started.Before(gw.Started))
	})
}

// mayBeFoundedWithout reports whether no active member lists a gateway, as when the primary has started empty at its
// old address. If the group can spare a member, a reset is the likely cause instead, so the result is false.
func (g *group) mayBeFoundedWithout(gw *Gateway) bool {
	isListed := g.anyActive(func(other *Gateway) bool {
		_, lists := g.rowOf(other, gw)
		return lists
	})
	risk, _ := g.atRisk(g.primary)
	return !isListed && !g.primary.isUninspected(g.key) && risk != ""
}

// sharesOrigin reports whether a gateway lists the primary that a member follows.
func (g *group) sharesOrigin(gw, member *Gateway) bool {
	followed, _ := member.Peerings[g.key].followed()
	_, isListed := gw.Peerings[g.key].row(followed.Address)
	return isListed
}

// hasHeir reports whether a gateway has taken over from the primary that a survivor has lost, or still leads while its
// pod terminates. Such a primary may have no replicas, so it need not be the group's primary. After a reset, only the
// survivor's list shows that a running group consists of its former peers.
func (g *group) hasHeir(survivor *Gateway) bool {
	isFormerPeer := func(gw *Gateway) bool {
		_, isListed := g.rowOf(survivor, gw)
		return isListed && gw.Ready
	}
	if g.anyActive(isFormerPeer) {
		return true
	}
	return slices.ContainsFunc(slices.Concat(g.members, g.terminating), func(gw *Gateway) bool {
		own, _ := g.rowOf(gw, gw)
		leads := own.Primary && own.Up
		return leads && (gw.Terminating || g.sharesOrigin(gw, survivor))
	})
}

// remedy says what is left to do for a peering without a primary.
func (g *group) remedy() string {
	for _, gw := range g.uninspected() {
		if g.claimed[gw.UID] {
			return "the primary in pod " + gw.Name + " may still be running, so no replica is promoted: " +
				"restore its node; if the node is shut down, run kubectl delete pod --force " + gw.Name
		}
	}
	const restart = "; to give up the data instead, scale the service to 0 and up again"
	switch survivors := g.survivors(); {
	case len(survivors) == 0:
		return "run gateway-peering-switch-primary on the gateway that has run longest" + restart
	case g.uninspectedMayLead(survivors[0]):
		silent := podNames(g.uninspected())
		return "the gateways [" + silent + "] do not respond and may have a primary or the data, " +
			"so no replica is promoted: restore their nodes or the access to them; " +
			"if the nodes are shut down, run kubectl delete pod --force " + silent
	default:
		return "pod " + survivors[0].Name + " may hold the last copy of the data and could not be promoted: " +
			"run gateway-peering-switch-primary there, with a priority above 0" + restart
	}
}
