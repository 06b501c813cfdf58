package mustgather

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
)

// ManagerControllerName is the name in metrics and logs of the controller of DataPowerMustGatherManager.
const ManagerControllerName = "datapowermustgathermanager"

// Watcher is the controller of DataPowerMustGatherManager, and the only writer of its status. It makes a DataPowerMustGather when
// something happens to a service. All exported fields are required.
type Watcher struct {
	// Client reads from caches and writes. Live reads from the API server.
	Client client.Client
	Live   client.Reader
	Clock  clock.PassiveClock

	results results
}

// SetupWithManager adds the controller to a manager. It runs on the leader only.
func (w *Watcher) SetupWithManager(mgr ctrl.Manager) error {
	ofService := handler.EnqueueRequestsFromMapFunc(w.watching)
	existence := predicate.Funcs{UpdateFunc: func(event.UpdateEvent) bool { return false }}
	err := ctrl.NewControllerManagedBy(mgr).
		Named(ManagerControllerName).
		For(&v1beta1.DataPowerMustGatherManager{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Owns(&v1beta1.DataPowerMustGather{}).
		Watches(&corev1.Pod{}, ofService).
		Watches(&v1beta1.DataPowerRollout{}, ofService).
		Watches(&v1beta2.DataPowerMonitor{}, ofService).
		Watches(&v1beta3.DataPowerService{}, ofService, builder.WithPredicates(existence)).
		WithOptions(controller.Options{RateLimiter: repeated.RateLimiter()}).
		Complete(w)
	if err != nil {
		return fmt.Errorf("add controller %s: %w", ManagerControllerName, err)
	}
	return nil
}

// watching returns the managers for the service of an object.
func (w *Watcher) watching(ctx context.Context, object client.Object) []reconcile.Request {
	service := object.GetLabels()[datapower.ServiceLabel]
	switch object.(type) {
	case *v1beta2.DataPowerMonitor, *v1beta3.DataPowerService:
		service = object.GetName()
	}
	list := &v1beta1.DataPowerMustGatherManagerList{}
	if err := w.Client.List(ctx, list, client.InNamespace(object.GetNamespace()), client.UnsafeDisableDeepCopy); err != nil {
		return nil
	}
	var requests []reconcile.Request
	for i := range list.Items {
		if list.Items[i].Spec.ServiceName == service {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])})
		}
	}
	return requests
}

// Reconcile makes one DataPowerMustGather for all events that have none yet.
func (w *Watcher) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	m := &v1beta1.DataPowerMustGatherManager{}
	if err := w.Client.Get(ctx, req.NamespacedName, m); err != nil || m.DeletionTimestamp != nil {
		w.results.forget(req.NamespacedName)
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	wait, err := w.attend(ctx, m)
	writer := progress.ErrorWriter{Client: w.Client, Live: w.Live, Now: w.Clock.Now()}
	return w.results.finish(ctx, writer, m, &m.Status.Conditions, wait, err)
}

// attend does the work of a reconcile. It returns when to be called again, or 0 for never.
func (w *Watcher) attend(ctx context.Context, m *v1beta1.DataPowerMustGatherManager) (time.Duration, error) {
	if err := w.report(ctx, m); err != nil {
		return 0, client.IgnoreNotFound(err)
	}
	observed, wait, err := w.observe(ctx, m)
	wait = delay.Soonest(progress.UntilStalled(m, m.Status.Conditions, w.Clock.Now()), wait)
	if err != nil || len(pending(m, observed)) == 0 {
		return wait, err
	}
	// The cache may lag behind the status that the last call wrote.
	if err := w.Live.Get(ctx, client.ObjectKeyFromObject(m), m); err != nil {
		return 0, client.IgnoreNotFound(err)
	}
	events := pending(m, observed)
	if len(events) == 0 {
		return wait, nil
	}
	pause, err := w.create(ctx, m, events, observed)
	return delay.Soonest(wait, pause), err
}

// report writes status.observedGeneration and the conditions, if they have changed. A manager is up to date while its
// service exists.
func (w *Watcher) report(ctx context.Context, m *v1beta1.DataPowerMustGatherManager) error {
	var state progress.State
	key, now := client.ObjectKey{Namespace: m.Namespace, Name: m.Spec.ServiceName}, w.Clock.Now()
	switch err := w.Client.Get(ctx, key, &v1beta3.DataPowerService{}); {
	case apierrors.IsNotFound(err):
		state = progress.WithoutService(m, serviceNotFound(key.Name), now)
	case err != nil:
		return fmt.Errorf("read the service: %w", err)
	}
	before := m.DeepCopy()
	state.Apply(&m.Status.Conditions, m.Generation, now)
	// Our CRD defaults the field to -1. It is 0 under a CRD that drops it, where every write of it would be in vain.
	if m.Status.ObservedGeneration != 0 || len(m.Status.Conditions) > 0 {
		m.Status.ObservedGeneration = m.Generation
	}
	return w.write(ctx, before, m)
}

