package status

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/text"
)

// haltsOf returns why outdated pods are not replaced: one problem, or none.
func haltsOf(in Input, r rollout) problems {
	// A write of the StatefulSet that the cache lacks may have carried the correction.
	if !replacedByOperator(in.StatefulSet) || in.Outdated {
		return nil
	}
	plan := rolloutstate.PlanOf(in.StatefulSet)
	switch reported, failure := progressingOf(in, plan), sidecarError(in); {
	case plan.Verdict.Rejected():
		plan.Verdict.Message = text.OneLine(plan.Verdict.Message, maxCauseBytes)
		message := plan.Verdict.Advice(in.Service.Name)
		if isStop(reported) && reported.Reason == plan.Verdict.Reason { // The sidecar also says why a pod is kept.
			message = reported.Message
		}
		return newStop(plan.State, plan.Verdict.Reason, message)
	case !r.updating:
	case isStop(reported):
		return newStop("", reported.Reason, cmp.Or(reported.Message, reported.Reason))
	case failure != "":
		return newStop("", datapower.ReasonClusterError, failure)
	case r.changing && rolloutstate.PauseRequested(in.Service):
		return problems{{
			severity: severityPaused, kind: datapower.WarningRolloutPaused, reason: datapower.ReasonRolloutPausedByUser,
			cause: "the rollout is paused by annotation " + datapower.PauseRolloutAnnotation,
		}}
	}
	return nil
}

// progressingOf returns the condition Progressing of the unfinished DataPowerRollout, or nil.
func progressingOf(in Input, plan rolloutstate.Plan) *metav1.Condition {
	for _, rollout := range in.Rollouts {
		isOfEarlierCheck := rolloutstate.VerdictOf(&rollout).IsRetried(plan.Policy)
		if rollout.Name == in.StatefulSet.Status.UpdateRevision && !rollout.Status.WorkComplete && !isOfEarlierCheck {
			return meta.FindStatusCondition(rollout.Status.Conditions, datapower.ConditionProgressing)
		}
	}
	return nil
}

func isStop(progressing *metav1.Condition) bool {
	return progressing != nil && progressing.Status == metav1.ConditionFalse &&
		progressing.Reason != datapower.ReasonRolloutPausedByUser &&
		progressing.Reason != datapower.ReasonRolloutSuperseded
}

// maxReason is the API's limit of a condition's reason.
const maxReason = 1024

// newStop replaces a reason that the API server would refuse, because users can edit the annotation with the verdict.
func newStop(state rolloutstate.State, reason, message string) problems {
	if !conditionReason.MatchString(reason) || len(reason) > maxReason {
		reason = ReasonStatefulSetNotReady
	}
	return problems{{
		severity: severityStopped, kind: datapower.WarningRolloutStopped, state: state, reason: reason,
		cause: text.OneLine(message, maxTextBytes),
	}}
}
