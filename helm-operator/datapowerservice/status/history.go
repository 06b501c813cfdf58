package status

import (
	"cmp"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/hold"
	"github.com/datapower-operator/datapower-operator/internal/text"
)

// conditionProgressing of a DataPowerRollout is False when the rollout is complete, paused or stopped.
const conditionProgressing = datapower.ConditionProgressing

// maxHistory bounds status.rolloutHistory, because a service can keep all its rollouts.
const maxHistory = 100

// historyOf names the rollouts, nil when there is none.
func historyOf(in Input) *v1beta3.RolloutHistory {
	var names []string
	for _, rollout := range newestFirst(in.Rollouts) {
		names = append(names, rollout.Name)
	}
	if len(names) == 0 {
		return nil
	}
	return &v1beta3.RolloutHistory{Current: names[0], Previous: names[1:min(len(names), maxHistory)]}
}

func newestFirst(rollouts []v1beta1.DataPowerRollout) []v1beta1.DataPowerRollout {
	sorted := slices.Clone(rollouts)
	slices.SortFunc(sorted, func(a, b v1beta1.DataPowerRollout) int {
		return cmp.Or(cmp.Compare(revision(b), revision(a)), cmp.Compare(a.Name, b.Name))
	})
	return sorted
}

// revision returns the number of a rollout, 0 when a user has changed it to something else.
func revision(rollout v1beta1.DataPowerRollout) int64 {
	number, _ := strconv.ParseInt(rollout.Annotations[datapower.RevisionAnnotation], 10, 64)
	return number
}

// haltedBy returns the reason why the sidecar does not replace the outdated pods, "" when it does.
func haltedBy(in Input) string {
	stopped := stoppedBy(in)
	if stopped == "" && hold.Paused(in.Service) && (replacedByOperator(in.StatefulSet) || onHold(in)) {
		return "the rollout is paused by annotation " + datapower.PauseRolloutAnnotation
	}
	return stopped
}

// stoppedBy returns why the newest rollout needs the user, "" when it does not.
func stoppedBy(in Input) string {
	if !replacedByOperator(in.StatefulSet) && !onHold(in) {
		return ""
	}
	for _, rollout := range in.Rollouts {
		progressing := meta.FindStatusCondition(rollout.Status.Conditions, conditionProgressing)
		if rollout.Name == in.StatefulSet.Status.UpdateRevision && !rollout.Status.WorkComplete &&
			progressing != nil && progressing.Status == metav1.ConditionFalse &&
			progressing.Reason != "Paused" && progressing.Reason != "Superseded" {
			return "the rollout is stopped: " + text.OneLine(cmp.Or(progressing.Message, progressing.Reason), maxTextBytes)
		}
	}
	return ""
}
