// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"cmp"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// needsSoak reports whether the candidate must soak.
func needsSoak(r Record) bool {
	return r.Policy.AsksForSoak() && r.HasUnstableEdit() && !isReturning(r)
}

// hasSoaked reports whether a canary of the desired revision has begun to soak since the last retry.
func hasSoaked(r Record, o Observation) bool {
	return o.VerdictFor == r.Desired.Name && o.Soak.HasBegunUnder(r.Policy)
}

// noteSoak remembers the pod and the doubt of the candidate's soak, until that candidate becomes stable.
func noteSoak(r Record, o Observation) Record {
	switch {
	case !r.HasCandidate():
		return withoutSoak(r)
	case hasSoaked(r, o):
		r.SoakPod = o.Soak.Pod
		r.Doubt = cmp.Or(o.Soak.Doubt, r.Doubt)
	}
	return r
}

// keepSoak makes the facts of a soak outlast each change that is no further edit. before is the record without the
// change.
func keepSoak(r Record, before Record) Record {
	hasFacts := r.SoakPod != "" || r.Doubt != ""
	if hasFacts && hasUserEdit(before.Desired, r.Desired) {
		return withoutSoak(r)
	}
	return r
}

func withoutSoak(r Record) Record {
	r.SoakPod = ""
	r.Doubt = ""
	return r
}

// holdsSoak reports whether the end of a soak must promote nothing. The sidecar learns of an obstacle or a refusal only
// from the next plan, so its verdict may have come first.
func holdsSoak(r Record, o Observation) bool {
	mayBeWithdrawn := o.IsSpecRefused && o.Promoted != r.Desired.Name
	return mayBeWithdrawn || obstacleOf(r, o).Rejected()
}

// takesOnlyGateway reports whether a scale-down has removed the soaking canary, and has left one gateway. The next
// canary would cause an outage, and would then get all clients. A canary in pod 0 had that gateway already.
func takesOnlyGateway(r Record, o Observation) bool {
	hasOneGateway := o.Replicas == 1 && !r.Policy.Surge
	return r.hasGatedCandidate() && hasOneGateway && gatewaypod.Ordinal(r.SoakPod) > 0
}

// onlyGateway returns the verdict for [takesOnlyGateway].
func onlyGateway() rolloutstate.Verdict {
	return rolloutstate.Verdict{
		Reason: datapower.ReasonOnlyGateway,
		Message: "a scale-down has removed the soaking canary, and the next canary would replace the only gateway; " +
			"the soak begins again when the service has two gateways",
	}
}

// mayDuplicateCanary reports whether Kubernetes is about to create a pod, while a candidate without a name may be the
// revision that already soaks. That happens after the revert of a second edit.
func mayDuplicateCanary(r Record, o Observation) bool {
	present := int32(len(o.Pods)) - o.terminating()
	othersServe := rolloutstate.Count(o.Pods, rolloutstate.Pod.Serves) == present
	createsPod := present < o.Replicas && othersServe && !o.IsRefused
	soaks := func(pod rolloutstate.Pod) bool { return pod.Soaks }
	return r.Desired.Name == "" && createsPod && slices.ContainsFunc(o.Pods, soaks)
}
