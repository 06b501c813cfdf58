// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/objectstatus"
)

const (
	// The pause between the readings of a serving gateway whose objects are down doubles from the first to the last.
	firstRecheck = 5 * time.Second
	lastRecheck  = 10 * time.Minute
	// maxRemembered limits the objects that are read again until they recover.
	maxRemembered = 200
)

// warn checks one gateway of a revision that gets traffic although the rollout gate has not found it healthy. The
// result is a condition of its pod, which the service shows as a Warning. Objects that are down are read again until
// they recover.
func (v Verifier) warn(ctx context.Context, g Gateways, memory *Memory) (time.Duration, error) {
	pod, hasWarning := podToWatch(g)
	if pod == nil || !memory.isWorthReading(pod, hasWarning) {
		return 0, nil
	}
	wait := memory.gate.NextReading.Sub(v.Clock.Now())
	if wait > 0 {
		return wait, nil
	}
	found := v.read(ctx, g, pod, memory.down)
	var condition corev1.PodCondition
	wait = min(firstRecheck<<min(memory.readings, 10), lastRecheck)
	switch {
	case found.problem.Passing:
		return gate.ReadingPause, nil
	case len(found.down) > 0:
		if len(memory.down) > 0 || hasWarning { // At the first reading, the objects may still be coming up.
			condition = describeDown(ctx, g, pod, found.down)
		}
		memory.isChanged = true
		memory.down = slices.Clone(found.down[:min(len(found.down), maxRemembered)])
	case found.problem.Reason == "":
		memory.gate.AreObjectsUp = true
		memory.down = nil
		wait = 0
		if hasWarning {
			condition = objectsUp(corev1.ConditionTrue, datapower.ReasonObjectsUp, "")
		}
	case len(memory.down) > 0, rolloutstate.PlanOf(g.Set).Policy.Gate == nil: // The problem gets no warning.
	case memory.gate.Grace.Covers(pod, found.summary(), v.Clock.Now()):
		memory.gate.NextReading = v.Clock.Now().Add(gate.ReadingPause)
		return gate.ReadingPause, nil
	default:
		message := "spec.rolloutGate cannot check objects: " + found.problem.Message
		condition = objectsUp(corev1.ConditionUnknown, string(found.problem.Reason), message)
	}
	if condition.Status != "" {
		if err := v.setCondition(ctx, pod, condition); err != nil {
			return 0, err
		}
	}
	if found.problem.Reason != "" && !HasResponded(pod) {
		memory.unusableRun = gatewaypod.Run(pod) // The monitor's request for the firmware finds out when that changes.
		wait = 0
	}
	memory.readings++
	memory.gate.NextReading = v.Clock.Now().Add(wait)
	return wait, nil
}

// isWorthReading reports whether a reading of a serving gateway could add or remove a warning.
func (m *Memory) isWorthReading(pod *corev1.Pod, hasWarning bool) bool {
	isUnusable := m.unusableRun == gatewaypod.Run(pod) && !HasResponded(pod)
	isUnverified := m.isChanged && !m.gate.AreObjectsUp
	return (hasWarning || isUnverified) && !isUnusable
}

func objectsUp(status corev1.ConditionStatus, reason, message string) corev1.PodCondition {
	return corev1.PodCondition{Type: datapower.PodConditionObjectsUp, Status: status, Reason: reason, Message: message}
}

// describeDown returns the condition of a gateway that serves although objects are down. If exposed ports have no
// listener, the last sentence names these ports.
func describeDown(ctx context.Context, g Gateways, pod *corev1.Pod, down []objectstatus.Finding) corev1.PodCondition {
	condition := objectsUp(corev1.ConditionFalse, datapower.ReasonObjectsDown, objectstatus.Describe(down))
	connection, problem := g.Connect(ctx, pod)
	if problem.Reason != "" {
		return condition
	}
	defer connection.Close()
	ports := objectstatus.PortCheck{Updated: connection, Ports: expose.TargetPorts(&g.Service.Spec)}.Missing(ctx)
	if len(ports) > 0 {
		condition.Reason = datapower.ReasonPortClosed
		condition.Message += "; nothing listens on exposed " + gate.NamePorts(ports)
	}
	return condition
}

// podToWatch returns a serving pod of the newest revision, or nil. It prefers a pod that has a warning.
func podToWatch(g Gateways) (found *corev1.Pod, hasWarning bool) {
	for _, pod := range g.Pods {
		if !gatewaypod.Serves(pod) || gatewaypod.Outdated(g.Set, pod) {
			continue
		}
		status := gatewaypod.Condition(pod, datapower.PodConditionObjectsUp).Status
		if status != "" && status != corev1.ConditionTrue {
			return pod, true
		}
		found = pod
	}
	return found, false
}
