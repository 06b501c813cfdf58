// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	corev1 "k8s.io/api/core/v1"
)

// NeverReady reports whether a pod has not been ready since its gateway started, so that no Service has sent a request
// to that gateway. Both times come from the node's clock. A restarted container may have inherited files, so it counts
// only behind a closed readiness gate.
func NeverReady(pod *corev1.Pod) bool {
	ready, container := Condition(pod, corev1.PodReady), Container(pod)
	if ready.Status != corev1.ConditionFalse || ready.LastTransitionTime.IsZero() || container.State.Running == nil {
		return false
	}
	isNew := container.RestartCount == 0 || GateClosed(pod)
	return isNew && !ready.LastTransitionTime.After(container.State.Running.StartedAt.Time)
}
