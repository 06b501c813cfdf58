// Package reconciler keeps the objects of custom resources as their charts render them. It works with any chart.
//
// A reconcile computes the digest of everything that a chart depends on. While that digest and the state of the objects
// are those in the status, nothing is rendered and nothing is asked of the API server. Otherwise the objects are
// rendered, checked, applied and pruned, and the result is reported.
package reconciler

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/metrics"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

const (
	// periodJitter spreads the periodic reconciles of many resources.
	periodJitter = 0.1
	// conflictRetry is the wait after another writer changed an object between read and write.
	conflictRetry = 200 * time.Millisecond
	// busyRetry is the wait after [values.ErrBusy]. A random part of the same length is added.
	busyRetry = 500 * time.Millisecond
	// waitingRetry is the time until a resource that waits is reconciled again, unless an event comes sooner.
	waitingRetry = 10 * time.Second
	// statusTimeout bounds the status write. A shorter timeout would repeat writes to an API server that is overloaded.
	statusTimeout = time.Minute
	// statusGrace is how long the status write may continue after the reconcile was cancelled.
	statusGrace = 5 * time.Second
	// reportedErrors is how many reconciles in a row must fail before the status reports the error. A restart of the API
	// server says nothing about a custom resource.
	reportedErrors = 3
)

// Reconciler reconciles the custom resources of one watch.
type Reconciler struct {
	client    client.Client // reads unstructured objects from the API server
	live      client.Reader
	watch     config.Watch
	chart     *render.Chart
	overrides *config.Overrides
	source    values.Source
	store     values.Store
	stager    values.Stager
	discovery *discovery.Capabilities
	objects   *objects
	recorder  events.EventRecorder
	clock     clock.PassiveClock
	metrics   metrics.Kind
	memory    memory
	// kinds returns the kinds of rendered objects that are watched.
	kinds func() []schema.GroupVersionKind
	// read are the kinds that the source reads from the cache.
	read         *readKinds
	statusWriter *status.Writer
}

// request is one reconcile of one custom resource.
type request struct {
	*Reconciler
	log     logr.Logger
	cr      *unstructured.Unstructured
	known   *known
	options options
	status  status.Status
	// warnings are the warnings of this reconcile.
	warnings map[string]bool
	// storeWarnings are for the status.
	storeWarnings []string
	// refusedObjects are the objects that the API server refused in this reconcile.
	refusedObjects map[apply.Ref]bool
	// requeue is the time until the next reconcile; 0 means that none is due.
	requeue time.Duration
}

// Reconcile makes the objects of one custom resource match its spec.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	result, err := r.reconcile(ctx, req)
	result.Priority = new(int(changePriority)) // Otherwise a timer would inherit the low priority of a recheck.
	return result, err
}

func (r *Reconciler) reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	cr := &unstructured.Unstructured{}
	cr.SetGroupVersionKind(r.watch.GroupVersionKind)
	if err := r.objects.cache.Get(ctx, req.NamespacedName, cr); err != nil {
		if apierrors.IsNotFound(err) {
			r.forget(req)
			return reconcile.Result{}, nil
		}
		return reconcile.Result{}, fmt.Errorf("read resource: %w", err)
	}
	switch done, err := r.removeFinalizers(ctx, cr); {
	case err != nil && !apierrors.IsConflict(err):
		return reconcile.Result{}, err
	case !done:
		return reconcile.Result{RequeueAfter: time.Second}, nil
	}
	if !r.watch.Selector.Matches(labels.Set(cr.GetLabels())) || !cr.GetDeletionTimestamp().IsZero() {
		r.forget(req) // another operator reconciles it, or the garbage collector deletes its objects
		return reconcile.Result{}, nil
	}
	q := r.newRequest(ctx, cr)
	if wait := q.known.waitForOwnStatus(cr, r.clock.Now()); wait > 0 {
		return reconcile.Result{RequeueAfter: wait}, nil // The event of the status write usually comes much sooner.
	}
	err := q.run(ctx)
	if errors.Is(err, values.ErrBusy) && q.known.inputs == "" {
		// This process does not know the warnings about the inputs yet, and a report would remove them from the status.
		return q.result(err)
	}
	result, err := q.result(err)
	requeueAfter, reportErr := q.report(ctx)
	if requeueAfter > 0 && (result.RequeueAfter == 0 || requeueAfter < result.RequeueAfter) {
		result.RequeueAfter = requeueAfter
	}
	return result, errors.Join(err, reportErr)
}

