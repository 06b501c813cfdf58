// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// FailingContainer returns the container that explains best why a pod is not ready: one that cannot start, else one
// that has crashed, else one that runs without being ready. Otherwise it returns the gateway's container.
func FailingContainer(pod *corev1.Pod) corev1.ContainerStatus {
	for _, obstacle := range Problems(pod) {
		if obstacle.Container != nil {
			return *obstacle.Container
		}
	}
	all := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	if at := slices.IndexFunc(all, HasCrashed); at >= 0 {
		return all[at]
	}
	runsUnready := func(c corev1.ContainerStatus) bool { return c.State.Running != nil && !c.Ready }
	gateway := Container(pod)
	at := slices.IndexFunc(all, runsUnready)
	if at < 0 || runsUnready(gateway) { // A sidecar may be unready only because the gateway is.
		return gateway
	}
	return all[at]
}

// HasCrashed reports whether a container has exited, and has not been ready since. The kubelet calls an init container
// ready once that container has succeeded.
func HasCrashed(c corev1.ContainerStatus) bool {
	return !c.Ready && (c.State.Terminated != nil || c.LastTerminationState.Terminated != nil)
}
