package monitor

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
)

const messageNotInspected = "the gateways have not been inspected yet"

// describe completes the status with the gateways, the conditions and the phase. found is nil without a new inspection.
func (q *request) describe(found *result) {
	if found != nil {
		q.status.Gateways = found.gateways
	} else if !q.isMonitored {
		q.status.Gateways = nil
	}
	health, now := q.health(found), q.Clock.Now()
	for _, condition := range []metav1.Condition{q.ready(), q.warning(), health} {
		condition.ObservedGeneration, condition.LastTransitionTime = q.monitor.Generation, seconds(now)
		meta.SetStatusCondition(&q.status.Conditions, condition)
	}
	q.progress(health, found).Apply(&q.status.Conditions, q.monitor.Generation, now)
	q.status.ObservedGeneration = q.monitor.Generation
	switch {
	case q.service == nil:
		q.status.Phase = datapower.PhasePending
	case health.Status == metav1.ConditionFalse:
		q.status.Phase = datapower.PhaseFailed
	default:
		q.status.Phase = datapower.PhaseRunning
	}
}

func (q *request) ready() metav1.Condition {
	if q.service == nil {
		return metav1.Condition{
			Type: datapower.ConditionReady, Status: metav1.ConditionFalse, Reason: datapower.ReasonServiceNotFound,
			Message: fmt.Sprintf("there is no DataPowerService %q in this namespace: create it, or delete this monitor",
				q.monitor.Name),
		}
	}
	return metav1.Condition{Type: datapower.ConditionReady, Status: metav1.ConditionTrue,
		Reason:  datapower.ReasonWatching,
		Message: fmt.Sprintf("watching the pods of DataPowerService %q", q.monitor.Name)}
}

func (q *request) warning() metav1.Condition {
	rest := ptr.Deref(q.monitor.Spec.RestManagement, v1beta2.RestManagement{})
	if q.monitoringEnabled() && rest.TLS != nil && ptr.Deref(rest.TLS.InsecureSkipVerify, false) {
		return metav1.Condition{Type: datapower.ConditionWarning, Status: metav1.ConditionTrue,
			Reason: datapower.ReasonInsecureSkipVerify,
			Message: "spec.restManagement.tls.insecureSkipVerify: the operator does not verify the gateways' " +
				"certificates. An attacker who redirects the connections learns the administrator's password. " +
				"Remove tls to trust each certificate on first use, " +
				"or name a Secret with ca.crt or tls.crt in secretName"}
	}
	return metav1.Condition{
		Type: datapower.ConditionWarning, Status: metav1.ConditionFalse, Reason: datapower.ReasonNoWarning,
	}
}

// health returns the condition PeeringHealthy. Between two inspections it keeps the last one.
func (q *request) health(found *result) metav1.Condition {
	condition := metav1.Condition{Type: datapower.ConditionPeeringHealthy, Status: metav1.ConditionUnknown}
	last := meta.FindStatusCondition(q.status.Conditions, datapower.ConditionPeeringHealthy)
	switch {
	case q.service == nil:
		condition.Reason = datapower.ReasonServiceNotFound
	case !q.monitoringEnabled():
		condition.Reason, condition.Message = datapower.ReasonNotMonitored, "spec.monitorGatewayPeering is false"
	case found != nil:
		return healthOf(found)
	case q.set == nil && slices.ContainsFunc(q.pods, isRunning):
		condition.Reason = datapower.ReasonNotInspectedYet
		condition.Message = "the gateways are not inspected until the StatefulSet exists again"
	case q.set == nil:
		condition.Reason = datapower.ReasonNoPods
	case last != nil && q.stillHolds(last.Reason):
		return *last
	default:
		condition.Reason, condition.Message = datapower.ReasonNotInspectedYet, messageNotInspected
	}
	return condition
}

func isRunning(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodRunning && pod.DeletionTimestamp == nil
}

// stillHolds reports whether the last reason of PeeringHealthy may stay until the next inspection.
func (q *request) stillHolds(reason string) bool {
	if reason == datapower.ReasonNoPods {
		return len(q.pods) == 0
	}
	return reason != datapower.ReasonServiceNotFound && reason != datapower.ReasonNotMonitored &&
		reason != datapower.ReasonNotInspectedYet
}

// lacksHealth reports whether PeeringHealthy waits for an inspection. That can happen without a pod event, when a new
// StatefulSet adopts the pods.
func (q *request) lacksHealth() bool {
	last := meta.FindStatusCondition(q.status.Conditions, datapower.ConditionPeeringHealthy)
	return q.monitoringEnabled() && last != nil && !q.stillHolds(last.Reason)
}

// nothingToInspect are the reasons with which PeeringHealthy stays Unknown although nothing is wrong.
var nothingToInspect = []string{datapower.ReasonNotMonitored, datapower.ReasonNotManaged, datapower.ReasonNoPods}

// progress returns the monitor's state for kstatus. health is the new condition PeeringHealthy.
func (q *request) progress(health metav1.Condition, found *result) progress.State {
	switch {
	case q.service == nil:
		return progress.WithoutService(q.monitor, q.ready().Message, q.Clock.Now())
	case q.healthIsOutdated(found):
		return progress.Reconciling(datapower.ReasonNotInspectedYet, messageNotInspected)
	case health.Status == metav1.ConditionFalse:
		return progress.Stalled(health.Reason, health.Message)
	case health.Status == metav1.ConditionUnknown && !slices.Contains(nothingToInspect, health.Reason):
		return progress.Reconciling(health.Reason, health.Message)
	}
	return progress.State{}
}

// healthIsOutdated reports whether the monitor's spec has changed since the last complete inspection.
func (q *request) healthIsOutdated(found *result) bool {
	isConcluded := found != nil && !found.interim
	if isConcluded || q.set == nil || !q.monitoringEnabled() {
		return false
	}
	observed := q.status.ObservedGeneration // It is 0 if the CRD of another operator lacks the field.
	specChanged := observed != 0 && observed != q.monitor.Generation
	return specChanged || progress.IsReconciling(q.status.Conditions, datapower.ReasonNotInspectedYet)
}
