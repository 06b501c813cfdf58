package status

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/text"
)

// conditionProgressing of a DataPowerRollout is False when the rollout is complete, paused or stopped.
const conditionProgressing = datapower.ConditionProgressing

// maxHistory bounds status.rolloutHistory, because a service can keep all its rollouts.
const maxHistory = 100

// historyOf names the rollouts, nil when there is none.
func historyOf(in Input) *v1beta3.RolloutHistory {
	var names []string
	newestFirst := slices.SortedFunc(slices.Values(in.Rollouts), rolloutstate.NewestFirst)
	for _, rollout := range newestFirst {
		names = append(names, rollout.Name)
	}
	if len(names) == 0 {
		return nil
	}
	return &v1beta3.RolloutHistory{Current: names[0], Previous: names[1:min(len(names), maxHistory)]}
}

// haltedBy returns the reason why the outdated pods are not replaced. It is empty while they are.
func haltedBy(in Input) string {
	stopped := stoppedBy(in)
	if stopped == "" && rolloutstate.PauseRequested(in.Service) && replacedByOperator(in.StatefulSet) {
		return "the rollout is paused by annotation " + datapower.PauseRolloutAnnotation
	}
	return stopped
}

// stoppedBy returns why the rollout needs the user. It is empty if the rollout does not.
func stoppedBy(in Input) string {
	if !replacedByOperator(in.StatefulSet) {
		return ""
	}
	const prefix = "the rollout is stopped: "
	for _, rollout := range in.Rollouts {
		progressing := meta.FindStatusCondition(rollout.Status.Conditions, conditionProgressing)
		if rollout.Name == in.StatefulSet.Status.UpdateRevision && !rollout.Status.WorkComplete &&
			progressing != nil && progressing.Status == metav1.ConditionFalse &&
			progressing.Reason != "Paused" && progressing.Reason != "Superseded" {
			return prefix + text.OneLine(cmp.Or(progressing.Message, progressing.Reason), maxTextBytes)
		}
	}
	// A restored or stopped service has the verdict before it has a DataPowerRollout.
	if verdict := rolloutstate.PlanOf(in.StatefulSet).Verdict; verdict.Rejected() {
		return prefix + text.OneLine(verdict.Advice(in.Service.Name), maxTextBytes)
	}
	return ""
}
