// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import "github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"

// followCanary remembers the check that the canary is failing, and rejects the candidate if that canary disappears.
// After a scale-down, the next canary could otherwise replace the last gateway. A stop rejects nothing, because it
// removes a good canary in the middle of its checks too.
func followCanary(r Record, o Observation) Record {
	last := r.Failure.Under(r.Policy)
	lackedRoom := r.Failure.LacksRoom
	r.Failure = rolloutstate.Verdict{}
	if r.Policy.Gate == nil || !r.HasCandidate() || r.Rejection.Under(r.Policy).Rejected() {
		return r
	}
	isLost := o.Replicas > 0 && !rolloutstate.AnyRuns(o.Pods, r.Desired.Name)
	if last.Rejected() && isLost && !hasSoaked(r, o) {
		r.Rejection = last
	}
	for _, pod := range o.Pods {
		if pod.Runs(r.Desired.Name) && pod.FailsCheck() {
			r.Failure = r.Policy.RejectLost(pod)
			// After maxSurge: 0, the extra pod outlives its plan for a moment.
			lacksRoom := o.Set != nil && o.Set.Plan.LacksRoomFor(pod)
			r.Failure.LacksRoom = lacksRoom || (lackedRoom && pod.Unscheduled)
		}
	}
	return r
}
