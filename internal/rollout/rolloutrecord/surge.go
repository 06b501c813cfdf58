// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"slices"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// needsExtraPod reports whether the StatefulSet gets one more replica with a plan.
//
// The extra pod comes, and a ready extra pod goes, only after the plan's template and stage are in effect. So the
// namespace's quota cannot refuse the change itself, and the sidecar no longer deletes pods under an earlier plan.
func needsExtraPod(r Record, o Observation, plan rolloutstate.Plan) bool {
	hasExtraPod := r.Policy.Surge // A deleted StatefulSet may have left an extra pod behind.
	isWritten := false
	if o.Set != nil {
		written := o.Set.Plan
		hasExtraPod = written.ExtraPod > 0
		isWritten = written.Hash == plan.Hash && written.Stage == plan.Stage
	}
	isRegular := func(pod rolloutstate.Pod) bool { return pod.Ordinal() < o.Replicas }
	isExtra := func(pod rolloutstate.Pod) bool { return pod.Ordinal() == o.Replicas && !pod.Terminating }
	isServingGateway := func(pod rolloutstate.Pod) bool { return isRegular(pod) && pod.Serves() }
	othersServe := rolloutstate.Count(o.Pods, isServingGateway) == o.Replicas
	mayResize := isWritten && o.Set.InSync && othersServe

	isOutdated := func(pod rolloutstate.Pod) bool { return isRegular(pod) && pod.Revision != r.Desired.Name }
	// A gateway that is lost during the trial on the extra pod returns with the stable revision, and so is outdated.
	lacksGateway := o.Set != nil && o.Set.Plan.TriesExtraPod && rolloutstate.Count(o.Pods, isRegular) < o.Replicas
	replacesPods := plan.Stage == rolloutstate.UseDesired && (lacksGateway || slices.ContainsFunc(o.Pods, isOutdated))
	hasCanary := plan.State == rolloutstate.Verifying && rolloutstate.AnyRuns(o.Pods, r.Desired.Name)
	extra := slices.IndexFunc(o.Pods, isExtra)
	changesTemplate := o.Set != nil && o.Set.Plan.Hash != plan.Hash
	isNewCandidate := r.HasCandidate() && plan.Stage == rolloutstate.UseDesired && changesTemplate
	switch {
	case !hasExtraPod: // The extra pod comes when a rollout needs it.
		return r.Policy.Surge && replacesPods && mayResize && r.Desired.Name != ""
	case extra >= 0 && o.Pods[extra].Ready && !mayResize: // A serving extra pod stays until the other gateways serve.
		return true
	case extra >= 0 && awaitsSavedLog(r, o, o.Pods[extra]):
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

// awaitsSavedLog reports whether a pod is an aborted canary whose log the sidecar may still have to save. The sidecar
// does so before it stores the abort.
func awaitsSavedLog(r Record, o Observation, pod rolloutstate.Pod) bool {
	isStored := o.VerdictFor == r.Desired.Name && o.Verdict.Under(r.Policy).IsAborted()
	return isAborted(r) && pod.Runs(r.Desired.Name) && !isStored
}

// isHeldUpByFailedPod reports whether Kubernetes creates no higher pod, because an outdated pod fails to start.
func isHeldUpByFailedPod(r Record, o Observation) bool {
	hasFailed := func(pod rolloutstate.Pod) bool { return pod.Revision != r.Desired.Name && o.failsToStart(pod) }
	return o.Set != nil && o.Set.IsOrdered && slices.ContainsFunc(o.Pods, hasFailed)
}

// triesExtraPod reports whether all pods except the extra pod of a plan must start from the stable revision. That is
// the case while the extra pod is not ready.
func triesExtraPod(r Record, o Observation, plan rolloutstate.Plan) bool {
	isReady := func(pod rolloutstate.Pod) bool { return pod.Ordinal() == plan.ExtraPod && pod.Serves() }
	startsCandidate := plan.ExtraPod > 0 && plan.Stage == rolloutstate.UseDesired && r.HasCandidate()
	if !startsCandidate {
		return false
	}
	if o.Set == nil || o.Set.Plan.Hash != plan.Hash {
		return false
	}
	hasUsablePartition := keepStable(r, o) == rolloutstate.HoldDesired || isOriginalOfStable(r, o.Set.Current)
	return hasUsablePartition && !slices.ContainsFunc(o.Pods, isReady)
}

// awaitsCurrentRevision reports whether a rollout with an extra pod must wait until Kubernetes' current revision is
// the stable one. Kubernetes creates the pods below the partition of [rolloutstate.Plan.TriesExtraPod] from that
// revision.
func awaitsCurrentRevision(r Record, o Observation, keep rolloutstate.Stage) bool {
	servesStable := func(pod rolloutstate.Pod) bool {
		return pod.Ordinal() < o.Replicas && pod.Runs(r.Stable.Name) && pod.Ready
	}
	needsCurrent := r.Policy.Surge && r.HasCandidate() && keep != rolloutstate.HoldDesired
	return needsCurrent && o.Replicas > 0 &&
		rolloutstate.Count(o.Pods, servesStable) == o.Replicas
}

// freesRoom reports whether the extra pod must go although it may be the only gateway that serves. That requires a
// lower pod that finds no node or cannot be created, and maxSurge: 0 in the service's own spec.
func freesRoom(r Record, o Observation) bool {
	isRunning := o.Set != nil && o.Replicas > 0
	hadExtraPod := isRunning && (o.Set.Plan.ExtraPod == o.Replicas || o.Set.Plan.FreesRoom)
	isExtra := func(pod rolloutstate.Pod) bool { return pod.Ordinal() == o.Replicas && !pod.Terminating }
	isRegular := func(pod rolloutstate.Pod) bool { return pod.Ordinal() < o.Replicas }
	lacksNode := func(pod rolloutstate.Pod) bool { return isRegular(pod) && pod.Unscheduled && !pod.Terminating }
	lacksQuota := o.IsRefused && rolloutstate.Count(o.Pods, isRegular) < o.Replicas
	lacksRoom := lacksQuota || slices.ContainsFunc(o.Pods, lacksNode)
	if !hadExtraPod || !slices.ContainsFunc(o.Pods, isExtra) || !lacksRoom {
		return false
	}
	own := ownSpec(r.Desired).UpdateStrategy
	return own != nil && ptr.Deref(own.MaxSurge, 1) == 0
}

// wouldTakeCanaryRole reports whether a terminating gateway would return as the canary, although the extra pod should
// be the canary. isAllowedAlready means that the sidecar may have deleted the gateway for that purpose. The
// StatefulSet must exist.
func wouldTakeCanaryRole(r Record, o Observation, isAllowedAlready bool) bool {
	isExtra := func(pod rolloutstate.Pod) bool { return pod.Ordinal() == o.Set.Plan.ExtraPod }
	lacksExtraPod := o.Set.Plan.ExtraPod > 0 && !slices.ContainsFunc(o.Pods, isExtra)
	isUnprotected := lacksExtraPod && !o.Set.Plan.TriesExtraPod
	awaitsSuccessor := r.Policy.Surge && o.terminating() > 0
	return awaitsSuccessor && (!isAllowedAlready || isUnprotected)
}
