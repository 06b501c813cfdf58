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
	if !r.HasCandidate() || isAccepted(r, o) || !isUnprotectedPair(r, o) {
		return false
	}
	return isNewEdit(r) && !hasBegunToReplace(r, o)
}

// isUnprotectedPair reports whether both gateways would be replaced, and would lose data that the user wants.
func isUnprotectedPair(r Record, o Observation) bool {
	isUpToUser := r.Policy.Partition > 0 || o.AllowsPeeringLoss
	isUnprotected := r.Stable.HasReplicatedPeering && r.Desired.HasReplicatedPeering && !r.IsMonitored
	isPair := o.Replicas == 2 && !r.Policy.Surge
	return !isUpToUser && isUnprotected && isPair && slices.ContainsFunc(o.Pods, mayHaveData)
}

// RestartLoss says which data a restart would erase, and what to do. It is empty if the restart erases none.
func RestartLoss(r Record, o Observation) string {
	if r.Stable == nil || !isUnprotectedPair(r, o) {
		return ""
	}
	return "a restart " + lossOfPair + howToMonitor(r, o) + howToAllowLoss(r, o)
}

// isNewEdit reports whether the candidate has an edit of the spec or of a ConfigMap that is no return to Previous.
func isNewEdit(r Record) bool {
	return haveSpecs(*r.Stable, r.Desired) && isUndoable(*r.Stable, r.Desired) && !returnsToPrevious(r)
}

// hasBegunToReplace reports whether gateways are being replaced already. Stopping that would replace them once more.
func hasBegunToReplace(r Record, o Observation) bool {
	isReleased := o.Set != nil && o.Set.Plan.Stage == rolloutstate.UseDesired && o.Set.Plan.Hash == r.Desired.Hash
	isOtherGateway := func(pod rolloutstate.Pod) bool { return pod.Revision != r.Stable.Name && !pod.GateClosed }
	return isReleased || slices.ContainsFunc(o.Pods, isOtherGateway)
}

// unprotectedPeering returns the verdict for [erasesPeering]. mistake is a further obstacle, or "".
func unprotectedPeering(r Record, o Observation, mistake string) rolloutstate.Verdict {
	howToAccept := fmt.Sprintf(" ; to lose the data once: kubectl datapower rollout accept %s -n %s",
		o.Service, r.Namespace)
	message := "the change " + lossOfPair + howToMonitor(r, o) + howToAccept + howToAllowLoss(r, o)
	if mistake != "" { // Accepting overrides both obstacles.
		message = mistake + "; also, " + message
	}
	return rolloutstate.Verdict{Reason: datapower.ReasonPeeringUnprotected, Message: message}
}

const lossOfPair = "would erase the data of a hand-written peering of two gateways. "

func howToMonitor(r Record, o Observation) string {
	return fmt.Sprintf("To keep the data, switch monitoring on: "+
		`kubectl patch dpm %s -n %s --type=merge -p '{"spec":{"monitorGatewayPeering":true}}'`, o.Service, r.Namespace)
}

func howToAllowLoss(r Record, o Observation) string {
	return fmt.Sprintf(" ; to allow such losses for good: kubectl annotate --overwrite dp %s -n %s %s=true",
		o.Service, r.Namespace, datapower.AllowPeeringLossAnnotation)
}
