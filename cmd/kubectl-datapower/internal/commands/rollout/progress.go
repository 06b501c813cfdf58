// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/service/reasons"
)

const (
	notApplied = "the operator has not applied the latest change yet"
	notRetried = "the operator has not begun to repeat the check yet"
	hibernates = "to continue, remove the annotation " + datapower.HibernateAnnotation
)

type state int

// States of a rollout.
const (
	stateInProgress state = iota
	statePaused
	stateStopped
	stateComplete
	statePartial   // The rollout has done what the spec permits, but pods of another operator remain.
	stateSoaking   // The canary serves clients, and the command does not wait for the end.
	stateTakenBack // The edit that the command has waited for is no longer wanted.
)

// String calls a paused rollout stopped too. Only the reason and the exit code differ.
func (s state) String() string {
	return [...]string{"in progress", "stopped", "stopped", "complete", "paused", "soaking", "taken back"}[s]
}

// progress says how far a rollout is.
type progress struct {
	state state
	// reason is the whole text of the line Reason.
	reason string
	// stopName names the reason of a stopped or paused rollout in one word, such as RequestFailed.
	stopName string
	gateways []v1beta1.RolloutGateway // none unless the sidecar is replacing them
	// awaitsOnlySite is true if all gateways are ready with the stable revision, and only a site change waits.
	awaitsOnlySite bool
	// unchecked names the inputs whose changes the command cannot notice.
	unchecked []string
	// isSeen is true if the command has found no annotation or input that is newer than the status.
	isSeen bool
	// isCurrent is true if, in addition, the command could read all inputs.
	isCurrent bool
}

// stoppedBy returns the progress of a stopped or paused rollout.
func stoppedBy(s state, name, message string) progress {
	return progress{state: s, stopName: name, reason: cli.Explain(name, message)}
}

// progressOf returns the progress of the user's latest change, which may not have reached the StatefulSet.
func progressOf(r revisions.Revisions) progress {
	if pending := awaitedMove(r); pending != nil {
		return stoppedBy(statePaused, pending.Reason, pending.Message)
	}
	switch refusal := r.Failure(); {
	case refusal != nil:
		return stoppedBy(stateStopped, refusal.Reason, refusal.Message)
	case operating.Of(r.Service.Annotations).Hibernate:
		return stoppedBy(statePaused, datapower.ReasonHibernated, hibernates)
	case awaitsEndOfPause(r):
		return progress{state: stateInProgress, reason: notApplied + ". " + pauseAdvice(r)}
	case !r.Applied() && meta.IsStatusConditionTrue(r.Service.Status.Conditions, datapower.ConditionError):
		problem := meta.FindStatusCondition(r.Service.Status.Conditions, datapower.ConditionError)
		return progress{state: stateInProgress, reason: notApplied + ": " + problem.Message}
	case r.AwaitsKubernetes() && r.Service.Status.Step != nil:
		step := r.Service.Status.Step
		return progress{state: stateInProgress, reason: cli.Explain(step.Reason, step.Message)}
	case !r.Applied():
		return progress{state: stateInProgress, reason: whyNotApplied(r)}
	case r.AwaitsRetry():
		return progress{state: stateInProgress, reason: notRetried}
	}
	return appliedProgress(r)
}

// awaitedMove returns the condition of a service that waits for the command migrate, or nil. The condition remains for
// a moment after that command, so the pause and the StatefulSet have the last word.
func awaitedMove(r revisions.Revisions) *metav1.Condition {
	pending := r.Holds(datapower.ConditionPending)
	if pending == nil || pending.Reason != datapower.ReasonForeignGateways {
		return nil
	}
	hasForeignSet := r.Set.UID != "" && !foreign.IsOurs(r.Set)
	if !hasForeignSet && !operating.Of(r.Service.Annotations).Pause.Active() {
		return nil
	}
	return pending
}

// awaitsEndOfPause reports whether a pause keeps the operator from deploying the present spec.
func awaitsEndOfPause(r revisions.Revisions) bool {
	isDeployed := r.Applied() || r.AwaitsKubernetes()
	return !isDeployed && operating.Of(r.Service.Annotations).Pause.Active()
}

// pauseAdvice returns a sentence that ends with the command that ends the pause.
func pauseAdvice(r revisions.Revisions) string {
	step := reasons.NextStep("", datapower.WarningReconciliationPaused)
	return strings.ReplaceAll(step, "NAME", r.Service.Name+" -n "+r.Service.Namespace)
}

// whyNotApplied names what the operator waits for, such as a PVC, if the operator has already seen the present spec.
func whyNotApplied(r revisions.Revisions) string {
	deployed := meta.FindStatusCondition(r.Service.Status.Conditions, datapower.ConditionDeployed)
	isCurrent := deployed != nil && deployed.ObservedGeneration >= r.Service.Generation
	if isCurrent && deployed.Status == metav1.ConditionFalse {
		return notApplied + ": " + deployed.Message
	}
	return notApplied
}

