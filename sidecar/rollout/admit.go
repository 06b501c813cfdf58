// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// open opens the readiness gates of the admitted pods, even before their containers are ready.
func (r *Roller) open(ctx context.Context, g Gateways, plan rolloutstate.Plan, memory *GateMemory) error {
	for _, pod := range g.Pods {
		if !gatewaypod.GateClosed(pod) || !plan.Admits(podRevision(pod), rolloutstate.NextRevision(g.Set)) {
			continue
		}
		memory.changed = true
		condition := corev1.PodCondition{
			Type: datapower.PodConditionRolloutGate, Status: corev1.ConditionTrue, Reason: datapower.ReasonAdmitted,
		}
		if err := r.setCondition(ctx, pod, condition); err != nil {
			return err
		}
	}
	return nil
}
