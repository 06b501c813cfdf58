// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// failedChecks are the reasons of a closed readiness gate that reject a candidate if they last.
var failedChecks = []string{
	datapower.ReasonGatewayFailed, datapower.ReasonObjectsDown, datapower.ReasonManagementLost,
	datapower.ReasonPortClosed, datapower.ReasonPeeringNotJoined, datapower.ReasonRequestFailed,
}

// followCanary remembers the check that the canary is failing, and rejects the candidate if that canary disappears.
// After a scale-down, the next canary could otherwise replace the last gateway.
func (r Record) followCanary(o Observation) Record {
	last, lackedRoom := r.Failure.Under(r.Policy), r.Failure.LacksRoom
	r.Failure = Verdict{}
	if r.Policy.Gate == nil || !r.HasCandidate() || r.Rejection.Under(r.Policy).Rejected() {
		return r
	}
	if last.Rejected() && !anyRuns(o.Pods, r.Desired.Name) {
		r.Rejection = last
	}
	for _, pod := range o.Pods {
		if pod.runs(r.Desired.Name) && slices.Contains(failedChecks, pod.GateReason) {
			r.Failure = r.Policy.Reject(pod.GateReason,
				pod.GateMessage+"; the rollout gate found this in pod "+pod.Name+", which was then deleted")
			// After maxSurge: 0, the extra pod outlives its plan for a moment.
			r.Failure.LacksRoom = (o.Set != nil && o.Set.Plan.LacksRoomFor(pod)) || (lackedRoom && pod.Unscheduled)
		}
	}
	if r.Failure.Reason == datapower.ReasonPortClosed {
		r.Failure.Ports = fmt.Sprint(r.Policy.Ports)
	}
	return r
}
