// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"cmp"
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
)

// report computes and writes the status, records the events, and plans the next inspection.
func (q *request) report(ctx context.Context, done outcome) outcome {
	if ctx.Err() != nil { // An inspection that was cut short says nothing about the gateways.
		return outcome{err: ctx.Err()}
	}
	found := q.endInspection(done)
	q.describe(found)
	err := q.writeStatus(ctx)
	if err == nil && done.isConcluded {
		q.reportChanges(found, *q.concluded)
		q.concluded = nil
		q.planInspection(found.word)
	}
	return outcome{requeue: q.untilNextReconcile(done), err: err}
}

// endInspection returns what the status shows of this reconcile's inspection, or nil. It ends the work if nothing
// more can be done.
func (q *request) endInspection(done outcome) *result {
	if !q.isMonitored && q.status.WorkInProgress {
		q.endWork(resultNotMonitored)
	}
	if !q.isInspected {
		return nil
	}
	q.concluded = cmp.Or(q.concluded, q.monitor.Status.DeepCopy())
	if !done.isConcluded {
		return q.interimResult()
	}
	found := q.resultWith(q.plan)
	if q.status.WorkInProgress {
		q.endWork(found.word)
	} else {
		q.Metrics.inspections.WithLabelValues(found.word).Inc()
	}
	return found
}

// untilNextReconcile returns when a timer calls for a reconcile, or 0. It drops the timeouts without a cause.
func (q *request) untilNextReconcile(done outcome) time.Duration {
	now := q.Clock.Now()
	next := progress.UntilStalled(q.monitor, q.status.Conditions, now)
	if q.isInspected || !q.isMonitored {
		q.patience.Forget()
	}
	if untilTimeout := q.patience.Timers().Next(); done.isConcluded && untilTimeout > 0 {
		q.schedule.next = now.Add(min(untilTimeout, q.schedule.next.Sub(now))) // No event announces a timeout.
	}
	// After an inspection that is not concluded, an action or the debounce has asked for the next reconcile.
	if isAtRest := done.isConcluded || !q.isInspected; q.isMonitored && isAtRest {
		next = delay.Soonest(next, max(q.schedule.next.Sub(now), time.Nanosecond))
	}
	return next
}

// writeTimeout limits a write of the status, which outlives a reconcile that has run out of time.
const writeTimeout = 10 * time.Second

// writeStatus is the only path on which the status is written. It sends no request unless the status has changed.
func (q *request) writeStatus(ctx context.Context) error {
	if equality.Semantic.DeepEqual(q.monitor.Status, *q.status) {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), writeTimeout)
	defer cancel()
	desired := q.monitor.DeepCopy()
	desired.Status = *q.status.DeepCopy()
	patch := client.MergeFromWithOptions(q.monitor, client.MergeFromWithOptimisticLock{})
	err := q.Client.Status().Patch(ctx, desired, patch, client.FieldOwner(datapower.SidecarStatusFieldManager))
	if err != nil {
		return fmt.Errorf("write the status: %w", err)
	}
	q.monitor = desired
	return nil
}

// reportError records the result of the reconcile. An error that repeats goes into the status of the monitor, where the
// helm-operator finds it, and into the status of the unfinished rollout.
func (q *request) reportError(ctx context.Context, result error) (done outcome) {
	seen, now := &q.errors, q.Clock.Now()
	isNew := seen.Message() == ""
	seen.Observe(result, now)
	if message := seen.Message(); isNew && message != "" { // The error may be that no status can be written.
		q.recordEvent(q.monitor, nil, corev1.EventTypeWarning, datapower.ReasonClusterError, "Reconcile", message)
	}
	w := progress.ErrorWriter{Client: q.Client, Live: q.Inspector.Live, Errors: seen, Now: now}
	q.status = q.monitor.Status.DeepCopy() // The API server may have refused the other changes.
	if done.requeue = seen.Remaining(); w.Show(&q.status.Conditions, q.monitor.Generation) {
		done = outcome{requeue: conflictPause, err: q.writeStatus(ctx)} // The next report corrects the rest.
	}
	if q.service == nil {
		return done
	}
	next, err := q.Rollout.ReportError(ctx, q.service, w)
	return done.and(outcome{requeue: next, err: err})
}

// reportChanges records an event for each new problem that is not transient, and one when all is healthy again.
func (q *request) reportChanges(found *result, before v1beta2.DataPowerMonitorStatus) {
	known := map[string]bool{}
	for _, gw := range before.Gateways {
		known[gw.Name+" / "+gw.Reason] = gw.Reason != ""
		for _, p := range gw.Peerings {
			known[gw.Name+" "+p.Domain+"/"+p.Name+" "+p.Reason] = p.Reason != ""
		}
	}
	wasFaulty := meta.IsStatusConditionFalse(before.Conditions, datapower.ConditionPeeringHealthy)
	if !wasFaulty {
		clear(known) // All these problems were transient, so no event has reported them.
	}
	for _, trouble := range found.troubles {
		if trouble.Passing || known[fmt.Sprintf("%s %s %s", trouble.pod.Name, trouble.key, trouble.Reason)] {
			continue
		}
		q.logOf(q.monitor, trouble.pod).Info("Warning: Gateway peering is not healthy",
			"Peering", trouble.key.String(), "Reason", trouble.Reason, "Message", trouble.Message)
		q.recordEvent(q.monitor, trouble.pod, corev1.EventTypeWarning, string(trouble.Reason), "InspectGateways",
			"pod "+trouble.String())
	}
	if wasFaulty && len(found.troubles) == 0 {
		q.recordEvent(q.monitor, nil, corev1.EventTypeNormal, datapower.ReasonNoStalePeers, "InspectGateways",
			"the peerings are healthy again")
	}
}
