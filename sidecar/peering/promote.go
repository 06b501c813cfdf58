// SPDX-License-Identifier: Apache-2.0

package peering

import "slices"

// promotionProofs is the guard of a promotion. A candidate needs all proofs. The package comment has the same table in
// words.
var promotionProofs = []func(g *group, candidate *Gateway) bool{
	(*group).isSurvivor,
	(*group).hasNoLivePrimary,
	(*group).hasNoSilentPrimary,
	(*group).passesOverNoData,
	func(g *group, candidate *Gateway) bool { return !candidate.Peerings[g.key].NeverPrimary },
}

// mayPromote reports whether all proofs hold for a candidate.
func (g *group) mayPromote(candidate *Gateway) bool {
	for _, proves := range promotionProofs {
		if !proves(g, candidate) {
			return false
		}
	}
	return true
}

// isSurvivor proves that a member's primary is gone, or has become a replica.
func (g *group) isSurvivor(gw *Gateway) bool {
	row, _ := gw.Peerings[g.key].followed()
	return !row.Up && g.namesFormerPrimary(gw) && g.uninterpretable(gw) == ""
}

// hasNoLivePrimary proves that the inspected members know no primary that may run, except for that of a fresh group.
func (g *group) hasNoLivePrimary(candidate *Gateway) bool {
	isForeign := func(row Row) bool { return row.Up && g.owners[row.Address] == nil }
	if g.unknown != "" || slices.ContainsFunc(candidate.Peerings[g.key].Rows, isForeign) {
		return false
	}
	return !slices.ContainsFunc(g.running(), func(gw *Gateway) bool {
		isOutranked := g.inFreshGroup(gw) && g.mayHaveData(candidate)
		return g.mayFollowLivePrimary(gw) && !isOutranked
	})
}

// mayFollowLivePrimary reports whether a member names a primary that may still lead. A new member lists any primary as
// connected at first.
func (g *group) mayFollowLivePrimary(gw *Gateway) bool {
	row, follows := gw.Peerings[g.key].followed()
	if !follows {
		return false
	}
	return !g.namesFormerPrimary(gw) || (row.Up && g.mayHaveData(gw))
}

func (g *group) namesFormerPrimary(gw *Gateway) bool {
	row, _ := gw.Peerings[g.key].followed()
	return g.lostPrimary(gw) || g.followsAnother(g.owners[row.Address])
}

// hasNoSilentPrimary proves that the uninspected members neither have a primary nor can elect one.
func (g *group) hasNoSilentPrimary(*Gateway) bool {
	silent := g.uninspected()
	return len(silent) < electionQuorum && !slices.ContainsFunc(silent, g.mayLead)
}

// passesOverNoData proves that no member has a better claim to the data than the candidate.
func (g *group) passesOverNoData(candidate *Gateway) bool {
	switch g.contentOf(candidate) {
	case groupData:
		return true
	case unknownContent:
		return !slices.ContainsFunc(g.running(), g.wasSeenWithData)
	default:
		return !slices.ContainsFunc(g.running(), g.mayHaveData)
	}
}

// wasSeenWithData reports whether a member has a mark from an inspection. The first mark of a candidate that was only
// asked says nothing about its data, so a refusal of that candidate leaves the turn to the next one.
func (g *group) wasSeenWithData(gw *Gateway) bool {
	mark, isMarked := g.markOf(gw)
	return isMarked && mark.Primary != ""
}
