// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// withoutGivenUp returns the gateways that belong into the group of a peering which the service keeps.
func withoutGivenUp(gateways []*Gateway, key Key) []*Gateway {
	return slices.DeleteFunc(slices.Clone(gateways), func(gw *Gateway) bool { return gw.GivenUp[key] })
}

// reportGivenUp gives a problem to each member of a group that is given up. Nothing waits for such a member.
func (p *planner) reportGivenUp() {
	for _, gw := range p.gateways {
		for key, member := range gw.Peerings {
			if !gw.GivenUp[key] || member.Disabled || member.Cluster {
				continue
			}
			own, _ := member.own(gw.Address)
			p.Findings[Target{gw.UID, key}] = Finding{Primary: own.Primary, Problem: Problem{
				Reason: datapower.ReasonPeeringIncompatible, Passing: true,
				Message: "a change of the peering keeps the old and the new gateways in separate groups: " +
					"let the rollout finish",
			}}
		}
	}
}
