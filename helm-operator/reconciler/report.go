package reconciler

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/internal/shared"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/metrics"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

const (
	// periodJitter spreads the periodic reconciles of many resources.
	periodJitter = 0.1
	// conflictRetry is the wait after another writer changed an object between read and write.
	conflictRetry = 200 * time.Millisecond
	// busyRetry is the wait after [kind.ErrBusy]. A random part of the same length is added.
	busyRetry = 500 * time.Millisecond
	// waitingRetry is the time until a resource that waits is reconciled again, unless an event comes sooner.
	waitingRetry = 10 * time.Second
	// statusTimeout bounds the status write. A shorter timeout would repeat writes to an overloaded API server.
	statusTimeout = time.Minute
	// statusGrace is how long the status write may continue after the reconcile was cancelled.
	statusGrace = 5 * time.Second
)

// results follows the errors of a resource's reconciles. An error of the report itself comes too late for the status
// that it belongs to, so the next reconcile shows it.
type results struct{ action, report repeated.Errors }

// report ends a reconcile. It writes the status, and returns the time until the next reconcile.
func (q *request) report(ctx context.Context, res result) (time.Duration, error) {
	err := errors.Join(res.failure, q.finalizerErr, q.metadataErr, q.retainErr)
	if errors.Is(err, errDeleted) {
		return 0, nil // Nothing is written for a deleted resource.
	}
	requeue := wait.Jitter(busyRetry, 1)
	// UpdateMetadata and the store can also be busy outside of an action.
	isBusy := res.outcome == busy || errors.Is(err, kind.ErrBusy)
	switch q.reportError(err, isBusy, time.Now()); {
	case !isBusy:
		requeue, err = q.retryAfter(ctx, res.requeue, err)
	case q.known.values == nil:
		return requeue, nil // A process that has not read the inputs would remove their warnings from the status.
	default:
		err = nil
	}
	untilStatusChanges, statusErr := q.writeStatus(ctx)
	requeue = delay.Soonest(requeue, q.observeReport(statusErr, time.Now()))
	return delay.Soonest(requeue, untilStatusChanges), errors.Join(err, statusErr)
}

// reportError records the result of the action. It shows an error that repeats in the condition Irreconcilable, and
// removes the error when it has ended.
func (q *request) reportError(err error, isBusy bool, now time.Time) {
	seen, r := &q.known.errors, q.reporter
	if !isBusy && !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		seen.action.Observe(err, now)
	}
	if message := cmp.Or(seen.action.Message(), seen.report.Message()); message != "" {
		r.set(datapower.ConditionIrreconcilable, metav1.ConditionTrue, datapower.ReasonClusterError, message)
		// The action may have reset the condition. A new transition time would cause a write, and so a reconcile.
		if before := q.known.status.Conditions; meta.IsStatusConditionTrue(before, datapower.ConditionIrreconcilable) {
			meta.FindStatusCondition(r.status.Conditions, datapower.ConditionIrreconcilable).LastTransitionTime =
				meta.FindStatusCondition(before, datapower.ConditionIrreconcilable).LastTransitionTime
		}
		return
	}
	shown := meta.FindStatusCondition(r.status.Conditions, datapower.ConditionIrreconcilable)
	if shown != nil && shown.Reason == datapower.ReasonClusterError && seen.action.Ended() {
		r.set(datapower.ConditionIrreconcilable, metav1.ConditionFalse, datapower.ReasonUpToDate, "")
	}
}

// observeReport records the result of the report. It returns the time until a reported error may have ended, or 0.
func (q *request) observeReport(err error, now time.Time) time.Duration {
	seen := &q.known.errors
	wasReported := seen.report.Message() != ""
	seen.report.Observe(err, now)
	switch message := seen.report.Message(); {
	case wasReported && message == "":
		return conflictRetry // The status that was just written still has the error.
	case !wasReported && message != "": // The error may be that no status can be written.
		q.reporter.event(corev1.EventTypeWarning, datapower.ReasonClusterError, message, message)
	}
	return delay.Soonest(seen.action.Remaining(), seen.report.Remaining())
}

