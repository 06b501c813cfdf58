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
	// IsEmpty means that no member has any data.
	IsEmpty bool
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
	if len(candidates) == 0 || p.wait(forElection, g.key) {
		return
	}
	// The wait is for the other candidates and for the effect, also after a long outage.
	if hasFailed := !p.wait(forPromotion, g.key); hasFailed && p.mayRefound(g) {
		p.refound(g)
		return
	}
	p.Promote = append(p.Promote, Promotion{g.key, candidates, g.isEmpty(candidates[0])})
}

// lostPrimary reports whether the container that a member takes for the primary is certainly gone. On a node that does not
// report it may still run. Deleting its pod by force declares it dead, as it does for the StatefulSet.
func (g *group) lostPrimary(gw *Gateway) bool {
	row, follows := gw.Peerings[g.key].followed()
	if !follows {
		return false
	}
	if owner := g.owners[row.Address]; owner != nil {
		isSuccessor := owner.Booting && !g.isMarked(owner) && owner.Started.After(gw.Started)
		return g.hasLostMember(owner) || isSuccessor
	}
	return !g.aliased || len(g.uninspected()) == 0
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

// hasLostMember reports whether the member that the others know at a gateway's address is certainly gone.
func (g *group) hasLostMember(gw *Gateway) bool {
	if gw.Stopped || gw.reportsOff(g.key) {
		return true
	}
	member := gw.Peerings[g.key]
	if member.StateUnknown || len(member.Rows)+len(member.Unreadable) > 0 || g.isMarked(gw) {
		return false
	}
	// The primary's container had a mark, so a container without a mark at that address is a new one.
	namesAddress := func(other *Gateway) bool { return other.Marks[g.key.String()].Primary == gw.Address.String() }
	isReportedUnready := !gw.Ready && !gw.isOnSilentNode()
	return gw.Held || (isReportedUnready && slices.ContainsFunc(g.running(), namesAddress))
}

// uninspected returns the gateways that may run a member and did not report it.
func (g *group) uninspected() []*Gateway {
	return slices.DeleteFunc(g.running(), func(gw *Gateway) bool {
		return !gw.isUninspected(g.key) || g.isEmpty(gw) || g.hasLostMember(gw)
	})
}

// candidates returns the members that may be promoted, the best first. If none shows a sign of data, one is enough.
func (g *group) candidates() []*Gateway {
	candidates := slices.DeleteFunc(slices.Clone(g.members), func(gw *Gateway) bool { return !g.mayPromote(gw) })
	if len(candidates) == 0 {
		return nil
	}
	slices.SortStableFunc(candidates, g.compareCopies)
	best := candidates[0]
	return slices.DeleteFunc(candidates, func(gw *Gateway) bool {
		_, isListed := g.rowOf(gw, gw)
		hasCopiedNothing := isListed && g.offsetOf(gw) == noOffset && g.offsetOf(best) > noOffset
		return gw != best && (g.isEmpty(gw) || hasCopiedNothing)
	})
}

// compareCopies orders members: marked ones first, then the highest offset, then the longest-running. Without a
// primary, offsets stand still and can be compared.
func (g *group) compareCopies(a, b *Gateway) int {
	return cmp.Or(
		falseFirst(!g.isMarked(a), !g.isMarked(b)), cmp.Compare(g.offsetOf(b), g.offsetOf(a)),
		falseFirst(g.isEmpty(a), g.isEmpty(b)), falseFirst(!a.Ready, !b.Ready), a.Started.Compare(b.Started),
	)
}

func (g *group) offsetOf(gw *Gateway) int64 {
	own, _ := g.rowOf(gw, gw)
	return max(own.Offset, noOffset)
}
