// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// restartUnready deletes a pod that was not ready for spec.readinessTimeoutSeconds, unless a monitored peering needs its gateway.
// It records the event GatewayReplaced on the service.
func (r *Reconciler) restartUnready(ctx context.Context, s *subject) (restarted bool, next time.Duration, err error) {
	if s.set == nil {
		return false, 0, nil
	}
	return r.Rollout.RestartUnready(ctx, s.service, s.set, s.pods, &s.readiness, func(pod *corev1.Pod) bool {
		if !s.monitored() {
			return true
		}
		found, _ := r.inspect(ctx, s)
		return peering.MayEnd(found.Gateways, pod.UID) == ""
	})
}
