// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// NodeGracePeriod is how long a pod may wait for a node, because a cluster autoscaler may add one.
const NodeGracePeriod = 2 * time.Minute

// Obstacle is something that keeps a pod, or one of its containers, from running.
type Obstacle struct {
	// Reason and Message are those of the scheduler or the kubelet.
	Reason, Message string
	// Container is the container that waits. It is nil if the pod has no node.
	Container *corev1.ContainerStatus
	IsInit    bool
	// IsUsual is true for a step of a normal start, such as the creation of a container or a scheduling gate.
	IsUsual bool
	// FailsAt is the end of the grace period. It is zero if the obstacle is a failure at once.
	FailsAt time.Time
}

// Obstacles says why a pod does not start.
func Obstacles(pod *corev1.Pod) (found []Obstacle) {
	if c := Condition(pod, corev1.PodScheduled); c.Status == corev1.ConditionFalse {
		found = append(found, Obstacle{
			Reason: c.Reason, Message: c.Message, IsUsual: c.Reason == corev1.PodReasonSchedulingGated,
			FailsAt: c.LastTransitionTime.Add(NodeGracePeriod),
		})
	}
	for i, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if w := c.State.Waiting; w != nil {
			found = append(found, Obstacle{
				Reason: w.Reason, Message: w.Message, Container: &c, IsInit: i < len(pod.Status.InitContainerStatuses),
				IsUsual: slices.Contains([]string{"", "ContainerCreating", "PodInitializing"}, w.Reason),
			})
		}
	}
	return found
}

// Problems returns the [Obstacles] that are not usual.
func Problems(pod *corev1.Pod) []Obstacle {
	return slices.DeleteFunc(Obstacles(pod), func(o Obstacle) bool { return o.IsUsual })
}

// Ordinal returns the number at the end of a pod's name, or 0.
func Ordinal(name string) int32 {
	number, _ := strconv.ParseInt(name[strings.LastIndexByte(name, '-')+1:], 10, 32)
	return int32(number)
}
