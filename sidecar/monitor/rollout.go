// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

// unmonitoredPause is how often a rollout without monitored peering checks its timeouts.
const unmonitoredPause = 30 * time.Second

// rollOut does the next step of a rollout, which is a switchover or the deletion of one pod. With monitored peering,
// a running gateway is replaced only while the pods are quiet and the peerings are at rest.
func (q *request) rollOut(ctx context.Context) outcome {
	wait := ""
	if q.isMonitored && q.untilQuiet > 0 {
		wait = "waiting for lifecycleDebounceMs after a pod event"
	} else if q.plan.Busy {
		wait = "waiting for the peerings to recover"
	}
	switch soon, err := q.Rollout.Advance(ctx, q.service, q.rollout, q.set, q.found, q.patience, wait); {
	case soon:
		return outcome{requeue: q.recoveryPause(), isUnfinished: true, err: err}
	case q.isMonitored, q.soakRest > 0: // [request.conclude] or [request.verify] plans the next reconcile.
		return outcome{err: err}
	default:
		return outcome{requeue: unmonitoredPause, err: err}
	}
}

// unblockUpdate deletes a broken pod that holds up Kubernetes' own rolling update.
func (q *request) unblockUpdate(ctx context.Context) outcome {
	return outcome{err: q.Rollout.Unblock(ctx, q.service, q.set, q.found)}
}

// blockingPod returns the pod that [request.unblockUpdate] deletes unless a peering needs it, or nil.
func (q *request) blockingPod() *corev1.Pod {
	if q.isOperated {
		return nil
	}
	return rollout.DueToUnblock(q.service, q.set, q.pods)
}

// addKept gives a problem to each gateway that [request.restartUnready], [request.replaceHeld] or
// [request.unblockUpdate] keeps for its peerings.
func (q *request) addKept(found *inspection.Inspection) {
	overdue, _ := q.readiness.Due(q.service, q.set, q.pods, q.Clock.Now())
	blocking := q.blockingPod()
	overheld := q.overheldPod()
	for at, gw := range found.Gateways {
		var cause string
		switch found.Pods[at] {
		case overdue:
			cause = "has exceeded spec.readinessTimeoutSeconds"
		case overheld:
			cause = "cannot start at the address of its former container"
		case blocking:
			cause = "is not ready and holds up the update"
		default:
			continue
		}
		if why := peering.MayDelete(found.Gateways, gw.UID); why != "" {
			found.Problems[gw.UID] = peering.Problem{Reason: datapower.ReasonGatewayKept, Message: fmt.Sprintf(
				"the gateway %s, but is not restarted (%s): bring the other gateways up, and check management access; "+
					"to give up the pod's data instead, run %s", cause, why, peering.DeleteCommand(gw))}
		}
	}
}

// restartUnready deletes a pod that was not ready for spec.readinessTimeoutSeconds, unless a monitored peering needs
// its gateway.
func (q *request) restartUnready(ctx context.Context) outcome {
	_, next, err := q.Rollout.RestartUnready(ctx, q.service, q.set, q.found, &q.readiness)
	return outcome{requeue: next, err: err}
}
