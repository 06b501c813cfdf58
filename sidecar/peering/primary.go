package peering

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// Move makes another gateway the primary of a peering.
type Move struct {
	Key Key
	// To is the gateway that becomes the primary.
	To *Gateway
}

// Wait identifies the move. When it is overdue, the gateways do not move the primary by request. They elect another one
// when it ends.
func (m Move) Wait() Wait { return forSwitchover.of(m.Key, m.To.UID) }

// MovesFrom returns the moves that take all primaries away from a gateway before it ends. Each goes to an active member,
// an updated one if possible. Offsets do not count: they are up to 10 s old. Peerings without a successor are missing.
func MovesFrom(gateways []*Gateway, uid types.UID) []Move {
	var moves []Move
	for _, g := range groupsOf(gateways) {
		if g.primary == nil || g.primary.UID != uid || g.switching() {
			continue
		}
		var successors []*Gateway
		for _, gw := range g.members {
			if gw.UID != uid && g.eligible(gw) {
				successors = append(successors, gw)
			}
		}
		if len(successors) == 0 {
			continue
		}
		moves = append(moves, Move{g.key, slices.MinFunc(successors, func(a, b *Gateway) int {
			return cmp.Or(falseFirst(g.disconnected[a.UID], g.disconnected[b.UID]), falseFirst(a.Outdated, b.Outdated),
				cmp.Compare(a.Name, b.Name))
		})})
	}
	return moves
}

// eligible reports whether a member can take over from a live primary.
func (g *group) eligible(gw *Gateway) bool {
	return g.unknownInQuorum == "" && g.active[gw.UID] && gw.Ready &&
		!gw.isUninspected(g.key) && !gw.Peerings[g.key].NeverPrimary
}

// switching reports whether a switchover is under way: some member takes a replica of the primary for the primary.
func (g *group) switching() bool {
	return slices.ContainsFunc(g.members, func(gw *Gateway) bool {
		row, _ := g.rowOf(g.primary, gw)
		return gw != g.primary && row.Up && g.claimed[gw.UID]
	})
}

func falseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// MovesTo returns the moves that make a gateway the primary of all its peerings.
func MovesTo(gateways []*Gateway, uid types.UID) []Move {
	var moves []Move
	for _, g := range groupsOf(gateways) {
		at := slices.IndexFunc(g.members, func(gw *Gateway) bool { return gw.UID == uid && g.eligible(gw) })
		if at >= 0 && g.primary.UID != uid {
			moves = append(moves, Move{g.key, g.members[at]})
		}
	}
	return moves
}
