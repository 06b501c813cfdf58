// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

// open opens the readiness gates of the admitted pods, even before their containers are ready. But while another
// gateway serves, a new member of a peering has to start and to join that gateway's group first.
func (r *Roller) open(ctx context.Context, g Gateways, plan rolloutstate.Plan, memory *GateMemory) error {
	mustJoin := g.Unjoined != nil && slices.ContainsFunc(g.Pods, serves)
	for _, pod := range g.Pods {
		if !gatewaypod.GateClosed(pod) || !plan.Admits(podRevision(pod), rolloutstate.NextRevision(g.Set)) {
			continue
		}
		memory.changed = true
		condition := corev1.PodCondition{
			Type: datapower.PodConditionRolloutGate, Status: corev1.ConditionTrue, Reason: datapower.ReasonAdmitted,
		}
		if mustJoin {
			if !containersReady(pod) {
				continue
			}
			if condition.Message = g.Unjoined(ctx, pod); condition.Message != "" {
				condition.Status, condition.Reason = corev1.ConditionFalse, datapower.ReasonPeeringNotJoined
			}
		}
		if err := r.setCondition(ctx, pod, condition); err != nil {
			return err
		}
	}
	return nil
}

// serves reports whether a pod gets traffic.
func serves(pod *corev1.Pod) bool {
	ready, _ := gatewaypod.Ready(pod)
	return ready && pod.DeletionTimestamp == nil
}

// awaitsLoadBalancer reports whether the canary has a load balancer's readiness gate, and was admitted a moment ago.
// GKE opens its gate early for a pod that no Service selects. The minute is a margin, and not a measured time.
func awaitsLoadBalancer(state State) bool {
	isOutdated := func(pod *corev1.Pod) bool { return inspection.Outdated(state.Set, pod) }
	updated := slices.DeleteFunc(slices.Clone(state.Pods), isOutdated)
	if len(updated) != 1 || len(updated[0].Spec.ReadinessGates) < 2 {
		return false
	}
	admitted := gatewaypod.Condition(updated[0], datapower.PodConditionRolloutGate).LastTransitionTime
	return state.now.Sub(admitted.Time).Abs() < time.Minute
}
