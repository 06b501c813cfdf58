// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// neededWithoutReports is [MayEnd] while no gateway reports a peering. A gateway that hangs may have one all the same.
func neededWithoutReports(gateways []*Gateway, uid types.UID) string {
	at := slices.IndexFunc(gateways, func(gw *Gateway) bool { return gw.UID == uid })
	if at < 0 {
		return ""
	}
	gw := gateways[at]
	// Another gateway that cannot be inspected is no proof of a second copy. The other gateway may have lost the data
	// of a known peering. If the other gateway is younger, it may have founded an empty group.
	isPeeringKnown := slices.ContainsFunc(gateways, func(gw *Gateway) bool { return len(gw.LastPrimary) > 0 })
	makesDispensable := func(other *Gateway) bool {
		mayBeEmpty := other.isUninspected(Key{}) && (isPeeringKnown || other.Started.After(gw.Started))
		return other.Ready && !other.Terminating && !mayBeEmpty
	}
	if slices.ContainsFunc(gateways, makesDispensable) {
		return ""
	}
	if gw.Replicas > 1 && gw.isUninspected(Key{}) && gw.mayHideData() {
		return "pod " + gw.Name + " cannot be inspected, and may hold the last copy of a peering's data"
	}
	return ""
}

// mayHideData reports whether an uninspected gateway has been in service, and has not become ready again. The rollout
// has its own rules for a ready gateway that cannot be inspected.
func (g *Gateway) mayHideData() bool { return g.mayHang() && !g.NeverReady }

// mayHang reports whether an uninspected gateway is not ready, although its members may run.
func (g *Gateway) mayHang() bool {
	mayRun := g.serving() && !g.Stopped && !g.Booting
	return mayRun && !g.Ready
}

// isOnlyMemberWithData reports whether a service that wants several members would keep no copy without a gateway.
func (g *group) isOnlyMemberWithData(gw *Gateway) bool {
	// A restarted primary has lost the old data. As the only member, it may have founded a group and served clients.
	mayHaveNewData := len(g.members) == 1 && gw.isUninspected(g.key) && gw.mayHang()
	switch {
	case g.wanted < 2 || (g.hasLostMember(gw) && !mayHaveNewData):
		return false
	case gw.isUninspected(g.key): // Newer gateways that do not list this one may have founded an empty group.
		mayBeSurvivor := g.primary == nil && gw.mayHang()
		return mayBeSurvivor || (gw.mayHideData() && !g.isListedOrYounger(gw))
	case g.anyActive(func(other *Gateway) bool { return other != gw }):
		return false
	case gw == g.primary: // A founder that no client has reached has no data. An heir lists its predecessors.
		return !gw.NeverReady || len(gw.Peerings[g.key].Rows) > 1
	}
	return !g.blank(gw)
}

// survivorKnownOnlyTo returns a survivor whose lost primary no other active member lists, or nil. That row shows that
// the group has the survivor's data. Without the row, the survivor would be promoted beside the running primary.
func (g *group) survivorKnownOnlyTo(gw *Gateway) *Gateway {
	for _, survivor := range g.survivors() {
		isWitness := g.active[gw.UID] && g.sharesOrigin(gw, survivor)
		hasOtherWitness := g.anyActive(func(other *Gateway) bool {
			return other != gw && g.sharesOrigin(other, survivor)
		})
		if isWitness && !hasOtherWitness && !g.blank(survivor) {
			return survivor
		}
	}
	return nil
}
