// Package mustgather is the controller of DataPowerMustGather, and the only writer of its status. It makes one archive for each
// generation of the spec, one at a time, on the volume of the operator's pod, and uploads it if the spec asks for that.
//
// The status says that a collection begins before it does. So the next leader finishes what a former one began.
package mustgather

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
)

// ControllerName is the controller's name in metrics and logs.
const ControllerName = "datapowermustgather"

// Others wait while one archive is collected and uploaded. What is not collected in time is left out.
const (
	collectionTime = 6 * time.Minute
	uploadTime     = 3 * time.Minute
	reconcileTime  = 10 * time.Minute
	// statusTime is for the status after the others have passed.
	statusTime = 10 * time.Second
)

// errChanged means that the status would be about a spec that is no more.
var errChanged = errors.New("the spec changed during the reconcile")

// Reconciler is the controller. All exported fields are required.
type Reconciler struct {
	// Config has the chart values. If it is nil, the stored spec is the effective spec.
	Config *config.Service
	// Client reads from caches and writes. Live reads from the API server.
	Client   client.Client
	Live     client.Reader
	Logs     kubernetes.Interface
	Recorder events.EventRecorder
	// Inspector reaches gateways.
	Inspector *inspection.Inspector
	Store     *Store
	// Upload copies a file to a bucket and returns its address. The error is for the status.
	Upload func(ctx context.Context, to Bucket, name string, content io.Reader, size int64) (uri string, err error)
	Clock  clock.PassiveClock
	// Namespace and Pod are those of this process.
	Namespace, Pod string

	// rests says until when a namespace leaves the only worker to others.
	rests   map[string]time.Time
	results results
}

// SetupWithManager adds the controller to a manager. It runs on the leader only.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	newService := predicate.Funcs{
		UpdateFunc: func(event.UpdateEvent) bool { return false }, DeleteFunc: func(event.DeleteEvent) bool { return false },
	}
	err := ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName).
		For(&v1beta1.DataPowerMustGather{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&v1beta3.DataPowerService{}, handler.EnqueueRequestsFromMapFunc(r.waiting), builder.WithPredicates(newService)).
		WithOptions(controller.Options{
			MaxConcurrentReconciles: 1, ReconciliationTimeout: reconcileTime, RateLimiter: repeated.RateLimiter(),
		}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("add controller %s: %w", ControllerName, err)
	}
	return nil
}

// waiting returns the objects that wait for a service.
func (r *Reconciler) waiting(ctx context.Context, service client.Object) []reconcile.Request {
	list := &v1beta1.DataPowerMustGatherList{}
	if err := r.Client.List(ctx, list, client.InNamespace(service.GetNamespace())); err != nil {
		return nil
	}
	var requests []reconcile.Request
	for i := range list.Items {
		if m := &list.Items[i]; m.Spec.ServiceName == service.GetName() && !collected(m) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(m)})
		}
	}
	return requests
}

// Reconcile collects and uploads what is missing, and keeps the list of archives up to date.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	m := &v1beta1.DataPowerMustGather{}
	// The cache may lag behind the status that the last call wrote, and would lead to a second archive.
	if err := r.Live.Get(ctx, req.NamespacedName, m); err != nil || m.DeletionTimestamp != nil {
		r.results.forget(req.NamespacedName)
		return ctrl.Result{}, client.IgnoreNotFound(err) // each replica deletes the files
	}
	wait, err := r.attend(ctx, m)
	pause := next(m, r.Pod, r.Clock.Now())
	if wait > 0 && (pause == 0 || wait < pause) {
		pause = wait
	}
	w := progress.ErrorWriter{Client: r.Client, Live: r.Live, Now: r.Clock.Now()}
	return r.results.finish(ctx, w, m, &m.Status.Conditions, pause, err)
}

// attend returns how long the object has to wait for its namespace's turn, 0 if it had one or needs none.
func (r *Reconciler) attend(ctx context.Context, m *v1beta1.DataPowerMustGather) (time.Duration, error) {
	gone, err := r.gone(ctx, m)
	if err != nil {
		return 0, err
	}
	err = r.write(ctx, m, func(status *v1beta1.DataPowerMustGatherStatus) { retire(status, r.Clock.Now(), gone) })
	if err != nil {
		return 0, err
	}
	if err := r.Store.keep(m.UID, m.Status.Available); err != nil {
		return 0, err
	}
	if collected(m) && uploadDue(m) == nil {
		return 0, nil
	}
	begin := r.Clock.Now()
	if wait := r.rests[m.Namespace].Sub(begin); wait > 0 {
		return wait, nil
	}
	defer r.rest(m.Namespace, begin)
	if !collected(m) {
		if err := r.collect(ctx, m); err != nil {
			return 0, err
		}
	}
	if archive := uploadDue(m); archive != nil {
		return 0, r.upload(ctx, m, *archive)
	}
	return 0, nil
}