// retryAfter decides when the next reconcile is due. It returns only the errors that count as failures.
func (q *request) retryAfter(ctx context.Context, requeue time.Duration, err error) (time.Duration, error) {
	switch {
	case apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause):
		return 0, nil // The deletion of the resource comes as an event.
	case apierrors.IsConflict(err) && q.known.errors.action.Message() == "":
		log.FromContext(ctx).V(1).Info("reconciling again", "conflict", err.Error())
		return conflictRetry, nil
	case err != nil:
		return 0, err
	}
	return cmp.Or(requeue, wait.Jitter(cmp.Or(q.options.period, q.watch.ReconcilePeriod), periodJitter)), nil
}

// writeStatus adds the kind's part to the status, and writes the status if it has changed. It returns the time until
// the status changes without an event, or 0.
func (q *request) writeStatus(ctx context.Context) (_ time.Duration, err error) {
	ctx, cancel := statusContext(ctx)
	defer cancel()
	r := q.reporter
	report, kindErr := q.reportOfKind(ctx)
	hasReported := report.Conditions != nil
	if c := progressOf(r.status.Conditions, report.Conditions); c != nil || hasReported {
		r.setProgress(c) // If the kind could not report, its previous condition stays.
	}
	for _, e := range report.Events {
		if e.Type == corev1.EventTypeWarning {
			r.warn(e.Reason, e.Note)
		} else {
			r.event(e.Type, e.Reason, e.Note, e.Note)
		}
	}
	before := q.known.status
	q.known.status = r.status.Copy()
	// The cache may show the resource as it was before the last write.
	reported := q.known.reported != "" && !inventory.IsNewer(q.cr.GetResourceVersion(), q.known.reported)
	if !reported || !reflect.DeepEqual(before, r.status) {
		if q.known.reported, err = q.statusWriter.Write(ctx, q.cr, r.status); err != nil {
			return 0, errors.Join(kindErr, err)
		}
		q.known.reportedAt = time.Now()
	}
	release := metrics.Release{State: releaseState(r.status.Conditions)}
	if r.status.DeployedRelease != nil {
		release.Revision = r.status.DeployedRelease.Revision
	}
	q.metrics.SetRelease(client.ObjectKeyFromObject(q.cr), release)
	if report.AfterWrite != nil && kindErr == nil {
		kindErr = report.AfterWrite(ctx)
	}
	return report.RequeueAfter, kindErr
}

// statusContext outlives the reconcile by statusGrace, so that an operator that stops still reports what it has done.
func statusContext(parent context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(parent), statusTimeout)
	stop := context.AfterFunc(parent, func() { time.AfterFunc(statusGrace, cancel) })
	return ctx, func() { stop(); cancel() }
}

// reportOfKind adds the kind's fields and conditions to the status.
func (q *request) reportOfKind(ctx context.Context) (kind.Report, error) {
	if q.controller.Read.Missing() != "" {
		return kind.Report{RequeueAfter: waitingRetry}, nil // half of the objects would give a wrong status
	}
	report, err := q.run.Report(ctx, q.viewForStatus(ctx))
	if err != nil {
		return report, fmt.Errorf("compute the status: %w", err)
	}
	q.reporter.status.Fields = shared.JSON(report.Fields) // The status stays in memory.
	for _, t := range q.kind.ConditionTypes() {
		at := slices.IndexFunc(report.Conditions, func(c metav1.Condition) bool { return c.Type == t })
		if at < 0 {
			meta.RemoveStatusCondition(&q.reporter.status.Conditions, t)
			continue
		}
		c := report.Conditions[at]
		q.reporter.status.Set(c.ObservedGeneration, t, c.Status, c.Reason, c.Message)
	}
	return report, nil
}

// releaseState maps the conditions to one state. Problems win.
func releaseState(conditions []metav1.Condition) metrics.State {
	deployed := meta.FindStatusCondition(conditions, datapower.ConditionDeployed)
	switch {
	case meta.IsStatusConditionTrue(conditions, datapower.ConditionReleaseFailed):
		return metrics.Failed
	case meta.IsStatusConditionTrue(conditions, datapower.ConditionIrreconcilable):
		return metrics.Irreconcilable
	case deployed != nil && deployed.Status == metav1.ConditionTrue:
		return metrics.Deployed
	case deployed != nil && deployed.Status == metav1.ConditionFalse && deployed.Reason == datapower.ReasonHibernated:
		return metrics.Uninstalled
	}
	return metrics.Pending
}