// appliedProgress shows what the operator reports about a change that has reached the StatefulSet.
func appliedProgress(r revisions.Revisions) progress {
	ready := meta.FindStatusCondition(r.Service.Status.Conditions, datapower.ConditionReady)
	p, desired := progress{state: stateInProgress, reason: ready.Message}, ptr.Deref(r.Set.Spec.Replicas, 1)
	var step metav1.Condition // The step is empty unless the sidecar is replacing gateways.
	if current := r.Current(); current != nil && !r.ByKubernetes() && !current.Status.WorkComplete {
		step = ptr.Deref(progressing(current), metav1.Condition{Reason: datapower.ReasonRolloutStarting})
		p.reason = cli.Explain(step.Reason, step.Message)
		if listed := current.Status.Gateways; len(listed) >= int(desired) { // After a scale-up, the list is outdated.
			p.gateways = listed[:desired]
		}
	}
	if shown := r.Service.Status.Step; shown != nil { // An earlier operator has no step in the service's status.
		p.reason = cli.Explain(shown.Reason, shown.Message)
	}
	// Ready may be older than the StatefulSet. With a manual partition, some pods stay outdated on purpose.
	outdated := r.Set.Status.UpdatedReplicas < r.Set.Status.Replicas && !r.Manual()
	plan := rolloutstate.PlanOf(r.Set)
	waits := plan.State == rolloutstate.Waiting
	allServe := ready.Status == metav1.ConditionTrue && !outdated && r.Set.Status.ReadyReplicas >= desired
	stall := stallOf(r, step)
	isAtRest := stall == nil && step.Reason == ""
	p.awaitsOnlySite = waits && allServe && isAtRest
	switch {
	case stall != nil && stall.Reason == datapower.ReasonLicenseNotAccepted: // No gateway has the user's version.
		remedy := ": accept the licence with kubectl edit dp " + r.Service.Name + " -n " + r.Service.Namespace
		return stoppedBy(stateStopped, stall.Reason, stall.Message+remedy)
	case stall != nil:
		p.stopName = stall.Reason
		p.state, p.reason = stateStopped, cli.Explain(stall.Reason, stall.Message)
	case hasNoGateways(r) && plan.Verdict.Rejected():
		return stoppedBy(stateStopped, plan.Verdict.Reason, plan.Verdict.Message)
	case hasNoGateways(r):
		return completed(r)
	case step.Reason == datapower.ReasonRolloutPausedByUser:
		p.stopName = step.Reason
		p.state = statePaused
	case step.Reason != "":
	case (outdated || waits) && rolloutstate.PauseRequested(r.Service):
		p.stopName = datapower.ReasonRolloutPausedByUser
		p.state, p.reason = statePaused, "Paused: to continue, run "+rolloutstate.Command("resume", r.Service)
	case waits && plan.Obstacle.Rejected():
		p.stopName = plan.Obstacle.Reason
		p.state = stateStopped
		p.reason = cli.Explain(plan.Obstacle.Reason, plan.ObstacleAdvice(r.Service))
	case waits:
		p.reason = "Waiting: a site change waits for its turn, which the chart value siteChanges.maxConcurrent limits"
	case allServe:
		return completed(r)
	}
	return p
}

// completed returns the result once all gateways are ready, and none waits for its replacement.
func completed(r revisions.Revisions) progress {
	for _, warning := range r.Service.Status.Warnings {
		switch warning.Kind {
		case datapower.WarningFilesHeldBack:
			return stoppedBy(stateStopped, warning.Kind, warning.Message)
		case datapower.WarningMovePaused:
			return progress{state: statePartial, reason: warning.Message}
		}
	}
	ready := meta.FindStatusCondition(r.Service.Status.Conditions, datapower.ConditionReady)
	p := progress{state: stateComplete, reason: ready.Message} // The service may still show the last step.
	if hasNoGateways(r) {
		p.unchecked = []string{"no gateway has run this change"}
	}
	return p
}

// hasNoGateways reports whether the operator wants no gateway, and the last pod has gone. The StatefulSet decides,
// because the annotation stop leaves the replicas of the spec as they are.
func hasNoGateways(r revisions.Revisions) bool {
	return ptr.Deref(r.Set.Spec.Replicas, 1) == 0 && r.Set.Status.Replicas == 0
}

// stallOf returns the condition that says why the rollout needs the user, or nil.
func stallOf(r revisions.Revisions, step metav1.Condition) *metav1.Condition {
	isStop := step.Status == metav1.ConditionFalse && step.Reason != datapower.ReasonRolloutPausedByUser
	switch {
	case awaitsNode(r) && (!isStop || step.Reason == datapower.ReasonGatewayFailed):
		return nil
	case isStop:
		return &step
	}
	return r.Holds(datapower.ConditionStalled)
}

// awaitsNode reports whether the only problem is a pod without a node. An autoscaler may add one.
func awaitsNode(r revisions.Revisions) bool {
	problem := cmp.Or(r.Holds(datapower.ConditionError), r.Holds(datapower.ConditionPending))
	return problem != nil && problem.Reason == datapower.ReasonUnschedulable && !r.Rejected()
}
