// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// addRollout adds what the rollout says about the groups that each gateway belongs to, and about their wanted size.
// While a change is held, the service keeps the groups of the stable revision.
func (i *Inspection) addRollout(service *v1beta3.DataPowerService) {
	keys := map[peering.Key]bool{}
	for _, gw := range i.Gateways {
		for key := range gw.Peerings {
			keys[key] = true
		}
		for marked := range gw.Marks {
			keys[peering.ParseKey(marked)] = true
		}
	}
	for at, gw := range i.Gateways {
		gw.Replicas = i.replicas
		gw.Waived = gw.Outdated && rolloutstate.Accepted(service, i.desired)
		revision := i.Pods[at].Labels[appsv1.ControllerRevisionHashLabelKey]
		gw.Accepted, gw.GivenUp = rolloutstate.Accepted(service, revision), map[peering.Key]bool{}
		for key := range keys {
			isApartFromStable := i.plan.HoldsChange() && !i.plan.SameGroup(key.String(), revision, i.plan.Stable)
			gw.GivenUp[key] = isApartFromStable || i.plan.GivesUp(key.String(), revision)
		}
	}
}
