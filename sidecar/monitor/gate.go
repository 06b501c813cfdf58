// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/verifier"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// openGates opens the readiness gates that need no inspection.
func (q *request) openGates(ctx context.Context) outcome {
	if q.checksMembership() && slices.ContainsFunc(q.pods, gatewaypod.Serves) {
		return outcome{} // A new gateway must show that it has joined the others.
	}
	gateways := verifier.Gateways{Service: q.service, Set: q.set, Pods: q.pods}
	return outcome{err: q.Rollout.OpenGates(ctx, gateways, &q.gate)}
}

// verify admits the new gateways that have joined their peerings, and lets the rollout gate check a changed gateway.
func (q *request) verify(ctx context.Context) outcome {
	var untilAdmission time.Duration
	gateways := verifier.Gateways{Service: q.service, Set: q.set, Pods: q.pods}
	gateways.Connect = func(ctx context.Context, pod *corev1.Pod) (*gateway.Client, peering.Problem) {
		return q.Inspector.Login(ctx, pod, q.service, q.monitor, q.logins)
	}
	if q.checksMembership() {
		unjoined := map[types.UID]string{}
		for _, pod := range q.pods {
			if q.isJoining(pod) {
				why, recheck := q.unjoined(pod)
				unjoined[pod.UID], untilAdmission = why, delay.Soonest(untilAdmission, recheck)
			}
		}
		gateways.Unjoined = func(_ context.Context, pod *corev1.Pod) string { return unjoined[pod.UID] }
	}
	if q.soakRest > 0 { // The peerings may not have been inspected, so no check begins in this reconcile.
		err := q.Rollout.OpenGates(ctx, gateways, &q.gate)
		return outcome{requeue: delay.Soonest(q.soakRest, untilAdmission), err: err}
	}
	next, err := q.Rollout.Gate(ctx, gateways, &q.gate)
	return outcome{requeue: delay.Soonest(next, untilAdmission), err: err}
}

// checksMembership reports whether new gateways must join the running groups of their peerings.
func (q *request) checksMembership() bool {
	return q.monitoringEnabled() && !rolloutstate.PlanOf(q.set).FirstInstallation
}

// isJoining reports whether a gateway has started, and waits for its readiness gate or for a check.
func (q *request) isJoining(pod *corev1.Pod) bool {
	isCanary := rolloutstate.PlanOf(q.set).AwaitsVerdict() && !inspection.Outdated(q.set, pod)
	isCheckDue := isCanary && q.soakRest == 0
	return gatewaypod.ContainersReady(pod) && (gatewaypod.GateClosed(pod) || isCheckDue)
}

// unjoined returns why a started gateway must get no traffic because of its peerings, or "". recheck is not 0 while
// that wait is limited.
//
// A gateway outside the running group never gets traffic. A canary has to show that it has joined, if there is a
// running group. Any other gateway waits for that proof, or for a primary, only for a limited time.
func (q *request) unjoined(pod *corev1.Pod) (why string, recheck time.Duration) {
	plan := rolloutstate.PlanOf(q.set)
	isCanary := !plan.Admits(gatewaypod.Revision(pod), rolloutstate.NextRevision(q.set))
	switch membership := peering.MembershipOf(q.found.Gateways, pod.UID); {
	case membership.State == peering.Joined, membership.State == peering.AwaitingPrimary && isCanary:
		return "", 0
	case membership.State == peering.Outside, isCanary:
		return membership.Message, 0
	case q.patience.Overdue(peering.Admission(pod.UID)):
		return "", 0
	default:
		return membership.Message, urgentPause
	}
}
