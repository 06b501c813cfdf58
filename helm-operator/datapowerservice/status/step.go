// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// verdictDelay is how long the verdict may take after the gate's deadline, because the last requests are still sent.
const verdictDelay = time.Minute

// stepOf returns what a running rollout does, or nil. The step is that of the sidecar, if the sidecar has one.
func stepOf(in Input, r rollout) *v1beta3.Step {
	if in.StatefulSet == nil || operating.Of(in.Service.Annotations).Pause.Active() {
		return nil
	}
	plan, before := planOf(in), in.Service.Status
	step := &v1beta3.Step{Reason: datapower.ReasonStatefulSetChanging}
	reported := progressingOf(in, plan)
	isReported := reported != nil && reported.Status == metav1.ConditionTrue && replacedByOperator(in.StatefulSet)
	isSameChange := ptr.Deref(before.Change, v1beta3.Change{}).ID == ptr.Deref(changeOf(in), v1beta3.Change{}).ID
	switch {
	case unprocessed(in) && before.Step != nil && isSameChange: // Each write of the StatefulSet causes such a moment.
		return before.Step
	case unprocessed(in):
		step.Message = applying
		return step
	case plan.State == rolloutstate.Waiting, desiredReplicas(in.StatefulSet) == 0:
		return nil
	case plan.LastGateway != "":
		step.Message = lastGatewayStep(plan.LastGateway)
	case isReported && (r.updating || r.complete || r.changing):
		step.Reason, step.Message = validReason(reported.Reason), text.OneLine(reported.Message, maxCauseBytes)
	case plan.AwaitsVerdict() && r.updating:
		step.Message = "starting the canary"
	case r.changing && !r.updating && wasProgressing(in):
		step.Message = "waiting for surplus pods to terminate"
	case !r.updating:
		return nil
	}
	if datapower.IsSoakReason(step.Reason) {
		step.Message = withoutTraffic(in, step.Message)
	}
	if !plan.AwaitsVerdict() {
		count := fmt.Sprintf("updated %d/%d", updatedGateways(in), desiredReplicas(in.StatefulSet))
		step.Message = strings.TrimSuffix(count+", "+step.Message, ", ")
	}
	return step
}

func wasProgressing(in Input) bool {
	return in.Service.Status.RolloutState == string(rolloutstate.Progressing)
}

// updatedGateways counts the ready pods of the newest revision, without the extra pod.
func updatedGateways(in Input) (count int) {
	for i := range in.Pods {
		pod := &in.Pods[i]
		isGateway := gatewaypod.Ordinal(pod.Name) < desiredReplicas(in.StatefulSet)
		if isGateway && gatewaypod.Serves(pod) && gatewaypod.Revision(pod) == in.StatefulSet.Status.UpdateRevision {
			count++
		}
	}
	return count
}

// canaryOf returns the results of the rollout gate for the unfinished rollout, or nil.
func canaryOf(in Input) *v1beta3.Canary {
	if current := unfinishedRollout(in, planOf(in)); current != nil {
		return current.Status.Canary
	}
	return nil
}

// objectionTime returns from when an objection of the rollout gate to a pod is a warning. Until then, the check may
// still pass.
func objectionTime(in Input, pod *corev1.Pod) time.Time {
	if planOf(in).Verdict.Rejected() {
		return time.Time{}
	}
	at, deadline := stuckAt(pod), ptr.Deref(canaryOf(in), v1beta3.Canary{}).Deadline
	if deadline != nil && deadline.Add(verdictDelay).After(at) {
		return deadline.Add(verdictDelay)
	}
	return at
}
