// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
)

// request is one reconcile of one monitor.
type request struct {
	*Reconciler
	*memory
	observation
	// status is the status to write. The monitor has the stored status.
	status *v1beta2.DataPowerMonitorStatus
}

// Reconcile follows the pod events of one service, and keeps its gateways healthy and up to date.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	monitor := &v1beta2.DataPowerMonitor{}
	if err := r.Client.Get(ctx, req.NamespacedName, monitor); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, fmt.Errorf("read the monitor: %w", err)
	} else if err != nil || monitor.DeletionTimestamp != nil {
		r.memories.Delete(req.NamespacedName)
		return ctrl.Result{}, r.Rollout.Idle(ctx, req.NamespacedName)
	}
	q := r.newRequest(monitor)
	done := q.reconcile(ctx)
	return q.retry(ctx, done.and(q.reportError(ctx, done.err)))
}

func (r *Reconciler) newRequest(cached *v1beta2.DataPowerMonitor) *request {
	m := r.memories.of(client.ObjectKeyFromObject(cached), r.Clock)
	m.patience.StartTimeout = r.Config.StartTimeout()
	m.update(cached)
	return &request{Reconciler: r, memory: m, status: m.monitor.Status.DeepCopy()}
}

// reconcile observes, decides and acts, first without the gateways and then with them, and reports the result.
func (q *request) reconcile(ctx context.Context) (done outcome) {
	if done.err = q.observeObjects(ctx); done.err != nil {
		return done
	}
	if done = q.act(ctx, done, decide(beforeInspection, &q.observation)); done.isUnfinished {
		return done // The monitor has new settings, and its event causes another reconcile.
	}
	done.err = errors.Join(done.err, q.observeRollout(ctx))
	done.err = errors.Join(done.err, q.observeGateways(ctx))
	done = q.act(ctx, done, decide(afterInspection, &q.observation))
	done = done.and(q.report(ctx, done))
	return q.act(ctx, done, decide(afterReport, &q.observation))
}

// outcome is the result of one or more actions.
type outcome struct {
	// requeue is the time until the next reconcile, or 0 if none is due.
	requeue time.Duration
	// isUnfinished means that the work goes on in the next reconcile. Before the inspection, it ends this reconcile.
	isUnfinished bool
	// isConcluded means that nothing more can be done about the inspection, so that its result is final.
	isConcluded bool
	err         error
}

func (o outcome) and(other outcome) outcome {
	return outcome{
		requeue: delay.Soonest(o.requeue, other.requeue), err: errors.Join(o.err, other.err),
		isUnfinished: o.isUnfinished || other.isUnfinished, isConcluded: o.isConcluded || other.isConcluded,
	}
}

// act runs actions in their order, and adds their outcomes to all. The failure of an action stops no other action.
func (q *request) act(ctx context.Context, all outcome, agenda []action) outcome {
	for _, a := range agenda {
		if a.waitsFor == endOfWork && all.isUnfinished {
			continue
		}
		if a.checksPods {
			if changed, err := q.Inspector.Changed(ctx, q.set, q.found); err != nil || changed {
				all = all.and(outcome{err: err}) // The events of the changed pods follow.
				continue
			}
		}
		all = all.and(a.run(q, ctx))
	}
	return all
}

const (
	// urgentPause is the time between two reconciles while something cannot wait, such as a drain or a failover.
	urgentPause = time.Second
	// conflictPause is how long the cache gets to learn of a change.
	conflictPause = 50 * time.Millisecond
	// maxConflicts is how many reconciles in a row may blame the cache. Then the error is retried with a backoff.
	maxConflicts = 10
)

// retry says when the next reconcile is due. It returns only the errors that call for a backoff.
func (q *request) retry(ctx context.Context, done outcome) (ctrl.Result, error) {
	isCacheBehind := apierrors.IsConflict(done.err) || apierrors.IsNotFound(done.err)
	mayRepairSoon := done.isUnfinished || q.untilQuiet > 0
	switch {
	case done.err == nil:
		q.conflicts = 0
	case isCacheBehind && q.conflicts < maxConflicts:
		q.conflicts++
		done.requeue = time.Duration(q.conflicts) * conflictPause
	case mayRepairSoon && done.requeue > 0:
		ctrl.LoggerFrom(ctx).Error(done.err, "Reconcile failed, retrying without backoff because a repair may be due")
	default:
		return ctrl.Result{}, done.err
	}
	return ctrl.Result{RequeueAfter: done.requeue}, nil
}
