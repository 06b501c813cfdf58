// Package reconciler keeps the objects of custom resources as their charts render them. It works with any chart, and
// the package helm-operator/kind declares what a kind adds.
//
// Start to read at request.reconcile in this file. state.go names the states, each action has a file of its own, and
// write.go is the only path on which the reconciler applies a rendered object.
package reconciler

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/helm-operator/internal/memory"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/metrics"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/watch"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
)

// Reconciler reconciles the custom resources of one watch.
type Reconciler struct {
	client       client.Client // reads unstructured objects from the API server
	cache, live  client.Reader
	discovery    *discovery.Capabilities
	controller   *watch.Controller
	watch        *config.Watch
	kind         kind.Kind
	chart        *render.Chart
	overrides    *config.Overrides
	recorder     events.EventRecorder
	metrics      metrics.Kind
	statusWriter *status.Writer
	memory       memory.Map[known]
	// askedGroups are the API groups that the chart depends on, or nil for all groups.
	askedGroups []string
}

// request is one reconcile of one custom resource.
type request struct {
	*Reconciler
	cr *unstructured.Unstructured
	// run is the part of this reconcile that the kind adds.
	run      kind.Run
	known    *known
	options  options
	writer   *writer
	reporter *reporter
	// lastObjects returns the objects of the last cache read, with the writes since that read. It is nil before the
	// first read.
	lastObjects func() inventory.Current
	// finalizerErr is the failure to remove the finalizer of an earlier version. It stops nothing else.
	finalizerErr error
	// metadataErr is the failure of [kind.Run.UpdateMetadata]. It stops nothing else.
	metadataErr error
	// retainErr is the failure of [kind.Retainer.Retain]. It stops nothing else.
	retainErr error
}

// Reconcile makes the objects of one custom resource match its spec.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	q, requeue, err := r.newRequest(ctx, req.NamespacedName)
	if q != nil {
		if requeue, err = q.reconcile(ctx); err == nil {
			requeue = delay.Soonest(requeue, q.known.fights.untilNextEnd(time.Now()))
		}
	}
	if err != nil {
		requeue = 0 // The backoff of the queue decides.
	}
	// Without the default priority, a timer would inherit the low priority of a recheck.
	return reconcile.Result{RequeueAfter: requeue, Priority: new(0)}, err
}

// reconcile returns the time until the next reconcile, or 0 if none is due. A refusal is an outcome and not an error.
// An error is a failure that a retry may not repeat.
func (q *request) reconcile(ctx context.Context) (time.Duration, error) {
	releaseInputs := sync.OnceFunc(q.releaseInputs)
	defer releaseInputs()

	observed := q.observe(ctx)
	state := decide(observed)
	result := q.act(ctx, state, observed)
	q.retain(ctx, state)
	result = q.advance(ctx, state, result)
	result = q.pruneStored(ctx, state, result)
	releaseInputs()
	return q.report(ctx, result)
}

// act carries out the action of a state, falls back if the spec cannot be deployed, and sets the conditions.
func (q *request) act(ctx context.Context, s state, o observation) result {
	res, err := q.takeAction(ctx, s, o)
	if !errors.Is(err, errDeleted) && needsFallback(s, o, res, q.keepsFailing(err)) {
		var fallbackErr error
		res, fallbackErr = q.fallBack(ctx, o, res)
		err = errors.Join(err, fallbackErr)
	}
	res.failure = err
	q.reporter.setConditions(ctx, s, res, o.missingKinds)
	res.requeue = delay.Soonest(res.requeue, q.untilHibernation(o))
	return res
}

func (q *request) takeAction(ctx context.Context, s state, o observation) (result, error) {
	switch s {
	case stateUnknown:
		return result{outcome: unchanged}, o.failure
	case statePaused:
		q.known.failure = failure{} // The user may remove the cause of a refusal during the pause.
		return result{outcome: unchanged, requeue: q.options.untilResumed(time.Now())}, nil
	case stateHibernate:
		return q.hibernate(ctx)
	case stateWaiting:
		return resultOf(o.unprepared)
	case stateUnusable:
		return resultOf(o.unusable)
	case stateUpToDate:
		return q.confirm(ctx, o)
	case stateBackingOff:
		return result{outcome: unchanged, requeue: o.backoff}, nil
	default: // Install, Upgrade and Repair differ only in how they are reported.
		return q.deploy(ctx, s, o)
	}
}

// retain protects the data of a resource in the states in which [request.observe] may not have corrected the owners.
func (q *request) retain(ctx context.Context, s state) {
	if !s.hasUsableInputs() {
		q.retainErr = q.kind.Retain(ctx, q.cr)
	}
}

// newRequest reads the custom resource. It returns no request if there is nothing to do now.
func (r *Reconciler) newRequest(ctx context.Context, name types.NamespacedName) (*request, time.Duration, error) {
	cr := &unstructured.Unstructured{}
	cr.SetGroupVersionKind(r.watch.GroupVersionKind)
	if err := r.cache.Get(ctx, name, cr); apierrors.IsNotFound(err) {
		r.forget(name)
		return nil, 0, nil
	} else if err != nil {
		return nil, 0, fmt.Errorf("read resource: %w", err)
	}
	done, finalizerErr := r.removeFinalizers(ctx, cr)
	if !done && (finalizerErr == nil || apierrors.IsConflict(finalizerErr)) {
		return nil, time.Second, nil
	}
	if !r.watch.Selector.Matches(labels.Set(cr.GetLabels())) || !cr.GetDeletionTimestamp().IsZero() {
		r.forget(name) // Another operator reconciles the resource, or the garbage collector deletes its objects.
		return nil, 0, finalizerErr
	}
	k := r.memory.Get(cr)
	if k.inventory == nil { // Only a new process reads the status, because the cache may be older than the last write.
		k.status, k.inventory = r.statusWriter.Read(cr), inventory.New()
		k.references, k.warned = references.NewReader(r.cache, r.live), map[string]bool{}
	}
	if wait := k.waitForOwnStatus(cr, time.Now()); wait > 0 {
		return nil, wait, nil // The event of the status write usually comes much sooner.
	}
	options := readOptions(cr.GetAnnotations(), time.Now())
	return &request{
		Reconciler: r, cr: cr, known: k, options: options, reporter: newReporter(r.recorder, cr, k),
		run: r.kind.Begin(cr, k.references),
		writer: &writer{
			client: r.client, live: r.live, controller: r.controller, cr: cr, inventory: k.inventory,
			ignored: options.ignored,
		},
		finalizerErr: finalizerErr,
	}, 0, nil
}

func (r *Reconciler) forget(name types.NamespacedName) {
	r.memory.Forget(name)
	r.metrics.DeleteRelease(name)
	r.kind.Forget(name)
}
