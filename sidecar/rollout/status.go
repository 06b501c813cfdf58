// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
)

// States of a gateway in a rollout.
const (
	stateWaiting  = "Waiting"
	stateLeaving  = "Leaving"
	stateStarting = "Starting"
	stateUpdated  = "Updated"
)

// statusOf returns the status of a rollout after a step was decided.
func statusOf(current *v1beta1.DataPowerRollout, state State, step Step, now time.Time) v1beta1.DataPowerRolloutStatus {
	status := *current.Status.DeepCopy()
	status.CreationTimestamp = cmp.Or(status.CreationTimestamp, current.CreationTimestamp.UTC().Format(time.RFC3339))
	status.WorkComplete = step.Reason == datapower.ReasonRolloutComplete
	status.WorkInProgress = !step.Stopped && step.Reason != datapower.ReasonRolloutComplete &&
		step.Reason != datapower.ReasonRolloutPausedByUser
	if !status.WorkComplete {
		status.CompletionTimestamp = ""
	} else if status.CompletionTimestamp == "" {
		status.CompletionTimestamp = now.UTC().Format(time.RFC3339)
	}
	status.Gateways, status.ReadyPartition = gatewaysOf(state, step)
	condition := metav1.Condition{
		Type: datapower.ConditionProgressing, Status: metav1.ConditionFalse, Reason: step.Reason,
		Message: text.Cut(step.Message, maxMessage), ObservedGeneration: current.Generation,
		LastTransitionTime: metav1.NewTime(now.Truncate(time.Second)),
	}
	if status.WorkInProgress {
		condition.Status = metav1.ConditionTrue
	}
	meta.SetStatusCondition(&status.Conditions, condition)
	var summary progress.State
	switch {
	case step.Stopped:
		summary = progress.Stalled(condition.Reason, condition.Message)
	case !status.WorkComplete:
		summary = progress.Reconciling(condition.Reason, condition.Message)
	}
	summary.Apply(&status.Conditions, current.Generation, now)
	status.ObservedGeneration = current.Generation
	return status
}

// gatewaysOf returns the state of each gateway, and the lowest ordinal whose replacement has begun.
func gatewaysOf(state State, step Step) (gateways []v1beta1.RolloutGateway, partition int32) {
	partition = ptr.Deref(state.Set.Spec.Replicas, 1)
	for at, pod := range state.Pods {
		gw := v1beta1.RolloutGateway{Name: pod.Name, State: stateUpdated}
		isOutdated := inspection.Outdated(state.Set, pod)
		switchesOver := step.Reason == datapower.ReasonMovingPrimary && step.Ordinal == ordinal(pod) && isOutdated
		switch {
		case pod == step.Delete, state.Gateways[at].Terminating, switchesOver:
			gw.State = stateLeaving
		case isOutdated:
			gw.State = stateWaiting
		case !state.Gateways[at].Ready:
			gw.State = stateStarting
		}
		if gw.State != stateWaiting {
			partition = min(partition, ordinal(pod))
		}
		gateways = append(gateways, gw)
	}
	return gateways, partition
}
