// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// awaitPeering returns the step while a peering needs the gateway that is next. needed is the peering's reason. The
// rollout stops if the peering does not recover in time.
func awaitPeering(state State, next *corev1.Pod, needed string) Step {
	step := Step{Ordinal: ordinal(next), Reason: datapower.ReasonPeeringNotHealthy}
	step.Message = fmt.Sprintf("%s, so pod %s is not replaced", needed, next.Name)
	remedy := fmt.Sprintf("run kubectl describe dpm %s -n %s to see how to repair the peering",
		state.Set.Name, next.Namespace)
	cause := peering.BlockingDisconnection(state.Gateways, next.UID)
	if cause != nil {
		step.Message = fmt.Sprintf("%s, so pod %s is not replaced (%s)", cause, next.Name, needed)
		if cause.Deletable {
			remedy = fmt.Sprintf("run kubectl delete pod %s -n %s; if the new pod does not connect either, %s",
				cause.Member.Name, next.Namespace, remedy)
		}
	}
	isOthersFault := cause != nil && cause.Member.UID != next.UID
	if !isOthersFault && isApart(state, next) {
		remedy += fmt.Sprintf("; to give up the pod's data instead, run kubectl delete pod %s -n %s",
			next.Name, next.Namespace)
	}
	step.Stopped = state.Overdue(peering.Long("heal", next.UID))
	if step.Stopped {
		step.Message += ": " + remedy
	}
	return step
}

// isApart reports whether a pod is not ready, cannot be inspected, or is the only one that runs one of its peerings.
func isApart(state State, pod *corev1.Pod) bool {
	gw := state.Gateways[slices.Index(state.Pods, pod)]
	for key := range gw.Peerings {
		runsToo := func(other *peering.Gateway) bool {
			member, has := other.Peerings[key]
			isEnabled := has && !member.Disabled
			return other != gw && (isEnabled || other.Peerings == nil)
		}
		if !slices.ContainsFunc(state.Gateways, runsToo) {
			return true
		}
	}
	return !gw.Ready || gw.Peerings == nil
}
