package reconciler

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/metrics"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/text"
)

// report adds the kind's part to the status, and writes the status once for each reconcile, only if it changed.
// requeueAfter is the time until the status changes without an event; 0 when it does not.
func (q *request) report(ctx context.Context) (requeueAfter time.Duration, err error) {
	ctx, cancel := statusContext(ctx)
	defer cancel()
	report, kindErr := q.reportOfKind(ctx)
	_, hasReporter := q.source.(values.Reporter)
	if c := progressOf(q.status.Conditions, report.Conditions); c != nil || !hasReporter || report.Conditions != nil {
		q.setProgress(c) // If the kind could not report, its previous condition stays.
	}
	for _, e := range report.Events {
		if e.Type == corev1.EventTypeWarning {
			q.warn(e.Reason, e.Note)
		} else {
			q.event(e.Type, e.Reason, e.Note, e.Note)
		}
	}
	before := q.known.status
	newest := q.status.Copy()
	q.known.status = &newest
	// The cache may show the resource as it was before the last write.
	reported := q.known.reported != "" && !isNewer(q.cr.GetResourceVersion(), q.known.reported)
	if !reported || !reflect.DeepEqual(*before, q.status) {
		q.known.reported = ""
		if q.known.reported, err = q.statusWriter.Write(ctx, q.cr, q.status); err != nil {
			return 0, errors.Join(kindErr, err)
		}
		q.known.reportedAt = q.clock.Now()
	}
	release := metrics.Release{State: releaseState(q.status.Conditions)}
	if q.status.DeployedRelease != nil {
		release.Revision = q.status.DeployedRelease.Revision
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
func (q *request) reportOfKind(ctx context.Context) (values.Report, error) {
	reporter, ok := q.source.(values.Reporter)
	if !ok {
		return values.Report{}, nil
	}
	if q.read.missing() != "" {
		return values.Report{RequeueAfter: waitingRetry}, nil // half of the objects would give a wrong status
	}
	now := sync.OnceValue(func() current {
		now, _ := q.observe(ctx) // it fails only when the cache has stopped
		return now
	})
	report, err := reporter.Report(ctx, q.cr, rendered{request: q, now: now})
	if err != nil {
		return report, fmt.Errorf("compute the status: %w", err)
	}
	q.status.Fields = report.Fields
	for _, t := range reporter.ConditionTypes() {
		at := slices.IndexFunc(report.Conditions, func(c metav1.Condition) bool { return c.Type == t })
		if at < 0 {
			meta.RemoveStatusCondition(&q.status.Conditions, t)
			continue
		}
		c := report.Conditions[at]
		q.status.Set(c.ObservedGeneration, t, c.Status, c.Reason, c.Message)
	}
	return report, nil
}

// rendered implements [values.Objects].
type rendered struct {
	*request
	now func() current
}

// Conditions implements [values.Objects].
func (r rendered) Conditions() []metav1.Condition { return r.status.Conditions }

// Warnings returns those of the [values.Store].
func (r rendered) Warnings() []string { return r.storeWarnings }

// Outdated implements [values.Objects].
func (r rendered) Outdated(kind schema.GroupKind, object metav1.Object) bool {
	return r.known.objects[apply.Ref{GroupKind: kind, Name: object.GetName()}].newer(object)
}

// UID implements [values.Objects].
func (r rendered) UID(kind schema.GroupKind, name string) types.UID {
	now, ref := r.now(), apply.Ref{GroupKind: kind, Name: name}
	if now.fingerprints[ref] == "" {
		return ""
	}
	if written := r.known.objects[ref]; written.uid != "" && (now.cached[ref] == nil || written.newer(now.cached[ref])) {
		return written.uid
	}
	return now.cached[ref].UID
}

// Listed implements [values.Objects].
func (r rendered) Listed(kind schema.GroupKind) (schema.GroupVersionKind, bool) {
	return r.read.listed(kind)
}

func (q *request) set(conditionType string, s metav1.ConditionStatus, reason, message string) {
	q.status.Set(q.cr.GetGeneration(), conditionType, s, reason, message)
}

// deployed reports that the objects match the custom resource. missing names kinds that the API server does not serve.
func (q *request) deployed(missing string) {
	message := ""
	if d := q.status.DeployedRelease; d != nil {
		message = fmt.Sprintf("release %s revision %d, chart %s", d.Name, d.Revision, d.Chart)
	}
	if missing == "" {
		q.set(status.Deployed, metav1.ConditionTrue, datapower.ReasonUpToDate, message)
	} else {
		q.set(status.Deployed, metav1.ConditionFalse, datapower.ReasonKindNotServed, missing)
		q.warn(datapower.ReasonKindNotServed, missing)
	}
	q.set(status.ReleaseFailed, metav1.ConditionFalse, datapower.ReasonUpToDate, "")
	q.set(status.Irreconcilable, metav1.ConditionFalse, datapower.ReasonUpToDate, "")
	q.status.ObservedGeneration = q.cr.GetGeneration()
	q.known.warned = q.warnings // a warning that went away is recorded again when it returns
}

// blocked reports that the custom resource cannot be rendered now, and keeps the deployed objects. It returns all other
// errors.
func (q *request) blocked(err error) error {
	var block *values.BlockedError
	if !errors.As(err, &block) {
		return err
	}
	q.known.failure = failure{} // the conditions no longer show it
	irreconcilable := metav1.ConditionTrue
	if block.Waits {
		irreconcilable, q.requeue = metav1.ConditionFalse, waitingRetry
	}
	q.set(status.Irreconcilable, irreconcilable, block.Reason, block.Message)
	q.set(status.Deployed, metav1.ConditionFalse, block.Reason, block.Message)
	q.status.ObservedGeneration = q.cr.GetGeneration()
	if !block.Waits {
		q.warn(block.Reason, block.Message)
	}
	return nil
}

// failed reports that the API server refuses the objects.
func (q *request) failed(verb string, cause error) {
	reason, message := errorReasons[verb], cause.Error()
	q.set(status.ReleaseFailed, metav1.ConditionTrue, reason, message)
	q.set(status.Irreconcilable, metav1.ConditionFalse, reason, "")
	q.set(status.Deployed, metav1.ConditionFalse, reason, "the spec is not deployed: see the condition ReleaseFailed")
	q.status.ObservedGeneration = q.cr.GetGeneration()
	q.warn(datapower.ReasonReleaseFailed, message)
	q.log.Info("release failed", "action", verb, "attempt", q.known.failure.attempts, "error", message)
}

// warn records a Warning event unless the same one was recorded since the resource was last deployed.
func (q *request) warn(reason, message string) {
	key := text.Cut(reason+": "+message, text.MaxNote)
	if len(q.known.warned) >= maxWarned {
		q.known.warned = maps.Clone(q.warnings)
	}
	if !q.known.warned[key] {
		q.event(corev1.EventTypeWarning, reason, message, message)
	}
	q.known.warned[key], q.warnings[key] = true, true
}

// maxWarned bounds how many warnings are remembered, because users can cause a new one with every change.
const maxWarned = 50

// event records an event. Kubernetes merges events with the same reason and action and keeps the note of the first, so
// action must contain whatever distinguishes two events.
func (q *request) event(eventType, reason, action, note string) {
	q.recorder.Eventf(q.cr, nil, eventType, reason, text.Cut(action, maxAction), "%s", text.Cut(note, text.MaxNote))
}

// maxAction is the events API's limit of an action, in bytes.
const maxAction = 128

// releaseState maps the conditions to one state. Problems win.
func releaseState(conditions []metav1.Condition) metrics.State {
	deployed := meta.FindStatusCondition(conditions, status.Deployed)
	switch {
	case meta.IsStatusConditionTrue(conditions, status.ReleaseFailed):
		return metrics.Failed
	case meta.IsStatusConditionTrue(conditions, status.Irreconcilable):
		return metrics.Irreconcilable
	case deployed != nil && deployed.Status == metav1.ConditionTrue:
		return metrics.Deployed
	case deployed != nil && deployed.Status == metav1.ConditionFalse && deployed.Reason == datapower.ReasonHibernated:
		return metrics.Uninstalled
	}
	return metrics.Pending
}
