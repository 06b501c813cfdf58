// Package gatewaymetrics reads the status of gateways at an interval, and serves it as Prometheus metrics.
//
// The work item is one pod. A reconcile reads its gateway, and asks to be called again at the gateway's next turn. So a gateway
// that does not answer delays no other, and nothing is read of services whose DataPowerMonitor does not ask for metrics.
package gatewaymetrics

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"sync"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/objectstatus"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// ControllerName is the controller's name in metrics and logs.
const ControllerName = "gatewaymetrics"

const (
	// workers is the number of gateways that are read at the same time.
	workers = 40
	// workersOfNamespace leaves some workers to other tenants while the gateways of one namespace hang.
	workersOfNamespace = 32
	// firstTime limits the login and the first request of a read, so that a gateway that hangs soon frees its worker.
	firstTime = 10 * time.Second
	// maxReadTime limits the read of the status if the interval is longer. The certificates have their own limit.
	maxReadTime     = time.Minute
	certificateTime = 30 * time.Second
	// certificateInterval is the time between two reads of all certificates.
	certificateInterval = time.Hour
	// reconcileTime limits all of it, with the requests to the API server.
	reconcileTime = 2 * time.Minute
	// keptIntervals is how many intervals the metrics of a gateway outlive its last answer.
	keptIntervals = 3
)

// Reconciler is the controller. Make it with [NewReconciler].
type Reconciler struct {
	// Config has the chart values. If it is nil, the stored spec is the effective spec.
	Config *config.Service
	// Pods, unless nil, writes the pod condition that names the objects which are down.
	Pods client.StatusClient

	cached    client.Reader
	inspector *inspection.Inspector
	collector *Collector
	clock     clock.PassiveClock
	log       logr.Logger

	// gateways has the *memory of each by the name of its pod.
	gateways sync.Map
	reads    reads

	accessing sync.Mutex
	accesses  map[types.NamespacedName]access
}

// memory is what the reads of one gateway have to know of each other. Only the reconcile of its pod uses it.
type memory struct {
	// settings identifies the run of the container and the specs that the rest belongs to.
	settings string
	// client is nil until the gateway's certificate and the credentials are known.
	client *gateway.Client
	next   time.Time
	// certificates is when they are read again.
	certificates time.Time
	failures     int
	// down describes the objects that were down at the last read.
	down string
	// isPartial is true if the last read may have missed objects that are down.
	isPartial bool
	// statusFrom and certificatesFrom are the domains with which the next reads begin.
	statusFrom, certificatesFrom string
}

// access is how the gateways of a service are reached, as its Secrets said at a time.
type access struct {
	settings string
	until    time.Time
	to       inspection.Access
	problem  peering.Problem
}

// NewReconciler returns a controller that reads cached and the gateways, and hands what they say to the collector.
func NewReconciler(
	cached client.Reader, inspector *inspection.Inspector, collector *Collector, c clock.PassiveClock, log logr.Logger,
) *Reconciler {
	return &Reconciler{
		cached: cached, inspector: inspector, collector: collector, clock: c, log: log,
		accesses: map[types.NamespacedName]access{},
	}
}

// SetupWithManager adds the controller to a manager. It runs on the leader only.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	restarts := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		was, before := e.ObjectOld.(*corev1.Pod)
		is, after := e.ObjectNew.(*corev1.Pod)
		return !before || !after || runOf(was) != runOf(is)
	}}
	err := ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName).
		For(&corev1.Pod{}, builder.WithPredicates(restarts)).
		Watches(&v1beta2.DataPowerMonitor{}, handler.EnqueueRequestsFromMapFunc(r.podsOf), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		WithOptions(controller.Options{MaxConcurrentReconciles: workers, ReconciliationTimeout: reconcileTime}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("add controller %s: %w", ControllerName, err)
	}
	return nil
}

// runOf identifies a run of a gateway that can be read. It is empty while the pod has none.
func runOf(pod *corev1.Pod) string {
	if pod.Status.Phase != corev1.PodRunning || pod.Status.PodIP == "" || pod.DeletionTimestamp != nil {
		return ""
	}
	ready, _ := gatewaypod.Ready(pod)
	return fmt.Sprint(gatewaypod.Run(pod), pod.Status.PodIP, ready)
}

// podsOf returns the pods of a monitor's service.
func (r *Reconciler) podsOf(ctx context.Context, monitor client.Object) []reconcile.Request {
	pods, err := gatewaypod.List(ctx, r.cached, monitor.GetNamespace(), monitor.GetName())
	if err != nil {
		r.log.Error(err, "Failed to list the pods of a monitor", "Monitor.Name", monitor.GetName())
	}
	requests := make([]reconcile.Request, 0, len(pods))
	for _, pod := range pods {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(pod)})
	}
	return requests
}

