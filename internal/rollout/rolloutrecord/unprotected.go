// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// erasesPeering reports whether the user's edit would erase a hand-written peering. One of two members cannot elect a
// primary, so the data is lost unless the operator moves the primary before it replaces that pod.
func erasesPeering(r Record, o Observation) bool {
	isUpToUser := r.Policy.Manual || o.AllowsPeeringLoss || isAccepted(r, o)
	if !r.HasCandidate() || isUpToUser {
		return false
	}
	isUnprotected := r.Stable.HasReplicatedPeering && r.Desired.HasReplicatedPeering && !r.IsMonitored
	isPair := o.Replicas == 2 && !r.Policy.Surge
	if !isUnprotected || !isPair || !slices.ContainsFunc(o.Pods, mayHaveData) {
		return false
	}
	return isNewEdit(r) && !hasBegunToReplace(r, o)
}

// isNewEdit reports whether the candidate has an edit of the spec or of a ConfigMap that is no return to Previous.
func isNewEdit(r Record) bool {
	isReturn := r.Previous != nil && haveSpecs(*r.Previous, r.Desired) && !isUndoable(*r.Previous, r.Desired)
	return haveSpecs(*r.Stable, r.Desired) && isUndoable(*r.Stable, r.Desired) && !isReturn
}

// hasBegunToReplace reports whether gateways are being replaced already. Stopping that would replace them once more.
func hasBegunToReplace(r Record, o Observation) bool {
	isReleased := o.Set != nil && o.Set.Plan.Stage == rolloutstate.UseDesired && o.Set.Plan.Hash == r.Desired.Hash
	isOtherGateway := func(pod rolloutstate.Pod) bool { return pod.Revision != r.Stable.Name && !pod.GateClosed }
	return isReleased || slices.ContainsFunc(o.Pods, isOtherGateway)
}

// unprotectedPeering returns the verdict for [erasesPeering]. mistake is a further obstacle, or "".
func unprotectedPeering(r Record, o Observation, mistake string) rolloutstate.Verdict {
	message := fmt.Sprintf("the change would erase the data of a hand-written peering of two gateways. "+
		"To keep the data, switch monitoring on: "+
		`kubectl patch dpm %[1]s -n %[2]s --type=merge -p '{"spec":{"monitorGatewayPeering":true}}' `+
		"or allow such losses for good: kubectl annotate --overwrite dp %[1]s -n %[2]s %[3]s=true",
		o.Service, r.Namespace, datapower.AllowPeeringLossAnnotation)
	if mistake != "" { // Accepting overrides both obstacles.
		message = mistake + "; also, " + message
	}
	return rolloutstate.Verdict{Reason: datapower.ReasonPeeringUnprotected, Message: message}
}
