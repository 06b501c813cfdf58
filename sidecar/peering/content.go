// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// content is what a member's store has. The guards protect unknown content as they protect the data.
type content int

const (
	unknownContent content = iota
	noData
	groupData
)

// contentOf is the only assessment of who has the data.
func (g *group) contentOf(gw *Gateway) content {
	_, hasMark := gw.Marks[g.key.String()]
	switch {
	case gw.IsDown(), gw.reportsOff(g.key):
		return noData
	case hasMark:
		return groupData
	case gw.isUninspected(g.key):
		if gw.Booting || gw.Held {
			return noData
		}
	case g.blank(gw), g.isLoneFounder(gw), g.inUnusedGroup(gw):
		return noData
	}
	return unknownContent
}

func (g *group) isEmpty(gw *Gateway) bool { return g.contentOf(gw) == noData }

func (g *group) mayHaveData(gw *Gateway) bool { return !g.isEmpty(gw) }

// markOf returns the mark of a member, unless the member has ended since the mark was written.
func (g *group) markOf(gw *Gateway) (gatewaypod.Mark, bool) {
	if gw.IsDown() || gw.reportsOff(g.key) {
		return gatewaypod.Mark{}, false
	}
	mark, hasMark := gw.Marks[g.key.String()]
	return mark, hasMark
}

func (g *group) isMarked(gw *Gateway) bool {
	_, hasMark := g.markOf(gw)
	return hasMark
}

// IsDown reports whether the pod shows that no gateway runs in it.
func (g *Gateway) IsDown() bool { return g.Stopped || (!g.Running && !g.Alive) }

// reportsOff reports whether a gateway says clearly that it does not run a peering.
func (g *Gateway) reportsOff(key Key) bool {
	member, has := g.Peerings[key]
	isClear := !g.isUninspected(key) && !member.StateUnknown
	return isClear && (!has || member.Disabled)
}

// blank reports whether a member's list shows that it has never reached its primary: it knows no other replica, and no
// reset explains that.
func (g *group) blank(gw *Gateway) bool {
	reset, _ := gw.reset(g.key)
	if reset.Strategy == StrategyAction || len(gw.Peerings[g.key].Unreadable) > 0 {
		return false
	}
	return !slices.ContainsFunc(gw.Peerings[g.key].Rows, func(row Row) bool {
		if g.owners[row.Address] == gw {
			return row.Primary || row.RoleUnknown || row.Offset > noOffset
		}
		return !row.Primary
	})
}

// isLoneFounder reports whether a member is a primary that has had neither a client nor a replica.
func (g *group) isLoneFounder(gw *Gateway) bool {
	return gw.NeverReady && g.leads(gw) && len(gw.Peerings[g.key].Rows) == 1
}

// leads reports whether a member is a primary by its own report.
func (g *group) leads(gw *Gateway) bool {
	own, _ := g.rowOf(gw, gw)
	return own.Primary && own.Up
}

// mayLead reports whether a member is a primary, or hides its role and is not known as a replica.
func (g *group) mayLead(gw *Gateway) bool {
	if !gw.isUninspected(g.key) {
		own, _ := g.rowOf(gw, gw)
		mayBeUp := own.Up || own.LinkUnknown // A store that was made a replica names itself as a primary that is down.
		return own.RoleUnknown || (own.Primary && mayBeUp)
	}
	mark, hasMark := g.markOf(gw)
	return g.claimed[gw.UID] || (hasMark && mark.Role != gatewaypod.Replica)
}

// inFreshGroup reports whether a member is connected to a founder, and no pod of that group has a mark or has been
// ready.
func (g *group) inFreshGroup(gw *Gateway) bool {
	followed, _ := gw.Peerings[g.key].followed()
	founder := g.owners[followed.Address]
	if founder == nil || !g.leads(founder) {
		return false
	}
	return !slices.ContainsFunc(g.running(), func(other *Gateway) bool {
		row, _ := g.rowOf(other, founder) // A row of a replica is about an earlier pod at the same address.
		return row.Primary && (!other.NeverReady || g.isMarked(other))
	})
}

// inUnusedGroup reports whether a member is in a fresh group that has no copy of another group's data. Offsets cannot
// show this, because Redis does not count the writes of a primary without replicas.
func (g *group) inUnusedGroup(gw *Gateway) bool {
	if g.unknown != "" || !g.inFreshGroup(gw) {
		return false
	}
	followed, _ := gw.Peerings[g.key].followed()
	founder := g.owners[followed.Address]
	// A group that inherited data lists the members that it came from.
	listsOthers := slices.ContainsFunc(slices.Concat(gw.Peerings[g.key].Rows, founder.Peerings[g.key].Rows),
		func(row Row) bool { return g.owners[row.Address] == nil || !g.owners[row.Address].NeverReady })
	mayHaveMore := slices.ContainsFunc(g.uninspected(), func(other *Gateway) bool { return !g.active[other.UID] })
	return !listsOthers && !mayHaveMore && g.isYoungerThanService(founder)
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
