// SPDX-License-Identifier: Apache-2.0

package status

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// situation answers the question whether the user's change has arrived.
type situation int

const (
	settled      situation = iota // The gateways match the spec.
	undeployed                    // The operator has not applied the newest spec yet.
	finishing                     // The gateways match the spec, but the sidecar has not completed the rollout.
	converging                    // Pods start, stop or are replaced, or the operator waits for an object or a resume.
	recovering                    // Only outdated pods have failed, and the rollout replaces them.
	hibernating                   // The user has asked to delete the objects.
	heldUp                        // The rollout needs the user.
	updateFailed                  // The rollout needs the user, and there is an error.
	failed                        // There is an error that does not stop a rollout.
)

// stateStalled in the column ROLLOUT means that something other than a verdict has stopped the rollout.
const stateStalled = "Stalled"

// appearances says how each situation is shown. progress is the condition for kstatus. If the field rollout is empty,
// the column ROLLOUT shows [plannedState].
var appearances = map[situation]struct {
	phase    datapower.Phase
	progress string
	rollout  rolloutstate.State
}{
	settled:      {datapower.PhaseRunning, "", ""},
	undeployed:   {datapower.PhaseRunning, datapower.ConditionReconciling, ""},
	finishing:    {datapower.PhaseRunning, datapower.ConditionReconciling, ""},
	converging:   {datapower.PhasePending, datapower.ConditionReconciling, ""},
	recovering:   {datapower.PhaseFailed, datapower.ConditionReconciling, ""},
	hibernating:  {datapower.PhasePending, "", "Hibernating"},
	heldUp:       {datapower.PhasePending, datapower.ConditionStalled, stateStalled},
	updateFailed: {datapower.PhaseFailed, datapower.ConditionStalled, stateStalled},
	failed:       {datapower.PhaseFailed, datapower.ConditionStalled, ""},
}

// explanation has the reason and the message of a condition.
type explanation struct{ reason, message string }

// explain returns the zero value if there is no problem.
func (p problems) explain() explanation { return explanation{p.first().reason, join(p.texts())} }

func (p problems) first() problem {
	if len(p) == 0 {
		return problem{}
	}
	return p[0]
}

// assess names the situation, and explains it. pending explains the condition Pending, and may be empty.
func assess(in Input, r rollout, found problems, pending explanation) (situation, explanation) {
	faults, stop, pause := found.with(severityError), found.with(severityStopped), found.with(severityPaused)
	// A running rollout replaces outdated pods, so their faults must not make the correction look like a failure.
	isRunning := r.changing && len(stop)+len(pause) == 0
	lasting := faults.where(func(p problem) bool { return !isRunning || !p.outdated })
	hasFailedPod := slices.ContainsFunc(lasting, func(p problem) bool { return p.place != "" })
	isHeldUp := len(stop) > 0 || (r.updating && hasFailedPod && len(pause) == 0)
	showsStep := pending != explanation{} && r.step != nil && len(found.with(severityWaiting)) == 0
	showsSoak := showsStep && datapower.IsSoakReason(r.step.Reason) // Alerts and Argo CD need the reason of a soak.
	switch {
	case len(stop) > 0 && lasting.first().isCryptoError(): // That error does not explain the stop.
		return updateFailed, explanation{stop[0].reason, stop[0].cause}
	case len(lasting) > 0 && isHeldUp && planOf(in).LastGateway != "": // The stop has another remedy than the faults.
		return updateFailed, slices.Concat(lasting, stop).explain()
	case len(lasting) > 0 && isHeldUp:
		return updateFailed, lasting.explain()
	case len(lasting) > 0:
		return failed, lasting.explain()
	case hibernated(in):
		return hibernating, explanation{}
	case len(stop) > 0:
		return heldUp, explanation{stop[0].reason, stop[0].cause}
	case len(pause) > 0:
		return converging, pause.explain()
	case len(faults) > 0 && showsSoak:
		return recovering, explanation{r.step.Reason, r.step.Message}
	case len(faults) > 0:
		return recovering, pending
	case showsSoak:
		return converging, explanation{r.step.Reason, r.step.Message}
	case showsStep:
		return converging, explanation{pending.reason, r.step.Message}
	case pending != explanation{}:
		return converging, pending
	case deployedGeneration(in.Service) < in.Service.Generation:
		const message = "the operator has not applied the newest spec yet"
		return undeployed, explanation{datapower.ReasonSpecNotDeployed, message}
	case r.step != nil:
		return finishing, explanation{datapower.ReasonStatefulSetChanging, r.step.Message}
	}
	return settled, explanation{}
}

// plannedState returns the state of a rollout that nothing has stopped. It is empty before the StatefulSet exists.
func plannedState(in Input, r rollout, found problems) rolloutstate.State {
	isRollout := in.StatefulSet != nil && (!unprocessed(in) || wasProgressing(in)) // Scaling is no rollout.
	switch plan := planOf(in); {
	case in.StatefulSet == nil:
		return ""
	case isSoaking(in):
		return rolloutstate.Soaking
	case plan.HoldsChange(), plan.AwaitsVerdict(), plan.Verdict.Rejected():
		return plan.ShownState()
	case r.partitioned, len(found.with(severityPaused)) > 0:
		return rolloutstate.Paused
	case r.updating, plan.State == rolloutstate.Progressing, r.step != nil && isRollout:
		return rolloutstate.Progressing
	}
	return rolloutstate.Stable
}

// planOf returns the zero value if there is no StatefulSet.
func planOf(in Input) rolloutstate.Plan {
	if in.StatefulSet == nil {
		return rolloutstate.Plan{}
	}
	return rolloutstate.PlanOf(in.StatefulSet)
}
