// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// lostCanary returns the canary that has disappeared, with the check that it has failed according to the status of the
// rollout. It returns the zero value if no failing canary is lost.
//
// followCanary in the package rolloutrecord is not enough, because an autoscaler can remove the pod before the
// helm-operator has seen the failure. The last gateway would then be deleted, and return as the next canary.
func (t *trial) lostCanary() rolloutstate.Pod {
	if t.canary != nil || !t.Plan.HasTrial() || !t.lacksVerdict() {
		return rolloutstate.Pod{}
	}
	isStopped := rolloutstate.ReplicasOf(t.Set) == 0
	if isStopped || rolloutstate.SoakOf(t.Rollout).HasBegunUnder(t.Plan.Policy) {
		return rolloutstate.Pod{}
	}
	reported := ptr.Deref(t.Rollout.Status.Canary, v1beta3.Canary{})
	if reported.Pod == "" || rolloutstate.VerdictOf(t.Rollout).IsRetried(t.Plan.Policy) {
		return rolloutstate.Pod{}
	}
	for _, pod := range rolloutstate.PodsOf(t.Pods) { // A terminating canary still has the exact reason.
		isCanary := pod.Name == reported.Pod && pod.Revision == t.Rollout.Name
		if isCanary && pod.FailsCheck() && !pod.Unscheduled {
			return pod
		}
	}
	reason, message := t.reportedFailure(reported.Checks)
	return rolloutstate.Pod{Name: reported.Pod, GateReason: reason, GateMessage: message}
}

// reportedFailure returns the failure that the rollout still has of a canary that is gone, or empty strings.
func (o Observation) reportedFailure(checks []v1beta3.Check) (reason, message string) {
	for _, check := range checks {
		if check.Name == objectsCheckName && check.Result == v1beta3.CheckRetrying {
			return datapower.ReasonObjectsDown, check.Message
		}
	}
	requests := o.lastRequestCheck()
	if requests.State == RequestsFailing || requests.State == RequestsFailed {
		return datapower.ReasonRequestFailed, requests.Message
	}
	// An extra pod that finds no room must not reject the change after the user has switched the extra pod off. Only
	// the helm-operator knows that case, and the helm-operator sees each pod that its own write removes.
	step := meta.FindStatusCondition(o.Rollout.Status.Conditions, datapower.ConditionProgressing)
	if step != nil && step.Reason == datapower.ReasonGatewayFailed && mayBeScaledByOthers(o.Service) {
		return datapower.ReasonGatewayFailed, "the gateway could not start"
	}
	return "", ""
}

// mayBeScaledByOthers reports whether an autoscaler or an ignore-drift rule lets others scale the StatefulSet.
func mayBeScaledByOthers(service *v1beta3.DataPowerService) bool {
	scaling := service.Spec.PodAutoScaling
	if scaling != nil && scaling.Method == "HPA" {
		return true
	}
	hasRule := strings.Contains(operating.Of(service.Annotations).IgnoreDrift, "/spec/replicas")
	return hasRule && !rolloutstate.AsksForSurge(&service.Spec)
}