// subject is a gateway whose metrics are wanted.
type subject struct {
	pod      *corev1.Pod
	service  *v1beta3.DataPowerService
	monitor  *v1beta2.DataPowerMonitor
	interval time.Duration
}

// Reconcile reads a gateway when its turn has come.
func (r *Reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	pod := &corev1.Pod{}
	if err := r.cached.Get(ctx, request.NamespacedName, pod); client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, fmt.Errorf("read the pod: %w", err)
	}
	s, err := r.subject(ctx, pod)
	if err != nil {
		return reconcile.Result{}, err
	}
	if s == nil {
		r.gateways.Delete(request.NamespacedName)
		r.collector.forget(request.NamespacedName)
		return reconcile.Result{}, r.markObjects(ctx, pod, "") // No later read would end the warning.
	}
	known, _ := r.gateways.LoadOrStore(request.NamespacedName, &memory{})
	m, now := known.(*memory), r.clock.Now() // the map has nothing else
	if settings := fmt.Sprint(runOf(s.pod), s.service.UID, s.service.Generation, s.monitor.UID, s.monitor.Generation); m.settings != settings {
		*m = memory{settings: settings, next: now.Add(untilTurn(now, s.pod.UID, s.interval))}
	}
	if wait := m.next.Sub(now); wait > 0 {
		return reconcile.Result{RequeueAfter: wait}, nil
	}
	if !r.reads.begin(pod.Namespace) {
		return reconcile.Result{RequeueAfter: time.Second}, nil
	}
	defer r.reads.end(pod.Namespace)
	err = r.read(ctx, s, m)
	switch {
	case apierrors.IsConflict(err): // the monitor has annotated the pod, too, and the cache will have that soon
		return reconcile.Result{RequeueAfter: time.Second}, nil
	case errors.Is(err, inspection.ErrNotRecorded):
		return reconcile.Result{}, err
	case ctx.Err() != nil:
		return reconcile.Result{}, ctx.Err()
	}
	r.reschedule(s, m, err)
	// A partial read can raise the warning about objects, but only a complete read changes or clears it.
	isWarned := gatewaypod.Condition(pod, datapower.PodConditionObjectsHealthy).Status == corev1.ConditionFalse
	keepsWarning := isWarned && m.isPartial
	if err == nil && !keepsWarning {
		if err := r.markObjects(ctx, pod, m.down); err != nil && !apierrors.IsConflict(err) { // The next read retries.
			return reconcile.Result{}, err
		}
	}
	return reconcile.Result{RequeueAfter: m.next.Sub(r.clock.Now())}, nil
}

// markObjects puts the objects that are down into a pod condition, which the service shows as a warning. A gateway that
// is not ready may still be starting its objects.
func (r *Reconciler) markObjects(ctx context.Context, pod *corev1.Pod, down string) error {
	condition := corev1.PodCondition{Type: datapower.PodConditionObjectsHealthy, Message: down}
	switch isReady, _ := gatewaypod.Ready(pod); {
	case r.Pods == nil || runOf(pod) == "":
		return nil
	case down != "" && isReady:
		condition.Status, condition.Reason = corev1.ConditionFalse, datapower.ReasonObjectsDown
	case down == "" && gatewaypod.Condition(pod, condition.Type).Status == corev1.ConditionFalse:
		condition.Status, condition.Reason = corev1.ConditionTrue, datapower.ReasonObjectsUp
	default:
		return nil
	}
	return client.IgnoreNotFound(owned.SetCondition(ctx, r.Pods, pod, condition, r.clock.Now()))
}

// subject returns nil if the pod runs no gateway, or its monitor does not ask for metrics.
func (r *Reconciler) subject(ctx context.Context, pod *corev1.Pod) (*subject, error) {
	monitor := &v1beta2.DataPowerMonitor{}
	owner := types.NamespacedName{Namespace: pod.Namespace, Name: pod.Labels[datapower.ServiceLabel]}
	if runOf(pod) == "" {
		return nil, nil
	}
	err := r.cached.Get(ctx, owner, monitor)
	settings := ptr.Deref(monitor.Spec.Metrics, v1beta2.GatewayMetrics{})
	if err != nil || !ptr.Deref(settings.Enabled, v1beta2.DefaultMetricsEnabled) {
		return nil, client.IgnoreNotFound(err)
	}
	found, err := owned.Read(ctx, r.cached, r.Config, owner)
	if err != nil || !found.HasGateway(pod) {
		return nil, client.IgnoreNotFound(err)
	}
	interval := time.Duration(ptr.Deref(settings.IntervalSeconds, v1beta2.DefaultMetricsIntervalSeconds)) * time.Second
	return &subject{pod: pod, service: found.Service, monitor: monitor, interval: interval}, nil
}

