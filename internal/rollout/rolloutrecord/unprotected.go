// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// erasesPeering reports whether the candidate must wait, because it would erase a hand-written peering. One of two
// members cannot elect a primary, so the data is lost unless the operator moves the primary before it deletes that pod.
func erasesPeering(r Record, o Observation) bool {
	if !r.HasCandidate() || isAccepted(r, o) || !isUnprotectedPair(r, o) {
		return false
	}
	isRestart := r.Desired.Hash == r.Stable.Hash
	goesBack := !r.IsBackAt(*r.Stable) && returnsToPrevious(r)
	deadline, hasDeadline := renewalDeadline(r)
	isDue := hasDeadline && !o.Now.Before(deadline)
	mayErase := isRestart || goesBack || isDue
	return !mayErase && !hasBegunToReplace(r, o)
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

// renewalDeadline returns the time from which an expiry would do more harm than the loss of the data. That is the first
// notice of a certificate that the candidate replaces. An edit has no deadline, because only the user may release it.
func renewalDeadline(r Record) (deadline time.Time, exists bool) {
	if !r.IsBackAt(*r.Stable) {
		return time.Time{}, false
	}
	for _, old := range r.Stable.Certificates {
		isReplaced := !slices.ContainsFunc(r.Desired.Certificates, old.IsSame)
		if isReplaced && (!exists || old.Notice().Before(deadline)) {
			deadline = old.Notice()
			exists = true
		}
	}
	return deadline, exists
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
	message := "the change " + lossOfPair + whenItGoesOn(r) + howToMonitor(r, o) + howToAccept + howToAllowLoss(r, o)
	if mistake != "" { // Accepting overrides both obstacles.
		message = mistake + "; also, " + message
	}
	return rolloutstate.Verdict{Reason: datapower.ReasonPeeringUnprotected, Message: message}
}

const lossOfPair = "would erase the data of a hand-written peering of two gateways. "

func whenItGoesOn(r Record) string {
	deadline, hasDeadline := renewalDeadline(r)
	if !hasDeadline {
		return ""
	}
	return "The change waits only until " + deadline.UTC().Format(time.RFC3339) +
		", because it replaces a certificate that expires soon after. "
}

func howToMonitor(r Record, o Observation) string {
	return fmt.Sprintf("To keep the data, switch monitoring on: "+
		`kubectl patch dpm %s -n %s --type=merge -p '{"spec":{"monitorGatewayPeering":true}}'`, o.Service, r.Namespace)
}

func howToAllowLoss(r Record, o Observation) string {
	return fmt.Sprintf(" ; to allow such losses for good: kubectl annotate --overwrite dp %s -n %s %s=true",
		o.Service, r.Namespace, datapower.AllowPeeringLossAnnotation)
}
