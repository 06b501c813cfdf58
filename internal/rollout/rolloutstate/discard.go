// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import "slices"

// Fate says why a canary will not be promoted.
type Fate string

// The fates.
const (
	// Superseded means that another edit has followed the canary's edit.
	Superseded Fate = "Superseded"
	// Unwanted means that the gate has rejected the canary, or that the user has taken its edit back.
	Unwanted Fate = "Unwanted"
	// Aborted means that the user has aborted the trial.
	Aborted Fate = "Aborted"
)

// FateOf returns the fate of a canary that is no longer on trial.
func (p Plan) FateOf(canary Pod) Fate {
	isRejected := p.State == Rejected && canary.Revision == p.Desired
	switch {
	case p.Verdict.IsAborted():
		return Aborted
	case isRejected, !p.IsEdit:
		return Unwanted
	}
	return Superseded
}

// MayBeDiscarded reports whether a pod of a revision that was not promoted can go now. A pod without clients always
// can. A serving canary needs all replicas to serve if it is superseded, and otherwise one other gateway. After an
// abort, a single gateway goes too, because the user has asked for that outage.
//
// A missing or terminating pod does not serve. So the result stays the same while another pod is being replaced, and
// the plan does not swing between two stages.
func (p Pod) MayBeDiscarded(pods []Pod, replicas int32, fate Fate) bool {
	if !p.Soaks || !p.Ready {
		return p.GateClosed || p.Soaks
	}
	if isSingle := replicas == 1 && len(pods) == 1; isSingle {
		return fate == Aborted
	}
	serving := Count(pods, Pod.Serves)
	allServe := serving >= max(replicas, int32(len(pods)))
	return serving > 1 && (fate != Superseded || allServe)
}

// Discards returns the names of the pods that will never be admitted, and that would return with the stable revision
// if they were deleted. target is the revision that the rollout is heading for.
//
// Admitted pods always stay. The stable revision may no longer start, for example after a certificate has expired. A
// restored pod stays until it has its data, and a soaking pod until [Pod.MayBeDiscarded] is true.
func (p Plan) Discards(target string, pods []Pod, replicas int32) []string {
	startsStable := p.Stage != UseDesired || p.Desired == p.Stable
	if p.Stable == "" || !startsStable {
		return nil
	}
	canary := -1
	if p.IsSoaking(pods) {
		canary = soakingCanary(pods, p.Desired)
	} else if p.State == Verifying {
		canary = slices.IndexFunc(pods, func(pod Pod) bool { return pod.Runs(target) })
	}
	var names []string
	for at, pod := range pods {
		// In the stage UseDesired, the ordinary order of the rollout replaces the pods without clients.
		isLeftToRollout := p.Stage == UseDesired && (!pod.Soaks || pod.Terminating)
		isAbandoned := pod.Revision != p.Stable && at != canary && !isLeftToRollout
		if isAbandoned && !pod.AwaitsData && pod.MayBeDiscarded(pods, replicas, p.FateOf(pod)) {
			names = append(names, pod.Name)
		}
	}
	return names
}