// read asks the gateway, and hands its answers to the collector.
func (r *Reconciler) read(ctx context.Context, s *subject, m *memory) error {
	if err := r.connect(ctx, s, m); err != nil {
		return err
	}
	defer m.client.Close()
	limited, cancel := context.WithTimeout(ctx, min(s.interval, maxReadTime))
	defer cancel()
	asked := reader{client: m.client, self: s.pod.Status.PodIP, first: m.statusFrom}
	asked.ignore = ptr.Deref(s.service.Spec.RolloutGate, v1beta3.RolloutGate{}).Ignore
	status, err := asked.read(limited)
	if err != nil {
		return err
	}
	now, pod := r.clock.Now(), client.ObjectKeyFromObject(s.pod)
	if status.cut != nil && !m.isPartial {
		r.log.Info("Read only a part of the metrics of a gateway",
			"Pod.Name", pod.Name, "Pod.Namespace", pod.Namespace, "Message", status.cut.Error())
	}
	m.isPartial = status.isPartial()
	m.statusFrom = status.resumeAt()
	m.down = objectstatus.Describe(status.down)
	status.down = nil
	r.collector.update(pod, func(served *state) {
		status.keepObjectsDown(served.status)
		served.service, served.up = s.service.Name, true
		served.status, served.read, served.expiry = status, now, now.Add(keptIntervals*s.interval)
	})
	if !now.Before(m.certificates) {
		r.refreshCertificates(ctx, s, m, status.domains)
	}
	return nil
}

// refreshCertificates reads the certificates of a gateway, and plans their next read.
func (r *Reconciler) refreshCertificates(ctx context.Context, s *subject, m *memory, domains []string) {
	ctx, cancel := context.WithTimeout(ctx, certificateTime)
	defer cancel()
	pod := client.ObjectKeyFromObject(s.pod)
	started := r.clock.Now()
	found := reader{client: m.client, first: m.certificatesFrom}.certificates(ctx, domains)
	m.certificatesFrom = found.resumeAt()
	m.certificates = started.Add(certificateInterval)
	if found.cut != nil {
		r.log.V(1).Info("Read only a part of the certificates of a gateway",
			"Pod.Name", pod.Name, "Pod.Namespace", pod.Namespace, "Message", found.cut.Error())
		m.certificates = started.Add(maxPause)
	}
	r.collector.update(pod, func(served *state) {
		found.keepCertificates(served.certificates)
		served.certificates = found
		// This read has delayed the next one, so the status must last longer.
		served.expiry = r.clock.Now().Add(keptIntervals * s.interval)
	})
}

var errAccess = errors.New("the gateways of the service cannot be reached")

// connect makes the client of a gateway, once for each run of its container.
func (r *Reconciler) connect(ctx context.Context, s *subject, m *memory) error {
	if m.client != nil {
		return nil
	}
	known := r.access(ctx, s)
	if known.problem.Reason != "" {
		return fmt.Errorf("%w: %s", errAccess, known.problem.Message)
	}
	ctx, cancel := context.WithTimeout(ctx, firstTime)
	defer cancel()
	connection, err := r.inspector.Authenticate(ctx, s.pod, known.to)
	if err != nil {
		return err
	}
	m.client = connection
	return nil
}

// access reads the Secrets of a service, at most once within an interval.
func (r *Reconciler) access(ctx context.Context, s *subject) access {
	r.accessing.Lock()
	defer r.accessing.Unlock()
	name := client.ObjectKeyFromObject(s.service)
	settings := fmt.Sprint(s.service.UID, s.service.Generation, s.monitor.UID, s.monitor.Generation)
	known, now := r.accesses[name], r.clock.Now()
	if known.settings != settings || !now.Before(known.until) {
		maps.DeleteFunc(r.accesses, func(_ types.NamespacedName, old access) bool { return !now.Before(old.until) })
		known = access{settings: settings, until: now.Add(s.interval)}
		known.to, known.problem = r.inspector.Access(ctx, s.service, s.monitor)
		r.accesses[name] = known
	}
	return known
}

// reschedule plans the next read, later the more often it failed. After a refusal it waits for another password.
func (r *Reconciler) reschedule(s *subject, m *memory, failure error) {
	now := r.clock.Now()
	m.next = now.Add(untilTurn(now, s.pod.UID, s.interval))
	if failure == nil {
		m.failures = 0
		return
	}
	m.client = nil
	m.failures++
	m.next = m.next.Add(pause(s.interval, m.failures))
	if errors.Is(failure, gateway.ErrUnauthorized) {
		m.next = now.Add(maxPause)
	}
	r.collector.update(client.ObjectKeyFromObject(s.pod), func(served *state) { served.service, served.up = s.service.Name, false })
	if m.failures == 1 {
		r.log.Info("Failed to read the metrics of a gateway",
			"Pod.Name", s.pod.Name, "Pod.Namespace", s.pod.Namespace, "Message", failure.Error())
	}
}