// write stores the status of a manager if the status has changed.
func (w *Watcher) write(ctx context.Context, before, m *v1beta1.DataPowerMustGatherManager) error {
	if equality.Semantic.DeepEqual(before.Status, m.Status) {
		return nil
	}
	patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
	err := w.Client.Status().Patch(ctx, m, patch, client.FieldOwner(datapower.SidecarStatusFieldManager))
	if err != nil {
		return fmt.Errorf("write the status: %w", err)
	}
	return nil
}

// observe returns what happened to the service, and when to look again.
func (w *Watcher) observe(ctx context.Context, m *v1beta1.DataPowerMustGatherManager) ([]incident, time.Duration, error) {
	here, ofService := client.InNamespace(m.Namespace), client.MatchingLabels{datapower.ServiceLabel: m.Spec.ServiceName}
	pods, rollouts, monitor := &corev1.PodList{}, &v1beta1.DataPowerRolloutList{}, &v1beta2.DataPowerMonitor{}
	if err := w.Client.List(ctx, pods, here, ofService); err != nil {
		return nil, 0, fmt.Errorf("list the pods of the service: %w", err)
	}
	if err := w.Client.List(ctx, rollouts, here, ofService); err != nil {
		return nil, 0, fmt.Errorf("list the rollouts of the service: %w", err)
	}
	err := w.Client.Get(ctx, client.ObjectKey{Namespace: m.Namespace, Name: m.Spec.ServiceName}, monitor)
	if client.IgnoreNotFound(err) != nil {
		return nil, 0, fmt.Errorf("read the monitor of the service: %w", err)
	}
	peering, peeringWait := peeringIncident(monitor, w.Clock.Now())
	ofPods, bootWait := podIncidents(pods.Items, m.CreationTimestamp.Time, w.Clock.Now())
	return slices.Concat(ofPods, rolloutIncidents(rollouts.Items), peering), delay.Soonest(peeringWait, bootWait), nil
}

// maxBase leaves room for a hash in a name.
const maxBase = 240

// create makes a DataPowerMustGather, or returns how long to wait.
func (w *Watcher) create(ctx context.Context, m *v1beta1.DataPowerMustGatherManager, events, observed []incident) (time.Duration, error) {
	all := &v1beta1.DataPowerMustGatherList{}
	if err := w.Client.List(ctx, all, client.InNamespace(m.Namespace)); err != nil {
		return 0, fmt.Errorf("list DataPowerMustGathers: %w", err)
	}
	var own []v1beta1.DataPowerMustGather
	for i := range all.Items {
		if metav1.IsControlledBy(&all.Items[i], m) {
			own = append(own, all.Items[i])
		}
	}
	wait, remove, never := room(own, w.Clock.Now())
	if wait > 0 || never {
		return wait, nil
	}
	if remove != nil {
		if err := w.Client.Delete(ctx, remove); client.IgnoreNotFound(err) != nil {
			return 0, fmt.Errorf("delete DataPowerMustGather %s, whose archives are gone: %w", remove.Name, err)
		}
	}
	texts := make([]string, 0, len(events))
	for _, incident := range events {
		texts = append(texts, incident.text)
	}
	made := &v1beta1.DataPowerMustGather{
		ObjectMeta: metav1.ObjectMeta{Namespace: m.Namespace, Name: m.Name[:min(len(m.Name), maxBase)] + "-" + events[0].hash},
		Spec: v1beta1.DataPowerMustGatherSpec{
			ServiceName: m.Spec.ServiceName, Context: text.OneLine(strings.Join(texts, "; "), text.MaxNote), ArchivePolicy: m.Spec.ArchivePolicy,
		},
	}
	err := controllerutil.SetControllerReference(m, made, w.Client.Scheme(), controllerutil.WithBlockOwnerDeletion(false))
	if err != nil {
		return 0, fmt.Errorf("set the owner: %w", err)
	}
	// One that exists was made by a leader that ended before it could write the status.
	if err := w.Client.Create(ctx, made); err != nil && !apierrors.IsAlreadyExists(err) {
		return 0, fmt.Errorf("create DataPowerMustGather %s: %w", made.Name, err)
	}
	log.FromContext(ctx).Info("Created a DataPowerMustGather for an event of the service",
		"DataPowerMustGather", made.Name, "Context", made.Spec.Context)
	before := m.DeepCopy()
	remember(&m.Status, made.Name, events, observed, own)
	return 0, w.write(ctx, before, m)
}