func (r *Reconciler) forget(req reconcile.Request) {
	r.memory.forget(req.NamespacedName)
	r.store.Forget(req.NamespacedName)
	r.stager.Forget(req.NamespacedName)
	r.metrics.DeleteRelease(req.NamespacedName)
}

// newRequest starts from the status of the last reconcile. Only a new process reads it from the resource, because the
// cache may be older than the last write. The next write reverts changes that another writer made since.
func (r *Reconciler) newRequest(ctx context.Context, cr *unstructured.Unstructured) *request {
	k := r.memory.get(client.ObjectKeyFromObject(cr), cr.GetUID())
	if k.status == nil {
		found := r.statusWriter.Read(cr)
		k.status, k.references = &found, references.NewReader(r.objects.cache, r.live)
	}
	return &request{
		Reconciler: r, log: log.FromContext(ctx), cr: cr, known: k, status: k.status.Copy(),
		options: readOptions(cr.GetAnnotations(), r.clock.Now()), warnings: map[string]bool{},
		refusedObjects: map[apply.Ref]bool{},
	}
}

// run follows the annotations, and deploys the chart unless they pause or hibernate the resource.
func (q *request) run(ctx context.Context) error {
	defer func() {
		q.known.references.Release()
		q.storeWarnings = q.store.Finish(q.cr)
	}()
	q.set(status.Initialized, metav1.ConditionTrue, datapower.ReasonAccepted, "")
	for _, problem := range q.options.invalid {
		q.warn(datapower.ReasonInvalidAnnotation, problem)
	}
	if err := q.annotate(ctx); err != nil {
		return err
	}
	if refs, err := q.source.References(q.cr); err == nil { // otherwise Generated returns the error
		q.known.references.Keep(refs)
	}
	act := q.convergeAndAdvance
	switch {
	case q.options.paused:
		if !q.options.until.IsZero() {
			q.requeue = max(q.options.until.Sub(q.clock.Now()), time.Second)
		}
		return nil
	case q.options.hibernate:
		act = q.hibernate
	}
	if err := q.stager.Load(ctx, q.staging(ctx)); err != nil {
		return err
	}
	if err := act(ctx); err != nil {
		return err
	}
	return q.pruneStored(ctx)
}

// annotate writes the expiration of a pause, and removes it when the pause has ended.
func (q *request) annotate(ctx context.Context) error {
	if len(q.options.set)+len(q.options.remove) == 0 {
		return nil
	}
	patch := client.MergeFromWithOptions(q.cr.DeepCopy(), client.MergeFromWithOptimisticLock{})
	annotations := q.cr.GetAnnotations()
	maps.Copy(annotations, q.options.set)
	for _, key := range q.options.remove {
		delete(annotations, key)
	}
	q.cr.SetAnnotations(annotations)
	if err := q.client.Patch(ctx, q.cr, patch); err != nil {
		return fmt.Errorf("write the expiration of the pause: %w", err)
	}
	return nil
}

// result decides when the next reconcile is due.
func (q *request) result(err error) (reconcile.Result, error) {
	if err == nil {
		q.known.errors = 0
	}
	switch {
	case apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause):
		return reconcile.Result{}, nil // the deletion of the resource comes as an event
	case errors.Is(err, values.ErrBusy):
		return reconcile.Result{RequeueAfter: wait.Jitter(busyRetry, 1)}, nil
	case apierrors.IsConflict(err):
		q.log.V(1).Info("reconciling again", "conflict", err.Error())
		return reconcile.Result{RequeueAfter: conflictRetry}, nil
	case errors.Is(err, context.Canceled):
		return reconcile.Result{}, err // the operator stops
	case err != nil:
		if q.known.errors++; q.known.errors >= reportedErrors {
			q.set(status.Irreconcilable, metav1.ConditionTrue, datapower.ReasonClusterError, err.Error())
		}
		return reconcile.Result{}, err
	}
	period := q.watch.ReconcilePeriod
	if q.options.period > 0 {
		period = q.options.period
	}
	if q.requeue == 0 && period > 0 {
		q.requeue = wait.Jitter(period, periodJitter)
	}
	return reconcile.Result{RequeueAfter: q.requeue}, nil
}
