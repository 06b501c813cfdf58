// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

// moment is a point in the replacement of a pod at which the rollout may have to wait.
type moment int

const (
	beforeSwitchover moment = iota // A running gateway is about to give its primaries away.
	beforeDeletion                 // A pod is about to be deleted. Its gateway may be broken.
)

// messageAwaitsPlan describes a step that the plan does not allow yet.
const messageAwaitsPlan = "preparing the next step"

// waits lists in order what keeps the outdated pod whose turn has come. POD stands for the name of that pod. The
// peerings come before and between the two moments: see [replace].
var waits = []struct {
	moment          moment
	reason, message string
	applies         func(State, *corev1.Pod) bool
}{
	{beforeSwitchover, datapower.ReasonReplacingGateway, "waiting for Kubernetes to remove the surplus pod POD",
		func(s State, pod *corev1.Pod) bool { return ordinal(pod) >= ptr.Deref(s.Set.Spec.Replicas, 1) }},
	{beforeSwitchover, datapower.ReasonReplacingGateway, "waiting for the extra pod",
		func(s State, pod *corev1.Pod) bool { return s.Plan.AwaitsExtraPod(pod.Name, s.Set, s.pods()) }},
	{beforeSwitchover, datapower.ReasonReplacingGateway, "waiting until the Service selects the updated pods",
		func(s State, pod *corev1.Pod) bool { return s.Plan.AwaitsService(pod.Name, s.pods()) }},
	{beforeSwitchover, datapower.ReasonReplacingGateway, "waiting a minute for the load balancer to add the canary",
		func(s State, _ *corev1.Pod) bool { return awaitsLoadBalancer(s) }},
	{beforeDeletion, datapower.ReasonRolloutPausedByUser, messagePaused + "POD",
		func(s State, _ *corev1.Pod) bool { return !s.mayReplace() && s.Paused }},
	{beforeDeletion, datapower.ReasonWaitingForPods, messageAwaitsPlan,
		func(s State, _ *corev1.Pod) bool { return !s.mayReplace() }},
	{beforeDeletion, datapower.ReasonReplacingGateway, "waiting for the extra pod",
		func(s State, pod *corev1.Pod) bool { return s.Plan.TriesExtraPod && ordinal(pod) < s.Plan.ExtraPod }},
	{beforeDeletion, datapower.ReasonWaitingForPods,
		"waiting for pod POD to start with the stable revision before verifying the change", awaitsBaseline},
}

// waitAt returns the first wait of a moment that applies to a pod.
func waitAt(now moment, state State, pod *corev1.Pod) (step Step, mustWait bool) {
	for _, wait := range waits {
		if wait.moment == now && wait.applies(state, pod) {
			message := strings.ReplaceAll(wait.message, "POD", pod.Name)
			return Step{Ordinal: ordinal(pod), Reason: wait.reason, Message: message}, true
		}
	}
	return Step{}, false
}

// awaitsLoadBalancer reports whether the canary has a load balancer's readiness gate, and was admitted a moment ago.
// GKE opens its gate early for a pod that no Service selects. The minute is a margin, and not a measured time.
func awaitsLoadBalancer(state State) bool {
	isOutdated := func(pod *corev1.Pod) bool { return inspection.Outdated(state.Set, pod) }
	updated := slices.DeleteFunc(slices.Clone(state.Pods), isOutdated)
	if len(updated) != 1 || len(updated[0].Spec.ReadinessGates) < 2 {
		return false
	}
	admitted := gatewaypod.Condition(updated[0], datapower.PodConditionRolloutGate).LastTransitionTime
	return state.now.Sub(admitted.Time).Abs() < time.Minute
}
