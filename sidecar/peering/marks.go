// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// Succession is a change of a peering's primary.
type Succession struct {
	Key Key
	// From is the name of the former primary's pod. After a promotion, it may be empty.
	From string
	To   *Gateway
	// IsPromotion means that the operator has asked for the change, because the former primary was gone.
	IsPromotion bool
}

// UpdateMarks changes the marks of the gateways after an inspection, and returns the changes of primaries that the new
// marks record.
func UpdateMarks(gateways []*Gateway) (successions []Succession) {
	for _, g := range knownGroups(gateways) {
		next := g.nextMarks()
		for _, gw := range g.running() {
			if succession, hasChanged := g.successionOf(gw, next[gw]); hasChanged {
				successions = append(successions, succession)
			}
		}
		for _, gw := range withoutGivenUp(gateways, g.key) {
			if mark, isMarked := next[gw]; isMarked {
				gw.Marks = gw.Marks.With(g.key.String(), mark)
			} else if !gw.isUninspected(g.key) {
				delete(gw.Marks, g.key.String())
			}
		}
	}
	return successions
}

// nextMarks returns the marks that follow from the present marks and the readings.
func (g *group) nextMarks() map[*Gateway]gatewaypod.Mark {
	next := map[*Gateway]gatewaypod.Mark{}
	for _, gw := range g.running() {
		mark, isMarked := g.markOf(gw)
		if mark.Role == gatewaypod.Primary {
			mark.Role = g.roleOfFormerPrimary(gw)
		}
		if isMarked {
			next[gw] = mark
		}
	}
	for _, primary := range g.running() {
		switch side := g.sideOf(primary); {
		case len(side) == 0:
		case g.isRightful(primary, side):
			g.markSide(next, primary, side)
		default: // These members have copied the store of a primary that may never have had the data.
			for _, gw := range side {
				delete(next, gw)
			}
		}
	}
	for gw, mark := range next {
		before, _ := g.markOf(gw)
		staysPrimary := mark.Role == gatewaypod.Primary && before.PrimaryPod == gw.Name
		if staysPrimary && g.mayHaveSuccessor(gw) {
			mark.Role = gatewaypod.Asked
			next[gw] = mark
		}
	}
	return next
}

// roleOfFormerPrimary returns the role of a member that is marked as the primary. If that member is silent and no other
// member names it as the primary, the member may still lead, but no starting gateway must rely on that.
func (g *group) roleOfFormerPrimary(gw *Gateway) gatewaypod.Role {
	switch {
	case g.followsAnother(gw):
		return gatewaypod.Replica
	case gw.isUninspected(g.key) && !g.claimed[gw.UID]:
		return gatewaypod.Asked
	}
	return gatewaypod.Primary
}

// sideOf returns the members whose own readings show that they are a given primary, or have a copy of its store.
func (g *group) sideOf(primary *Gateway) []*Gateway {
	isSilentHolder := primary.isUninspected(g.key) && g.isMarked(primary)
	if !g.leads(primary) && !isSilentHolder {
		return nil
	}
	return slices.DeleteFunc(g.running(), func(gw *Gateway) bool {
		followed, _ := g.rowOf(gw, primary)
		own, listsItself := g.rowOf(gw, gw)
		seen, _ := g.rowOf(primary, gw)
		// If the primary has no mark, the member's lagging list may be about a former container at that address.
		isLinked := own.Up && g.isMarked(primary)
		isConfirmed := seen.Up && (own.Up || !listsItself)
		follows := followed.Primary && followed.Up
		return !follows || (!isLinked && !isConfirmed)
	})
}

// isRightful reports whether a primary has the data of the service: it is marked, or its side has had traffic and all
// other members are empty.
func (g *group) isRightful(primary *Gateway, side []*Gateway) bool {
	if g.isMarked(primary) {
		return true
	}
	hasHadTraffic := slices.ContainsFunc(side, func(gw *Gateway) bool { return !gw.NeverReady })
	connected := slices.Concat(side, g.silentSideOf(primary))
	return hasHadTraffic && !slices.ContainsFunc(g.running(), func(gw *Gateway) bool {
		return !slices.Contains(connected, gw) && g.mayHaveData(gw)
	})
}

// silentSideOf returns the uninspected members that are a given primary, or that the primary lists as connected.
func (g *group) silentSideOf(primary *Gateway) []*Gateway {
	return slices.DeleteFunc(g.running(), func(gw *Gateway) bool {
		seen, _ := g.rowOf(primary, gw)
		isConnected := gw == primary || seen.Up
		return !gw.isUninspected(g.key) || !isConnected
	})
}

// markSide marks a rightful primary and its side. With a quorum, that primary has replaced any silent primary that has
// no connected replica. A cut-off replica may name a dead primary for a long time, so its claim does not count.
func (g *group) markSide(next map[*Gateway]gatewaypod.Mark, primary *Gateway, side []*Gateway) {
	hasQuorum := g.leadsQuorum(primary)
	for gw, mark := range next {
		isSilentAndAlone := gw.isUninspected(g.key) && len(g.sideOf(gw)) == 0
		if hasQuorum && isSilentAndAlone {
			mark.Role = gatewaypod.Replica
			next[gw] = mark
		}
	}
	mark := gatewaypod.Mark{Role: gatewaypod.Replica, Primary: primary.Address.String(), PrimaryPod: primary.Name}
	for _, gw := range side {
		next[gw] = mark
	}
	mark.Role = gatewaypod.Primary
	next[primary] = mark
}

// leadsQuorum reports whether a quorum of the running members, silent ones included, is connected to a primary.
// A gateway that still boots is no member yet.
func (g *group) leadsQuorum(primary *Gateway) bool {
	boots := func(gw *Gateway) bool { return gw.isUninspected(g.key) && g.isEmpty(gw) }
	members := slices.DeleteFunc(g.running(), boots)
	silentSide := slices.DeleteFunc(g.silentSideOf(primary), boots)
	return len(g.sideOf(primary))+len(silentSide) >= quorumOf(len(members))
}

// mayHaveSuccessor reports whether a marked replica of a primary may now follow an address without a mark. The marks
// still agree on the primary, but an empty gateway that starts at that address would erase the replica.
func (g *group) mayHaveSuccessor(primary *Gateway) bool {
	return slices.ContainsFunc(g.running(), func(gw *Gateway) bool {
		mark, _ := g.markOf(gw)
		if gw == primary || mark.Primary != primary.Address.String() {
			return false
		}
		row, namesPrimary := gw.Peerings[g.key].followed()
		if !namesPrimary {
			return !g.leadsQuorum(primary)
		}
		followed := g.owners[row.Address]
		return followed == nil || !g.isMarked(followed)
	})
}

// successionOf returns the change of the primary that a member's next mark records.
func (g *group) successionOf(gw *Gateway, next gatewaypod.Mark) (Succession, bool) {
	before, wasMarked := g.markOf(gw)
	if next.Role != gatewaypod.Primary || before.PrimaryPod == gw.Name {
		return Succession{}, false
	}
	succession := Succession{Key: g.key, From: before.PrimaryPod, To: gw, IsPromotion: before.Role == gatewaypod.Asked}
	if at := slices.IndexFunc(g.running(), g.isMarked); !wasMarked && at >= 0 {
		succession.From = g.running()[at].Marks[g.key.String()].PrimaryPod
	}
	return succession, succession.From != "" || succession.IsPromotion
}
