// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// restoreContainer is the init container that Velero's File System Backup adds to a restored pod. Velero fills the
// pod's volumes only while that container runs.
const restoreContainer = "restore-wait"

// AwaitsData reports whether a restored pod still waits for the data of its volumes. A pod that replaced it would start
// on empty or partial volumes.
func AwaitsData(pod *corev1.Pod) bool {
	hasData := slices.ContainsFunc(pod.Status.InitContainerStatuses, func(c corev1.ContainerStatus) bool {
		return c.Name == restoreContainer && c.State.Terminated != nil && c.State.Terminated.ExitCode == 0
	})
	isStarting := pod.DeletionTimestamp == nil && (pod.Status.Phase == corev1.PodPending || pod.Status.Phase == "")
	return isStarting && !hasData && len(InitContainers(pod)) > 0
}

// InitContainers returns as much of a pod's init containers as [AwaitsData] needs. Caches keep no more.
func InitContainers(pod *corev1.Pod) []corev1.Container {
	restores := func(c corev1.Container) bool { return c.Name == restoreContainer }
	if slices.ContainsFunc(pod.Spec.InitContainers, restores) {
		return []corev1.Container{{Name: restoreContainer}}
	}
	return nil
}