// rest makes a namespace wait as long as its last turn took, so that one with many objects uses at most half of the time. Turns of less
// than a second don't count.
func (r *Reconciler) rest(namespace string, begin time.Time) {
	now := r.Clock.Now()
	maps.DeleteFunc(r.rests, func(_ string, until time.Time) bool { return !until.After(now) })
	if took := now.Sub(begin).Truncate(time.Second); took > 0 {
		if r.rests == nil {
			r.rests = map[string]time.Time{}
		}
		r.rests[namespace] = now.Add(took)
	}
}

// gone returns a function that says why an archive is gone. Those of other replicas are there while their pod is.
func (r *Reconciler) gone(ctx context.Context, m *v1beta1.DataPowerMustGather) (func(v1beta1.AvailableArchive) string, error) {
	pods := map[string]bool{}
	for _, archive := range m.Status.Available {
		if archive.Pod == "" || archive.Pod == r.Pod || len(pods) > 0 {
			continue
		}
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("PodList"))
		err := r.Live.List(ctx, list, client.InNamespace(r.Namespace), client.MatchingLabels{datapower.NameLabel: datapower.OperatorName})
		if err != nil {
			return nil, fmt.Errorf("list the operator's pods: %w", err)
		}
		for i := range list.Items {
			pods[list.Items[i].Name] = true
		}
	}
	now := r.Clock.Now()
	return func(archive v1beta1.AvailableArchive) string {
		here := archive.Pod == "" || archive.Pod == r.Pod
		switch {
		case !archive.ExpiresAt.After(now):
			return datapower.ReasonArchiveExpired
		case here && !r.Store.has(m.UID, archive.FileName), !here && !pods[archive.Pod]:
			return datapower.ReasonArchiveLost
		}
		return ""
	}, nil
}

// condition sets Collected for the present generation.
func (r *Reconciler) condition(ctx context.Context, m *v1beta1.DataPowerMustGather, status metav1.ConditionStatus, reason, message string) error {
	return r.write(ctx, m, func(s *v1beta1.DataPowerMustGatherStatus) { set(s, m.Generation, status, reason, message) })
}

func set(s *v1beta1.DataPowerMustGatherStatus, generation int64, status metav1.ConditionStatus, reason, message string) {
	s.ObservedGeneration = generation
	meta.SetStatusCondition(&s.Conditions, metav1.Condition{
		Type: datapower.ConditionCollected, Status: status, Reason: reason,
		Message: text.OneLine(message, text.MaxNote), ObservedGeneration: generation,
	})
}

// write changes the status, if there is a difference. It fails with [errChanged] when the spec has changed since the object was read. After
// another change, such as an annotation, it tries again, because only this controller writes the status.
func (r *Reconciler) write(ctx context.Context, m *v1beta1.DataPowerMustGather, change func(*v1beta1.DataPowerMustGatherStatus)) error {
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		before := m.DeepCopy()
		change(&m.Status)
		setProgress(m, r.Clock.Now())
		if equality.Semantic.DeepEqual(before.Status, m.Status) {
			return nil
		}
		patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
		err := r.Client.Status().Patch(ctx, m, patch, client.FieldOwner(datapower.SidecarStatusFieldManager))
		if err == nil {
			log.FromContext(ctx).V(1).Info("Wrote the status")
		}
		if !apierrors.IsConflict(err) {
			return err
		}
		latest := &v1beta1.DataPowerMustGather{}
		if readErr := r.Live.Get(ctx, client.ObjectKeyFromObject(m), latest); readErr != nil {
			return readErr
		}
		if latest.UID != m.UID || latest.Generation != m.Generation {
			return errChanged
		}
		*m = *latest
		return err
	})
	if err != nil {
		return fmt.Errorf("write the status: %w", err)
	}
	return nil
}
