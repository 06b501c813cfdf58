// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// A sidecar that has restarted must outlast its previous run by settleMargin. After several restarts, the sidecar must
// also run for loopSettleTime. maxSettleTime is always enough.
const (
	settleMargin   = 5 * time.Second
	loopSettleTime = time.Minute
	maxSettleTime  = 5 * time.Minute
)

// StartFailure returns why a pod does not start, or "". A crash loop counts also during its attempts.
func StartFailure(pod *corev1.Pod) string {
	if gatewaypod.ContainersReady(pod) {
		return ""
	}
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		exited := c.LastTerminationState.Terminated
		if !c.Ready && exited != nil {
			return describeExit(c.Name, exited)
		}
	}
	return gatewaypod.WaitingFor(pod)
}

// unsettledSidecar describes the last exit of a sidecar that may be in a crash loop, or returns "". A sidecar has no
// readiness probe, so its pod looks healthy between two crashes.
func unsettledSidecar(pod *corev1.Pod, now time.Time) string {
	for _, c := range pod.Status.InitContainerStatuses {
		exited := c.LastTerminationState.Terminated
		if exited == nil || c.State.Running == nil {
			continue
		}
		needed := min(exited.FinishedAt.Add(settleMargin).Sub(exited.StartedAt.Time), maxSettleTime)
		if c.RestartCount > 1 {
			needed = max(needed, loopSettleTime)
		}
		if now.Sub(c.State.Running.StartedAt.Time) < needed {
			return describeExit(c.Name, exited)
		}
	}
	return ""
}

func describeExit(container string, exited *corev1.ContainerStateTerminated) string {
	return strings.TrimSuffix(fmt.Sprintf("container %s exited with code %d (%s): %s",
		container, exited.ExitCode, exited.Reason, exited.Message), ": ")
}

// whyStarting says what a pod waits for if none of its containers has failed.
func whyStarting(pod *corev1.Pod) string {
	initializing := gatewaypod.Initializing(pod)
	if initializing != "" {
		return initializing
	}
	if AwaitsNode(pod) {
		return "the node is still preparing the pod's volumes, network or first image"
	}
	return "the containers are not ready"
}

// AwaitsNode reports whether the node has not yet provided what the first container needs.
func AwaitsNode(pod *corev1.Pod) bool {
	return gatewaypod.Condition(pod, corev1.PodReadyToStartContainers).Status == corev1.ConditionFalse
}
