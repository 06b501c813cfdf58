// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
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

// lastGatewayStop names the command that ends the wait for another gateway.
func lastGatewayStop(in Input) problems {
	kept := planOf(in).LastGateway
	return newStop("", datapower.ReasonGatewayFailed, fmt.Sprintf(
		"pod %[1]s is the only ready gateway, so it keeps the previous revision: repair the other pods, "+
			"or accept an outage and run kubectl delete pod %[1]s -n %[2]s", kept, in.Service.Namespace))
}
