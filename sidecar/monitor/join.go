// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// unjoined returns why a started gateway must get no traffic because of its peerings, or "".
//
// A gateway outside the running group never gets traffic. A canary has to show that it has joined, if there is a
// running group. Any other gateway waits for that proof, or for a primary, only for a limited time.
func (r *Reconciler) unjoined(ctx context.Context, s *subject, pod *corev1.Pod) string {
	plan := rolloutstate.PlanOf(s.set)
	isCanary := !plan.Admits(pod.Labels[appsv1.ControllerRevisionHashLabelKey], rolloutstate.NextRevision(s.set))
	found, _ := r.inspect(ctx, s)
	membership := peering.MembershipOf(found.Gateways, pod.UID)
	switch state := membership.State; {
	case state == peering.Joined, state == peering.AwaitingPrimary && isCanary:
		return ""
	case state == peering.Outside, isCanary:
	case s.patience.Overdue(peering.Admission(pod.UID)):
		return ""
	default:
		s.admitting = true
	}
	// The monitor must not look healthy beside the pod's condition. The end of the reconcile repeats a failed write.
	_ = r.reportInterim(ctx, s)
	return membership.Message
}
