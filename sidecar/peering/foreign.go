// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"net/netip"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// reportForeignMembers gives a problem to each member that is connected to an address of no pod. At first such a row
// is normal, because the members list a deleted pod as connected for some seconds.
func (p *planner) reportForeignMembers(g *group) {
	if g.aliased && len(g.uninspected()) > 0 {
		return // The address may be that of an uninspected gateway.
	}
	for _, gw := range g.members {
		target := Target{gw.UID, g.key}
		finding, found := p.Findings[target]
		recent, lasting := p.foreignAddresses(g, gw)
		followed, _ := gw.Peerings[g.key].followed()
		isCauseOfFault := slices.Contains(lasting, followed.Address)
		switch {
		case !found || g.uninterpretable(gw) != "":
			continue
		case len(lasting) > 0 && (isCauseOfFault || !finding.isFault()):
			finding.Bystander = false
			finding.Problem = Problem{Reason: datapower.ReasonForeignMember, Message: "the member at " + Join(lasting) +
				" is not a pod of this service, but shares the peering's data: stop that gateway, " +
				"or give its peering another password"}
		case len(recent) > 0 && finding.Reason == "":
			finding.Problem = Problem{Reason: ReasonStalePeers, Passing: true,
				Message: "the gateway still lists " + Join(recent) + ", which belongs to no pod"}
		}
		p.Findings[target] = finding
	}
}

// foreignAddresses returns the connected addresses in a member's list that belong to no pod of the service.
func (p *planner) foreignAddresses(g *group, gw *Gateway) (recent, lasting []netip.Addr) {
	for _, row := range gw.Peerings[g.key].Rows {
		hasAddress := func(other *Gateway) bool { return other.Address == row.Address }
		switch {
		case !row.Up || g.owners[row.Address] != nil || slices.ContainsFunc(p.gateways, hasAddress):
		case p.overdue(forExpiry.of(g.key, row.Address)):
			lasting = append(lasting, row.Address)
		default:
			recent = append(recent, row.Address)
		}
	}
	return recent, lasting
}
