// Package monitor is the controller of DataPowerMonitor and the only writer of its status. The controller follows the
// pods of one service, repairs their peerings, and carries out the service's rollouts.
//
// Start to read at request.reconcile in reconcile.go. The tables in decide.go list all actions in their order.
//
// Nothing depends on having seen an event. Each monitored service is also inspected after a start, after a change of
// the monitor, and at regular intervals. A reset is recorded on the gateway's pod first, so that another process can
// finish the reset.
package monitor

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/quiesce"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

// ControllerName is the controller's name in metrics and logs.
const ControllerName = "datapowermonitor"

// Reconciler is the controller. All fields except Config are required.
type Reconciler struct {
	// Client reads from caches and writes.
	Client client.Client
	// Inspector inspects gateways, Rollout replaces them.
	Inspector *inspection.Inspector
	Rollout   *rollout.Roller
	// LegacySettings returns the monitor's settings in a v1beta1 service, and whether there are any.
	LegacySettings func(service metav1.Object) (v1beta2.DataPowerMonitorSpec, bool, error)
	Recorder       events.EventRecorder
	// Log gets the lines about pod events.
	Log     logr.Logger
	Metrics *Metrics
	Clock   clock.PassiveClock
	Policy  Policy
	// Config has the chart values. If it is nil, the stored spec is the effective spec.
	Config *config.Service

	memories memories
	quiescer quiesce.Controller
}

// Policy has the settings that no custom resource has.
type Policy struct {
	// Interval is the pause between two inspections of a service to which nothing happens.
	Interval time.Duration
	// Retry is the pause after an inspection that found something. It doubles each time, up to Interval.
	Retry time.Duration
	// Workers is the number of services that are inspected at the same time.
	Workers int
}

// DefaultPolicy is the policy of the product.
var DefaultPolicy = Policy{Interval: 10 * time.Minute, Retry: 30 * time.Second, Workers: 48}

// reconcileTime limits a reconcile, so that gateways that never answer cannot keep the workers from other services.
const reconcileTime = 2 * time.Minute

// SetupWithManager adds the controllers to a manager. They run on the leader only.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	settings := predicate.Or(predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{})
	revisions := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		was, before := e.ObjectOld.(*appsv1.StatefulSet)
		is, after := e.ObjectNew.(*appsv1.StatefulSet)
		return !before || !after || was.Generation != is.Generation || was.Status.UpdateRevision != is.Status.UpdateRevision ||
			was.Status.ObservedGeneration != is.Status.ObservedGeneration ||
			was.Status.CurrentRevision != is.Status.CurrentRevision ||
			!maps.Equal(was.Annotations, is.Annotations) // The cache keeps only the rollout plan.
	}}
	verdicts := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		was, before := e.ObjectOld.(*v1beta1.DataPowerRollout)
		is, after := e.ObjectNew.(*v1beta1.DataPowerRollout)
		return !before || !after || rollout.Actionable(was, is) || rollout.RequestsProgressed(was, is)
	}}
	counts := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return rollout.ErrorsCounted(e.ObjectOld, e.ObjectNew)
	}}
	ofService := handler.EnqueueRequestForOwner(mgr.GetScheme(), mgr.GetRESTMapper(), &v1beta3.DataPowerService{})
	options := controller.Options{MaxConcurrentReconciles: r.Policy.Workers, ReconciliationTimeout: reconcileTime}
	options.RateLimiter = repeated.RateLimiter()
	err := ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName).
		For(&v1beta2.DataPowerMonitor{}, builder.WithPredicates(settings)).
		Watches(&v1beta3.DataPowerService{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(settings)).
		Watches(&appsv1.StatefulSet{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(revisions)).
		Watches(&v1beta1.DataPowerRollout{}, ofService, builder.WithPredicates(predicate.Or(verdicts, counts))).
		Watches(&corev1.Pod{}, r.podEvents()).
		WithOptions(options).
		Complete(r)
	if err != nil {
		return fmt.Errorf("add controller %s: %w", ControllerName, err)
	}
	if err := r.Rollout.SetUpRequests(mgr, revisions, verdicts); err != nil {
		return err
	}
	r.quiescer = quiesce.Controller{
		Client: r.Client, Inspector: r.Inspector, Config: r.Config, Log: r.Log, Clock: r.Clock,
	}
	return r.quiescer.SetupWithManager(mgr, r.Policy.Workers, reconcileTime)
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// podEvents logs the events of gateway pods and enqueues their monitors. Pods that exist at the start are no event.
func (r *Reconciler) podEvents() handler.EventHandler {
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q queue) {
			if !e.IsInInitialList {
				r.onPodEvent(ctx, nil, e.Object, false, q)
			}
		},
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q queue) {
			r.onPodEvent(ctx, e.ObjectOld, e.ObjectNew, false, q)
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q queue) {
			r.onPodEvent(ctx, nil, e.Object, true, q)
		},
	}
}

func (r *Reconciler) onPodEvent(ctx context.Context, old, latest client.Object, gone bool, q queue) {
	was, _ := old.(*corev1.Pod)
	is, isPod := latest.(*corev1.Pod)
	if !isPod {
		return
	}
	changes, message := eventOf(was, is, gone)
	set := metav1.GetControllerOf(is)
	if set == nil || set.Kind != "StatefulSet" {
		return
	}
	key := types.NamespacedName{Namespace: is.Namespace, Name: set.Name}
	if len(changes) == 0 {
		if rollout.Readable(was, is) {
			q.Add(reconcile.Request{NamespacedName: key})
		}
		return
	}
	monitor := &v1beta2.DataPowerMonitor{}
	if r.Client.Get(ctx, key, monitor) != nil {
		return // no monitor, so no DataPowerService either
	}
	log := r.logOf(monitor, is).WithValues("Pod.IP", is.Status.PodIP)
	log.Info(msgObserved, "Reason", join(changes), "Message", message)
	for _, problem := range newProblems(was, is) {
		log.Info(problem.Text, "Reason", problem.Reason, "Message", problem.Message)
		if !problem.Usual {
			note := fmt.Sprintf("pod %s: %s", is.Name, problem)
			r.recordEvent(monitor, is, corev1.EventTypeWarning, problem.eventReason(), "WatchPods", note)
		}
	}
	for _, change := range changes {
		r.Metrics.podEvents.WithLabelValues(string(change)).Inc()
	}
	r.memories.of(key, r.Clock).events.notify(r.Clock.Now())
	var pause time.Duration
	if was == nil { // More events follow a deletion or a creation at once, and one reconcile handles them all.
		pause = urgentPause
	}
	q.AddAfter(reconcile.Request{NamespacedName: key}, pause)
}

func join(changes []Change) string {
	words := make([]string, 0, len(changes))
	for _, change := range changes {
		words = append(words, string(change))
	}
	return strings.Join(words, ",")
}

// recordEvent records an event about a monitor. related may be nil.
func (r *Reconciler) recordEvent(monitor, related runtime.Object, kind, reason, action, note string) {
	r.Recorder.Eventf(monitor, related, kind, reason, action, "%s", text.OneLine(note, text.MaxNote))
}

// logOf returns the logger for lines about a pod.
func (r *Reconciler) logOf(monitor, pod metav1.Object) logr.Logger {
	return r.Log.WithValues("Monitor.Name", monitor.GetName(), "Pod.Name", pod.GetName(),
		"Pod.Namespace", pod.GetNamespace(), "Pod.UID", pod.GetUID())
}
