package gatewaypod

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// Condition returns a condition of a pod, or the zero value when the pod lacks it.
func Condition(pod *corev1.Pod, conditionType corev1.PodConditionType) corev1.PodCondition {
	for _, condition := range pod.Status.Conditions {
		if condition.Type == conditionType {
			return condition
		}
	}
	return corev1.PodCondition{}
}

// GateClosed reports whether a pod waits for the rollout gate.
func GateClosed(pod *corev1.Pod) bool {
	gate := corev1.PodReadinessGate{ConditionType: datapower.PodConditionRolloutGate}
	return pod.DeletionTimestamp == nil && slices.Contains(pod.Spec.ReadinessGates, gate) &&
		Condition(pod, gate.ConditionType).Status != corev1.ConditionTrue
}

// Soaks reports whether the rollout gate lets clients reach a pod before the pod's revision is promoted.
func Soaks(pod *corev1.Pod) bool {
	gate := Condition(pod, datapower.PodConditionRolloutGate)
	return pod.DeletionTimestamp == nil && gate.Reason == datapower.ReasonSoaking
}

// AwaitsAdmission reports whether the rollout gate has yet to admit a pod for good.
func AwaitsAdmission(pod *corev1.Pod) bool { return GateClosed(pod) || Soaks(pod) }

// ContainersReady reports whether all containers of a pod are ready. A readiness gate may still keep traffic away.
func ContainersReady(pod *corev1.Pod) bool {
	return Condition(pod, corev1.ContainersReady).Status == corev1.ConditionTrue
}

// Serves reports whether a pod is ready and is not terminating.
func Serves(pod *corev1.Pod) bool {
	ready, _ := Ready(pod)
	return ready && pod.DeletionTimestamp == nil
}
