package rollout

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// observeOnly returns the step while the plan allows no replacement. It describes the progress, and deletes nothing.
func observeOnly(state State) Step {
	for at, pod := range state.Pods {
		if gw := state.Gateways[at]; !gw.Ready && !gw.Terminating && !inspection.Outdated(state.Set, pod) {
			return starting(state, pod)
		}
	}
	step := advance(state)
	isEarlyEnd := step.Reason == ReasonComplete && state.Plan.State == rolloutstate.Verifying && len(state.Pods) > 0
	switch {
	case step.Delete != nil && state.Paused:
		message := "paused by the user before pod " + step.Delete.Name
		return Step{Ordinal: step.Ordinal, Reason: ReasonPaused, Message: message}
	case step.Delete != nil, isEarlyEnd, len(step.Moves) > 0 && state.Plan.State != rolloutstate.Stable:
		message := "waiting for the helm-operator container to allow the next step of the rollout"
		return Step{Ordinal: step.Ordinal, Reason: ReasonWaitingForPods, Message: message}
	}
	return step
}

// awaitBaseline delays the canary while the first gateways of the stable revision are still starting, for example
// after hibernation. These gateways serve sooner than a canary would, and the gate compares the canary with them.
func awaitBaseline(state State, step Step) Step {
	pod := step.Delete
	if pod == nil || state.Plan.State != rolloutstate.Verifying || podRevision(pod) != state.Plan.Stable {
		return step
	}
	if ready := state.Gateways[slices.Index(state.Pods, pod)].Ready; ready || startFailure(pod) != "" {
		return step
	}
	hasBaseline := slices.ContainsFunc(state.Gateways, func(gw *peering.Gateway) bool { return gw.Ready })
	if hasBaseline || state.Overdue(peering.Boot(pod.UID)) {
		return step
	}
	return Step{
		Ordinal: step.Ordinal, Reason: ReasonWaitingForPods,
		Message: "waiting for pod " + pod.Name + " to start with the stable revision before verifying the change",
	}
}

// discard adds the deletion of a pod that will never get traffic to a step. The pod returns with the stable revision.
func discard(state State, step Step) Step {
	if rolloutstate.OnHold(state.Set) && state.Set.Status.CurrentRevision != state.Plan.Stable {
		return step // The StatefulSet was restored from a backup, and the helm-operator has not corrected it yet.
	}
	names := state.Plan.Discards(state.Set.Status.UpdateRevision, rolloutstate.PodsOf(state.Pods))
	for _, pod := range state.Pods {
		if !slices.Contains(names, pod.Name) {
			continue
		}
		needed := peering.MayEnd(state.Gateways, pod.UID)
		if mayEnd := state.Reason != ReasonWaitingForPods && needed == ""; mayEnd || failure(pod) != "" {
			if step.Delete, step.Moves = pod, nil; !state.Verdict.Rejected() {
				step.Stopped, step.Reason = false, ReasonReplacingGateway
				step.Message = "returning pod " + pod.Name + " from an unverified revision to the stable revision"
			}
			break
		}
		if needed != "" {
			step.Message += "; pod " + pod.Name + " is kept: " + needed
		}
	}
	return step
}
