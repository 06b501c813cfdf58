// SPDX-License-Identifier: Apache-2.0

// Package quiesce quiesces the gateway of each terminating pod during the pre-stop wait, whether or not peering is
// monitored. So clients finish their requests and close their connections before the gateway exits. times.go says when.
package quiesce

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// controllerName is the controller's name in metrics and logs.
const controllerName = "quiesce"

// retryPause is the time between two reconciles of a gateway that is not quiesced yet.
const retryPause = time.Second

// Controller quiesces terminating gateways. It reconciles single pods, so that neither an inspection nor another
// gateway that does not respond can use up the pre-stop wait. All fields except Config are required.
type Controller struct {
	// Client reads from caches.
	Client    client.Reader
	Inspector *inspection.Inspector
	// Config has the chart values.
	Config *config.Service
	Log    logr.Logger
	Clock  clock.PassiveClock

	// terminations has a *termination for the UID of each terminating pod.
	terminations sync.Map
}

// SetupWithManager adds the controller to a manager.
func (c *Controller) SetupWithManager(mgr ctrl.Manager, workers int, timeout time.Duration) error {
	err := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		Watches(&corev1.Pod{}, c.terminatingPods()).
		WithOptions(controller.Options{MaxConcurrentReconciles: workers, ReconciliationTimeout: timeout}).
		Complete(c)
	if err != nil {
		return fmt.Errorf("add controller %s: %w", controllerName, err)
	}
	return nil
}

// HandedOver notes that a terminating gateway has no primary left that can be switched over.
func (c *Controller) HandedOver(pod types.UID) {
	if t := c.terminationOf(pod); t != nil {
		t.handedOver.Store(true)
	}
}

// terminationOf returns nil unless the pod is terminating.
func (c *Controller) terminationOf(pod types.UID) *termination {
	stored, _ := c.terminations.Load(pod)
	t, _ := stored.(*termination)
	return t
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// terminatingPods keeps the terminations up to date, and enqueues their pods. The API server's clock counts only for a
// pod whose deletion this process has not seen.
func (c *Controller) terminatingPods() handler.EventHandler {
	begin := func(pod client.Object, deleted time.Time, q queue) {
		c.terminations.LoadOrStore(pod.GetUID(), &termination{deleted: deleted, observed: c.Clock.Now()})
		q.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(pod)})
	}
	return handler.Funcs{
		CreateFunc: func(_ context.Context, e event.CreateEvent, q queue) {
			if pod, isPod := e.Object.(*corev1.Pod); isPod && pod.DeletionTimestamp != nil {
				now := c.Clock.Now()
				elapsed := now.Sub(pod.DeletionTimestamp.Time) + gracePeriod(pod) // The timestamp is the period's end.
				begin(pod, now.Add(-max(elapsed, 0)), q)
			}
		},
		UpdateFunc: func(_ context.Context, e event.UpdateEvent, q queue) {
			if e.ObjectOld.GetUID() != e.ObjectNew.GetUID() { // The watch has missed a deletion.
				c.terminations.Delete(e.ObjectOld.GetUID())
			}
			if e.ObjectNew.GetDeletionTimestamp() != nil {
				begin(e.ObjectNew, c.Clock.Now(), q)
			}
		},
		DeleteFunc: func(_ context.Context, e event.DeleteEvent, _ queue) { c.terminations.Delete(e.Object.GetUID()) },
	}
}

// Reconcile quiesces the gateway of a terminating pod when that is due. A failure is only logged, because many services
// have no REST management.
func (c *Controller) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	pod := &corev1.Pod{}
	if err := c.Client.Get(ctx, req.NamespacedName, pod); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	t := c.terminationOf(pod.UID)
	if t == nil || t.finished || !inGracePeriod(pod) {
		return ctrl.Result{}, nil
	}
	owner, err := c.ownerOf(ctx, pod)
	if err != nil || owner == nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	isLast, err := c.isLastGateway(ctx, pod, t)
	if err != nil {
		return ctrl.Result{}, err
	}
	if isLast && owner.keepsRunning {
		t.needed = c.Clock.Now()
	}
	// A switchover may end, or another gateway may become ready, before the wait is over.
	if wait := t.quiesceAfter(preStopWait(pod), owner.monitored) - c.Clock.Since(t.deleted); wait > 0 {
		return ctrl.Result{RequeueAfter: min(wait, retryPause)}, nil
	}
	// If the cache is behind, the pod's address may belong to another gateway by now.
	live, err := gatewaypod.Reread(ctx, c.Inspector.Live, pod)
	if errors.Is(err, gatewaypod.ErrGone) {
		return ctrl.Result{}, nil
	} else if err != nil || !inGracePeriod(live) {
		return ctrl.Result{}, err
	}
	service, err := c.Config.Effective(owner.service)
	if err != nil {
		return ctrl.Result{}, err
	}
	problem := c.Inspector.Quiesce(ctx, live, service, owner.monitor)
	if worthRetrying(problem) && c.Clock.Since(t.deleted) < preStopWait(pod).duration {
		return ctrl.Result{RequeueAfter: retryPause}, nil
	}
	t.finished = true
	log := c.Log.WithValues("Pod.Name", pod.Name, "Pod.Namespace", pod.Namespace)
	if problem.Reason == "" {
		log.Info("Quiesced terminating gateway")
	} else {
		log.Info("Failed to quiesce terminating gateway", "Reason", problem.Reason, "error", problem.Message)
	}
	return ctrl.Result{}, nil
}

// inGracePeriod reports whether the gateway of a terminating pod still runs, and is not being killed.
func inGracePeriod(pod *corev1.Pod) bool {
	return gracePeriod(pod) > 0 && gatewaypod.Container(pod).State.Running != nil && !gatewaypod.Lost(pod)
}

// worthRetrying reports whether another attempt may quiesce a gateway within seconds.
func worthRetrying(problem peering.Problem) bool {
	return problem.Reason != inspection.ReasonInterfaceOff && (problem.Passing || inspection.MayRespond(problem.Reason))
}

// podOwner is the service of a pod, with its stored spec, and the monitor of that service.
type podOwner struct {
	service *v1beta3.DataPowerService
	monitor *v1beta2.DataPowerMonitor
	// monitored means that the monitor's reconcile switches the pod's primaries over.
	monitored bool
	// keepsRunning is false if the user wants no gateways. Then open requests count more than new ones.
	keepsRunning bool
}

// ownerOf returns nil for a pod that is no gateway of a service, because such a pod must not get a password.
func (c *Controller) ownerOf(ctx context.Context, pod *corev1.Pod) (*podOwner, error) {
	key := client.ObjectKey{Namespace: pod.Namespace, Name: pod.Labels[datapower.ServiceLabel]}
	monitor := &v1beta2.DataPowerMonitor{}
	if err := c.Client.Get(ctx, key, monitor); err != nil {
		return nil, fmt.Errorf("read the monitor: %w", err)
	}
	found, err := owned.Read(ctx, c.Client, nil, key) // The effective spec is too costly for each second.
	set, isCurrent := found.Set, found.HasGateway(pod)
	if err != nil || (!isCurrent && !found.HadGateway(pod)) {
		return nil, err
	}
	return &podOwner{
		service: found.Service, monitor: monitor,
		monitored:    isCurrent && config.IsPeeringMonitored(found.Service, monitor.Spec.MonitorGatewayPeering),
		keepsRunning: isCurrent && set.DeletionTimestamp == nil && ptr.Deref(set.Spec.Replicas, 1) > 0,
	}, nil
}
