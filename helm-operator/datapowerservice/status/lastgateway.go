// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// lastGatewayStep says what a rollout waits for while the plan keeps the last gateway.
func lastGatewayStep(pod string) string {
	return "keeping pod " + pod + " until another gateway is ready"
}

// awaitsGatewayInVain reports whether the plan keeps the last gateway, and no other pod is on its way to become ready.
func awaitsGatewayInVain(in Input, r rollout) bool {
	kept := planOf(in).LastGateway
	if kept == "" || unprocessed(in) {
		return false
	}
	others := slices.DeleteFunc(slices.Clone(in.Pods), func(pod corev1.Pod) bool {
		return gatewaypod.Ordinal(pod.Name) >= gatewaypod.Ordinal(kept)
	})
	isLasting := func(p problem) bool { return !p.outdated && !in.Now.Before(p.waitUntil) }
	mayBecomeReady := func(pod corev1.Pod) bool {
		alone := in
		alone.Pods = []corev1.Pod{pod}
		return !slices.ContainsFunc(podProblems(alone, r, 0), isLasting)
	}
	awaitsCreation := len(others) < int(gatewaypod.Ordinal(kept)) && in.Refusal == ""
	return !awaitsCreation && !slices.ContainsFunc(others, mayBecomeReady)
}

// lastGatewayStop names the commands that end the wait for another gateway. If the new revision has failed in a pod,
// the last gateway would probably fail with that revision too, so the way back comes first.
func lastGatewayStop(in Input) problems {
	plan := planOf(in)
	remedy := fmt.Sprintf("repair the other pods, or accept an outage and run kubectl delete pod %s -n %s",
		plan.LastGateway, in.Service.Namespace)
	failsWithChange := func(pod corev1.Pod) bool {
		summary := rolloutstate.PodOf(&pod)
		return summary.Runs(in.StatefulSet.Status.UpdateRevision) && !summary.Ready
	}
	if slices.ContainsFunc(in.Pods, failsWithChange) {
		wayBack := plan.Remedy()
		if undo := plan.UndoCommand(in.Service); undo != "" {
			wayBack = "correct the change, or run " + undo
		}
		remedy = "the new revision fails in another pod, so " + wayBack + "; if the change is not the cause, " + remedy
	}
	return newStop("", datapower.ReasonGatewayFailed, fmt.Sprintf(
		"pod %s is the only ready gateway, so it keeps the previous revision: %s", plan.LastGateway, remedy))
}
