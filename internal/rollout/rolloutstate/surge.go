// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// WithoutExtraPod is the remedy if the cluster has no room for the extra pod. For a wrong change, it causes an outage.
const WithoutExtraPod = "if the change is right and only the room for an extra pod is missing, " +
	"set spec.updateStrategy.maxSurge: 0"

// AsksForSurge reports whether a spec has updateStrategy.maxSurge: 1.
func AsksForSurge(spec *v1beta3.DataPowerServiceSpec) bool {
	return spec.UpdateStrategy != nil && ptr.Deref(spec.UpdateStrategy.MaxSurge, 0) > 0
}

// UsesSurge reports whether a spec asks for an extra pod and allows it.
func UsesSurge(spec *v1beta3.DataPowerServiceSpec) bool {
	return AsksForSurge(spec) && len(SurgeConflicts(spec)) == 0
}

// SurgeConflicts names the settings of a spec that make an extra pod unsafe, each with its reason.
func SurgeConflicts(spec *v1beta3.DataPowerServiceSpec) (conflicts []string) {
	isPersistent := func(s v1beta3.Storage) bool { return s.Type == v1beta3.StorageTypePersistent }
	if slices.ContainsFunc(spec.Storage, isPersistent) {
		conflicts = append(conflicts, "persistent volumes in spec.storage, because the extra pod would lack their data")
	}
	if len(spec.Peering) > 0 {
		conflicts = append(conflicts, "spec.peering, because an extra member would change the quorum")
	}
	if spec.PodAutoScaling != nil && spec.PodAutoScaling.Method == "HPA" {
		conflicts = append(conflicts, "spec.podAutoScaling.method HPA, because the autoscaler sets the number of pods")
	}
	if spec.UpdateStrategy != nil && spec.UpdateStrategy.Mode == "manual" {
		conflicts = append(conflicts, "mode manual, because the partition decides which pods are updated")
	}
	return conflicts
}

// ExtraPodOf returns the ordinal of the extra pod that a StatefulSet's replicas include, or 0 if they include none.
func ExtraPodOf(set *appsv1.StatefulSet) int32 {
	if ordinal := PlanOf(set).ExtraPod; ptr.Deref(set.Spec.Replicas, 1) == ordinal+1 {
		return ordinal
	}
	return 0
}

// GatewaysAmong returns a number of pods without the extra pod, which counts only in place of another pod. The extra
// pod outlasts the StatefulSet's request for it.
func GatewaysAmong(set *appsv1.StatefulSet, pods int32) int32 {
	replicas := ReplicasOf(set)
	mayBeLeaving := pods == replicas+1 && replicas > 0 && PlanOf(set).Policy.Surge
	if ExtraPodOf(set) > 0 || mayBeLeaving {
		return min(pods, replicas)
	}
	return pods
}

// ReplicasOf returns the replicas of a StatefulSet without the extra pod.
func ReplicasOf(set *appsv1.StatefulSet) int32 {
	return ptr.Deref(set.Spec.Replicas, 1) - min(ExtraPodOf(set), 1)
}

// AwaitsExtraPod reports whether a ready pod must stay, because too few other gateways would serve without that pod.
// Pods that a scale-down is about to delete do not count.
func (p Plan) AwaitsExtraPod(name string, set *appsv1.StatefulSet, pods []Pod) bool {
	isKept := func(pod Pod) bool { return pod.Ordinal() < ptr.Deref(set.Spec.Replicas, 1) }
	others := Count(pods, func(pod Pod) bool { return pod.Name != name && pod.Serves() && isKept(pod) })
	return p.Policy.Surge && others < ReplicasOf(set)
}

// LacksRoomFor reports whether a pod has no node while there is an extra pod. The change may also be the cause.
func (p Plan) LacksRoomFor(pod Pod) bool { return p.ExtraPod > 0 && pod.Unscheduled }
