// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// IsObserved reports whether the status of a StatefulSet names the revision of its present template.
func IsObserved(set *appsv1.StatefulSet) bool {
	return set.Status.ObservedGeneration == set.Generation && set.Status.UpdateRevision != ""
}

// Outdated reports whether a pod is known to have another revision than the template of its StatefulSet.
func Outdated(set *appsv1.StatefulSet, pod *corev1.Pod) bool {
	return IsObserved(set) && Revision(pod) != set.Status.UpdateRevision
}

// FirstMissing returns the lowest ordinal that has no pod, and the number of pods that Kubernetes has yet to create.
// A pod that a scale-down will delete replaces none.
func FirstMissing(set *appsv1.StatefulSet, pods []*corev1.Pod) (first, count int32) {
	existing := map[int32]bool{}
	replicas := ptr.Deref(set.Spec.Replicas, 1)
	for _, pod := range pods {
		if Ordinal(pod.Name) < replicas {
			existing[Ordinal(pod.Name)] = true
		}
	}
	for existing[first] {
		first++
	}
	return first, replicas - int32(len(existing))
}
