package status

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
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
		message := plan.Advice(plan.Verdict, in.Service)
		if isStop(reported) && reported.Reason == plan.Verdict.Reason { // The sidecar also says why a pod is kept.
			message = reported.Message
		}
		return newStop(plan.State, plan.Verdict.Reason, message)
	case awaitsGatewayInVain(in, r):
		return lastGatewayStop(in)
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

// siteObstacleWarnings says why a site change cannot begin. The user has changed nothing, so the service stays ready.
func siteObstacleWarnings(in Input) problems {
	return warn(datapower.WarningConfiguration, text.OneLine(planOf(in).ObstacleAdvice(in.Service), maxTextBytes))
}

// unfinishedRollout returns the DataPowerRollout of the newest revision, or nil if it is complete.
func unfinishedRollout(in Input, plan rolloutstate.Plan) *v1beta1.DataPowerRollout {
	for i, rollout := range in.Rollouts {
		isNewest := in.StatefulSet != nil && rollout.Name == in.StatefulSet.Status.UpdateRevision
		if isNewest && !rollout.Status.WorkComplete && !rolloutstate.VerdictOf(&rollout).IsRetried(plan.Policy) {
			return &in.Rollouts[i]
		}
	}
	return nil
}

// progressingOf returns the condition Progressing of the unfinished DataPowerRollout, or nil.
func progressingOf(in Input, plan rolloutstate.Plan) *metav1.Condition {
	if current := unfinishedRollout(in, plan); current != nil {
		return meta.FindStatusCondition(current.Status.Conditions, datapower.ConditionProgressing)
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

// validReason replaces a reason that the API server would refuse, because users can edit the verdict's annotation.
func validReason(reason string) string {
	if !conditionReason.MatchString(reason) || len(reason) > maxReason {
		return datapower.ReasonStatefulSetNotReady
	}
	return reason
}

func newStop(state rolloutstate.State, reason, message string) problems {
	return problems{{
		severity: severityStopped, kind: datapower.WarningRolloutStopped, state: state, reason: validReason(reason),
		cause: text.OneLine(message, maxTextBytes),
	}}
}
