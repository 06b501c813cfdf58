// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
)

// MissingVolume returns a volume that a container mounts, and that neither the pod nor a claim provides, or "".
func MissingVolume(pod *corev1.PodSpec, claims []corev1.PersistentVolumeClaim) string {
	volumes := sets.New[string]()
	for _, volume := range pod.Volumes {
		volumes.Insert(volume.Name)
	}
	for _, claim := range claims {
		volumes.Insert(claim.Name)
	}
	for _, container := range slices.Concat(pod.InitContainers, pod.Containers) {
		for _, mount := range container.VolumeMounts {
			if !volumes.Has(mount.Name) {
				return mount.Name
			}
		}
	}
	return ""
}
