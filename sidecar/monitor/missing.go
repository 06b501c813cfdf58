// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// addMissing gives a problem to each inspected gateway that does not run a peering which it should run. The problem is
// a fault unless the gateway starts, or a rollout may still bring or remove the peering.
func addMissing(found *inspection.Inspection, plan peering.Plan, service *v1beta3.DataPowerService) {
	ready := meta.FindStatusCondition(service.Status.Conditions, datapower.ConditionReady)
	isDeployed := ready != nil && ready.ObservedGeneration == service.Generation
	for at, gw := range found.Gateways {
		if gw.Terminating || found.Problems[gw.UID].Reason != "" {
			continue
		}
		isCertain := expectedByPeers(found, plan, at)
		for _, wanted := range service.Spec.Peering {
			key := peering.Key{Domain: wanted.Domain, Name: wanted.Name}
			isCertain[key] = isCertain[key] || (isDeployed && !gw.Outdated)
		}
		for _, key := range slices.SortedFunc(maps.Keys(isCertain), peering.Key.Compare) {
			if _, runs := plan.Findings[peering.Target{UID: gw.UID, Key: key}]; runs {
				continue
			}
			missing := "the gateway does not run the peering " + key.String()
			found.Problems[gw.UID] = peering.Problem{
				Reason: datapower.ReasonPeeringMissing, Passing: !gw.Ready || !isCertain[key], Brief: missing,
				Message: missing + ": read the gateway's log, " +
					"and check that the peering exists and is enabled",
			}.Shown()
			if isCertain[key] {
				break
			}
		}
	}
}

// expectedByPeers returns the peerings of the other gateways that the gateway at an index may have to run. The value is
// true if a gateway of the same revision runs the peering.
func expectedByPeers(found *inspection.Inspection, plan peering.Plan, at int) map[peering.Key]bool {
	gw := found.Gateways[at]
	isCertain := map[peering.Key]bool{}
	for otherAt, other := range found.Gateways {
		isSameRevision := gatewaypod.Revision(found.Pods[otherAt]) == gatewaypod.Revision(found.Pods[at])
		for key := range other.Peerings {
			finding, runs := plan.Findings[peering.Target{UID: other.UID, Key: key}]
			isExpected := isSameRevision || gw.Peerings[key].Disabled || !gw.Ready
			if runs && !finding.Unmanaged && isExpected {
				isCertain[key] = isCertain[key] || isSameRevision
			}
		}
	}
	return isCertain
}
