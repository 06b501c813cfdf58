// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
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
	isKept := func(pod Pod) bool { return pod.ordinal() < ptr.Deref(set.Spec.Replicas, 1) }
	others := count(pods, func(pod Pod) bool { return pod.Name != name && pod.serves() && isKept(pod) })
	return p.Policy.Surge && others < ReplicasOf(set)
}

// LacksRoomFor reports whether a pod has no node while there is an extra pod. The change may also be the cause.
func (p Plan) LacksRoomFor(pod Pod) bool { return p.ExtraPod > 0 && pod.Unscheduled }

// needsExtraPod reports whether the StatefulSet gets one more replica with a plan.
//
// The extra pod comes, and a ready extra pod goes, only after the plan's template and stage are in effect. So the
// namespace's quota cannot refuse the change itself, and the sidecar no longer deletes pods under an earlier plan.
func needsExtraPod(r Record, o Observation, plan Plan) bool {
	hasExtraPod, isWritten := r.Policy.Surge, false // A deleted StatefulSet may have left an extra pod behind.
	if o.Set != nil {
		written := o.Set.Plan
		hasExtraPod, isWritten = written.ExtraPod > 0, written.Hash == plan.Hash && written.Stage == plan.Stage
	}
	isRegular := func(pod Pod) bool { return pod.ordinal() < o.Replicas }
	isExtra := func(pod Pod) bool { return pod.ordinal() == o.Replicas && !pod.Terminating }
	othersServe := count(o.Pods, func(pod Pod) bool { return isRegular(pod) && pod.serves() }) == o.Replicas
	mayResize := isWritten && o.Set.InSync && othersServe

	isOutdated := func(pod Pod) bool { return isRegular(pod) && pod.Revision != r.Desired.Name }
	// A gateway that is lost during the trial on the extra pod returns with the stable revision, and so is outdated.
	lacksGateway := o.Set != nil && o.Set.Plan.TriesExtraPod && count(o.Pods, isRegular) < o.Replicas
	replacesPods := plan.Stage == UseDesired && (lacksGateway || slices.ContainsFunc(o.Pods, isOutdated))
	hasCanary := plan.State == Verifying && anyRuns(o.Pods, r.Desired.Name)
	extra := slices.IndexFunc(o.Pods, isExtra)
	isNewCandidate := r.HasCandidate() && plan.Stage == UseDesired && o.Set != nil && o.Set.Plan.Hash != plan.Hash
	switch {
	case !hasExtraPod: // The extra pod comes when a rollout needs it.
		return r.Policy.Surge && replacesPods && mayResize && r.Desired.Name != ""
	case extra >= 0 && o.Pods[extra].Ready && !mayResize: // A serving extra pod stays until the other gateways serve.
		return true
	case extra < 0 && !isWritten: // A missing extra pod must not start from the template of an earlier plan.
		return false
	case isNewCandidate && !othersServe: // A gateway is down, so that gateway takes the change first.
		return false
	case extra < 0 && isHeldUpByFailedPod(r, o): // The failed gateway takes the change first.
		return false
	}
	return r.Policy.Surge && (replacesPods || hasCanary)
}

// isHeldUpByFailedPod reports whether Kubernetes creates no higher pod, because an outdated pod fails to start.
func isHeldUpByFailedPod(r Record, o Observation) bool {
	hasFailed := func(pod Pod) bool { return pod.Revision != r.Desired.Name && pod.failsToStart(o.Now) }
	return o.Set != nil && o.Set.IsOrdered && slices.ContainsFunc(o.Pods, hasFailed)
}

// triesExtraPod reports whether all pods except the extra pod of a plan must start from the stable revision. That is
// the case while the extra pod is not ready.
func triesExtraPod(r Record, o Observation, plan Plan) bool {
	isReady := func(pod Pod) bool { return pod.ordinal() == plan.ExtraPod && pod.serves() }
	return plan.ExtraPod > 0 && plan.Stage == UseDesired && r.HasCandidate() && keepStable(r, o) == HoldDesired &&
		o.Set.Plan.Hash == plan.Hash && !slices.ContainsFunc(o.Pods, isReady)
}

// awaitsCurrentRevision reports whether a rollout with an extra pod must wait until Kubernetes' current revision is
// the stable one. Kubernetes creates the pods below the partition of [Plan.TriesExtraPod] from that revision.
func awaitsCurrentRevision(r Record, o Observation, keep Stage) bool {
	servesStable := func(pod Pod) bool { return pod.ordinal() < o.Replicas && pod.runs(r.Stable.Name) && pod.Ready }
	return r.Policy.Surge && r.HasCandidate() && keep != HoldDesired && o.Replicas > 0 &&
		count(o.Pods, servesStable) == o.Replicas
}

// freesRoom reports whether the extra pod must go although it may be the only gateway that serves. That requires a
// lower pod that finds no node or cannot be created, and maxSurge: 0 in the service's own spec.
func freesRoom(r Record, o Observation) bool {
	hadExtraPod := o.Set != nil && o.Replicas > 0 && (o.Set.Plan.ExtraPod == o.Replicas || o.Set.Plan.FreesRoom)
	isExtra := func(pod Pod) bool { return pod.ordinal() == o.Replicas && !pod.Terminating }
	isRegular := func(pod Pod) bool { return pod.ordinal() < o.Replicas }
	lacksNode := func(pod Pod) bool { return isRegular(pod) && pod.Unscheduled && !pod.Terminating }
	lacksQuota := o.IsRefused && count(o.Pods, isRegular) < o.Replicas
	lacksRoom := lacksQuota || slices.ContainsFunc(o.Pods, lacksNode)
	if !hadExtraPod || !slices.ContainsFunc(o.Pods, isExtra) || !lacksRoom {
		return false
	}
	own := r.Desired.ownSpec().UpdateStrategy
	return own != nil && ptr.Deref(own.MaxSurge, 1) == 0
}

// wouldTakeCanaryRole reports whether a terminating gateway would return as the canary, although the extra pod should
// be the canary. isAllowedAlready means that the sidecar may have deleted the gateway for that purpose. The
// StatefulSet must exist.
func wouldTakeCanaryRole(r Record, o Observation, isAllowedAlready bool) bool {
	isExtra := func(pod Pod) bool { return pod.ordinal() == o.Set.Plan.ExtraPod }
	lacksExtraPod := o.Set.Plan.ExtraPod > 0 && !slices.ContainsFunc(o.Pods, isExtra)
	isUnprotected := lacksExtraPod && !o.Set.Plan.TriesExtraPod
	return r.Policy.Surge && o.terminating() > 0 && (!isAllowedAlready || isUnprotected)
}

func (p Pod) ordinal() int32 { return gatewaypod.Ordinal(p.Name) }

func (p Pod) serves() bool { return p.Ready && !p.Terminating }

func count(pods []Pod, matches func(Pod) bool) (n int32) {
	for _, pod := range pods {
		if matches(pod) {
			n++
		}
	}
	return n
}
