package status

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// Values of status.rolloutState, in addition to the states of package rolloutstate.
const (
	// stateStalled means that a rollout cannot go on because of a problem other than a verdict of the gate.
	stateStalled = "Stalled"
	// stateHibernating means that the service has no StatefulSet, because the user has asked for it.
	stateHibernating = "Hibernating"
)

// progressOf returns the condition Stalled or Reconciling, or nil if the operator has nothing left to do. pending is
// the condition Pending, which may be the zero value.
func progressOf(in Input, rollout rollout, faults problems, pending metav1.Condition) *metav1.Condition {
	condition := func(conditionType, reason, message string) *metav1.Condition {
		return &metav1.Condition{
			Type: conditionType, Status: metav1.ConditionTrue, ObservedGeneration: in.Service.Generation,
			Reason: reason, Message: message,
		}
	}
	faults, stop := lasting(rollout, faults), stopOf(in, rollout)
	switch {
	case len(faults) > 0:
		return condition(datapower.ConditionStalled, faults[0].reason, join(faults.texts()))
	case hibernated(in):
		return nil
	case stop.stopped() && !awaitsNode(in, stop, pending):
		return condition(datapower.ConditionStalled, stop.reason, stop.message)
	case stop.paused():
		return condition(datapower.ConditionReconciling, stop.reason, stop.message)
	case pending.Status == metav1.ConditionTrue:
		return condition(datapower.ConditionReconciling, pending.Reason, pending.Message)
	case deployedGeneration(in.Service) < in.Service.Generation:
		return condition(datapower.ConditionReconciling, datapower.ReasonSpecNotDeployed,
			"the operator has not applied the newest spec yet")
	}
	return nil
}

// awaitsNode reports whether a rollout has stopped only because the new pod has had no node for a short time. That is
// normal with a cluster autoscaler.
func awaitsNode(in Input, stop halt, pending metav1.Condition) bool {
	hasVerdict := rejectedBy(in) != halt{}
	return stop.reason == datapower.ReasonGatewayFailed && !hasVerdict && pending.Reason == ReasonUnschedulable
}

// lasting returns the faults that need the user. A running rollout replaces outdated pods, so their faults must not
// make the correction look like a failure.
func lasting(rollout rollout, faults problems) problems {
	if !rollout.changing || rollout.halted != (halt{}) {
		return faults
	}
	return slices.DeleteFunc(slices.Clone(faults), func(p problem) bool { return p.outdated })
}

// stopOf returns why the rollout does not go on. A rejection also counts while Kubernetes processes the rollback. It
// does not count if the StatefulSet was just written, because that write may have carried the correction.
func stopOf(in Input, rollout rollout) halt {
	if rollout.halted == (halt{}) && !in.Outdated {
		return rejectedBy(in)
	}
	return rollout.halted
}

// rolloutStateOf returns the text of the column ROLLOUT. It is empty before the StatefulSet exists.
func rolloutStateOf(in Input, rollout rollout, faults problems) string {
	switch {
	case hibernated(in):
		return stateHibernating
	case in.StatefulSet == nil:
		return ""
	}
	plan := rolloutstate.PlanOf(in.StatefulSet)
	isFailing := slices.ContainsFunc(lasting(rollout, faults), func(p problem) bool { return p.place != "" })
	switch {
	case plan.Verdict.Rejected():
		return string(plan.State)
	case rollout.halted.stopped():
		return stateStalled
	case plan.HoldsChange(), plan.AwaitsVerdict():
		return string(plan.ShownState())
	case rollout.halted.paused(), rollout.partitioned:
		return string(rolloutstate.Paused)
	case rollout.updating && isFailing:
		return stateStalled
	case rollout.updating, plan.State == rolloutstate.Progressing:
		return string(rolloutstate.Progressing)
	}
	return string(rolloutstate.Stable)
}
