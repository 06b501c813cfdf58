// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
)

const messageSuperseded = "a newer revision replaced this unfinished rollout"

// hasEnded reports whether a rollout is complete or superseded.
func hasEnded(rollout *v1beta1.DataPowerRollout) bool {
	progressing := meta.FindStatusCondition(rollout.Status.Conditions, datapower.ConditionProgressing)
	return rollout.Status.WorkComplete ||
		(progressing != nil && progressing.Reason == datapower.ReasonRolloutSuperseded)
}

// isBehind reports whether status.observedGeneration makes kstatus wait for a rollout. kstatus ignores a missing field,
// as in the rollouts of earlier releases.
func isBehind(rollout *v1beta1.DataPowerRollout) bool {
	return rollout.Status.ObservedGeneration != 0 && rollout.Status.ObservedGeneration != rollout.Generation
}

// endedStatus returns the status of a rollout that has nothing more to do. An unfinished rollout becomes superseded,
// and why is then its message.
func endedStatus(rollout *v1beta1.DataPowerRollout, why string, now time.Time) v1beta1.DataPowerRolloutStatus {
	status := *rollout.Status.DeepCopy()
	if !hasEnded(rollout) {
		status.WorkInProgress = false
		meta.SetStatusCondition(&status.Conditions, metav1.Condition{
			Type: datapower.ConditionProgressing, Status: metav1.ConditionFalse,
			Reason: datapower.ReasonRolloutSuperseded, Message: why,
			ObservedGeneration: rollout.Generation, LastTransitionTime: metav1.NewTime(now.Truncate(time.Second)),
		})
	}
	progress.State{}.Apply(&status.Conditions, rollout.Generation, now)
	if isBehind(rollout) {
		status.ObservedGeneration = rollout.Generation
	}
	return status
}

// end writes the [endedStatus] of a rollout, so that users see at most one rollout in progress.
func (r *Roller) end(ctx context.Context, rollout *v1beta1.DataPowerRollout, why string) error {
	ended := rollout.DeepCopy()
	ended.Status = endedStatus(rollout, why, r.Clock.Now())
	if equality.Semantic.DeepEqual(ended.Status, rollout.Status) {
		return nil
	}
	if err := r.Client.Status().Patch(ctx, ended, client.MergeFrom(rollout)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("end rollout %s: %w", rollout.Name, err)
	}
	return nil
}

// correctEnded updates past rollouts that look in progress because of their generation. This happens when a restore
// drops the status, or a user edits the spec. history has the newest rollout first.
func (r *Roller) correctEnded(ctx context.Context, history []v1beta1.DataPowerRollout) error {
	for at := range history {
		rollout := &history[at]
		if isPast := at > 0 || rollout.Status.WorkComplete; !isPast || !isBehind(rollout) {
			continue
		}
		if err := r.end(ctx, rollout, messageSuperseded); err != nil {
			return err
		}
	}
	return nil
}
