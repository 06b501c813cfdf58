// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// Pod is what a decision needs to know about a pod.
type Pod struct {
	// Name is the name of the pod, and Revision is the name of its revision.
	Name, Revision     string
	Ready, Terminating bool
	// GateClosed is true if the pod waits for its readiness gate.
	GateClosed bool
	// Soaks is true if the readiness gate is open, although the pod's revision was not promoted.
	Soaks bool
	// GateReason and GateMessage say why the readiness gate is closed.
	GateReason, GateMessage string
	// Unscheduled is true if the scheduler has found no node for the pod.
	Unscheduled bool
	// HasProblem is true if something unusual keeps the pod from starting. From FailsAt on, that counts as a failure.
	HasProblem bool
	FailsAt    time.Time
	// AwaitsData is true if the pod was restored from a backup, and still waits for the data of its volumes.
	AwaitsData bool
	// Started is when the gateway's container last started. It is zero unless the container runs.
	Started time.Time
}

// PodOf summarizes a pod.
func PodOf(pod *corev1.Pod) Pod {
	ready, _ := gatewaypod.Ready(pod)
	var started time.Time
	if running := gatewaypod.Container(pod).State.Running; running != nil {
		started = running.StartedAt.Time
	}
	gate := gatewaypod.Condition(pod, datapower.PodConditionRolloutGate)
	var failsAt time.Time
	problems := gatewaypod.Problems(pod)
	if len(problems) > 0 {
		failsAt = problems[0].FailsAt
	}
	return Pod{
		HasProblem: len(problems) > 0, FailsAt: failsAt, Soaks: gatewaypod.Soaks(pod),
		Name: pod.Name, Revision: pod.Labels[appsv1.ControllerRevisionHashLabelKey],
		Ready: ready, Terminating: pod.DeletionTimestamp != nil, GateClosed: gatewaypod.GateClosed(pod),
		AwaitsData: gatewaypod.AwaitsData(pod), Started: started, GateReason: gate.Reason, GateMessage: gate.Message,
		Unscheduled: gatewaypod.Condition(pod, corev1.PodScheduled).Status == corev1.ConditionFalse,
	}
}

// PodsOf summarizes pods, and keeps their order.
func PodsOf(pods []*corev1.Pod) []Pod {
	summaries := make([]Pod, 0, len(pods))
	for _, pod := range pods {
		summaries = append(summaries, PodOf(pod))
	}
	return summaries
}

// Runs reports whether the pod has the revision and is not terminating.
func (p Pod) Runs(revision string) bool {
	return revision != "" && p.Revision == revision && !p.Terminating
}

// Ordinal returns the number at the end of the name of the pod.
func (p Pod) Ordinal() int32 { return gatewaypod.Ordinal(p.Name) }

// Serves reports whether the pod is ready and not terminating.
func (p Pod) Serves() bool { return p.Ready && !p.Terminating }

// failedChecks are the reasons of a closed readiness gate that reject a candidate if they last.
var failedChecks = []string{
	datapower.ReasonGatewayFailed, datapower.ReasonObjectsDown, datapower.ReasonManagementLost,
	datapower.ReasonPortClosed, datapower.ReasonPeeringNotJoined, datapower.ReasonRequestFailed,
}

// FailsCheck reports whether the rollout gate has found a fault in the pod.
func (p Pod) FailsCheck() bool { return slices.Contains(failedChecks, p.GateReason) }

// AnyRuns reports whether one of the pods runs a revision.
func AnyRuns(pods []Pod, revision string) bool {
	return slices.ContainsFunc(pods, func(pod Pod) bool { return pod.Runs(revision) })
}

// IsRestoring reports whether a restored pod still waits for its data. Until then no rollout may run, because
// Kubernetes' rolling update cannot leave out single pods.
func IsRestoring(pods []Pod) bool {
	return slices.ContainsFunc(pods, func(pod Pod) bool { return pod.AwaitsData })
}

// Count returns the number of pods that match.
func Count(pods []Pod, matches func(Pod) bool) (n int32) {
	for _, pod := range pods {
		if matches(pod) {
			n++
		}
	}
	return n
}
