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
