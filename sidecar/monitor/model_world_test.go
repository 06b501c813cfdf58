// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"sync"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/inmemory"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
	backend "github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

const (
	// sentinelPeriod is the time in which members detect a failure, and in which they refresh their lists.
	sentinelPeriod = 10
	// modelReadinessTimeout is spec.readinessTimeoutSeconds. It is longer than the start of any pod.
	modelReadinessTimeout = 240
	maxGateways           = 5
)

var modelKey = client.ObjectKey{Namespace: "ns", Name: "gw"}

// world is one service with its pods, its gateways and the real [Reconciler]. All its times are seconds since the
// start of the history.
type world struct {
	setup
	now      int
	clock    *clocktesting.FakePassiveClock
	api      *modelAPI
	sentinel *backend.Model
	judge    *judge
	// trace gets the course of the history. It may be nil.
	trace func(format string, arguments ...any)

	operator *Reconciler
	metrics  *Metrics
	// reconcileAt is the time of the next reconcile.
	reconcileAt int
	// requests serializes the requests to the gateways, which an inspection sends in parallel.
	requests sync.Mutex

	set      *appsv1.StatefulSet
	revision int
	// pods has the pod of each ordinal, or nil.
	pods [maxGateways]*modelPod
	// made counts the pods. freed is the address of the pod that was removed last.
	made  int
	freed string
	// stranger is a gateway of another service, or nil.
	stranger *container
	// signedVersion is the version of the API server at the last decision about signs.
	signedVersion int
	// faults has the time at which each fault ends.
	faults map[fault]int
}

func newWorld(s setup, metrics *Metrics, trace func(string, ...any)) *world {
	w := &world{setup: s, metrics: metrics, trace: trace, faults: map[fault]int{}}
	w.clock = clocktesting.NewFakePassiveClock(noon)
	w.sentinel = &backend.Model{Period: sentinelPeriod * time.Second, Clock: w.clock}
	w.judge = newJudge(w)
	w.api = &modelAPI{
		requests: &w.requests, objects: map[reflect.Type]map[string]client.Object{},
		onPodWrite: w.readGate, onPodDeletion: w.deleteForOperator,
	}
	w.createObjects()
	w.startOperator()
	return w
}

func (w *world) createObjects() {
	named := metav1.ObjectMeta{Namespace: modelKey.Namespace, Name: modelKey.Name, UID: "uid"}
	service := &v1beta3.DataPowerService{ObjectMeta: named}
	service.Spec.Users = []v1beta3.User{{Name: "admin", PasswordSecret: "admin"}}
	service.Spec.ReadinessTimeoutSeconds = new(int64(modelReadinessTimeout))
	service.Status.Conditions = []metav1.Condition{{Type: datapower.ConditionReady}}
	for _, name := range w.peerings() {
		if w.has(generated) {
			service.Spec.Peering = append(service.Spec.Peering, v1beta3.Peering{Domain: modelDomain, Name: name})
		}
	}
	w.api.put(service)
	w.api.put(&v1beta2.DataPowerMonitor{ObjectMeta: named, Spec: v1beta2.DataPowerMonitorSpec{
		MonitorGatewayPeering: new(!w.has(generated)), PeeringRecoveryCheckIntervalMs: new(int32(3000)),
		RestManagement: &v1beta2.RestManagement{TLS: &v1beta2.GatewayTLS{InsecureSkipVerify: new(true)}},
	}})
	w.api.put(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "admin"}, Data: map[string][]byte{"password": []byte("helloworld")},
	})
	w.set = &appsv1.StatefulSet{ObjectMeta: named}
	owner := metav1.NewControllerRef(service, v1beta3.GroupVersion.WithKind("DataPowerService"))
	w.set.OwnerReferences = []metav1.OwnerReference{*owner}
	w.set.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
	if w.has(manual) {
		w.set.Spec.UpdateStrategy.Type = appsv1.RollingUpdateStatefulSetStrategyType
	}
	if !w.has(ordered) {
		w.set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
	}
	w.set.Spec.Replicas = new(int32(w.gateways))
	w.rollOut()
}

// startOperator starts a sidecar that remembers nothing.
func (w *world) startOperator() {
	inspector := &inspection.Inspector{Live: w.api, Writer: w.api}
	inspector.Options.RetryWait = time.Nanosecond
	recorder := &events.FakeRecorder{}
	w.operator = &Reconciler{
		Client: w.api, Inspector: inspector, Recorder: recorder, Log: logr.Discard(), Metrics: w.metrics,
		Clock: w.clock, Policy: DefaultPolicy,
		Rollout: &rollout.Roller{
			Client: w.api, Inspector: inspector, Recorder: recorder, Log: logr.Discard(), Clock: w.clock,
		},
	}
	w.reconcileAt = w.now
}

func (w *world) replicas() int { return int(*w.set.Spec.Replicas) }

func (w *world) scale(replicas int) {
	w.set.Spec.Replicas = new(int32(replicas))
	w.api.put(w.set)
	w.reconcileAt = w.now
}

func (w *world) setPause(isPaused bool) {
	service, _ := w.api.ofType((*v1beta3.DataPowerService)(nil))[modelKey.Name].(*v1beta3.DataPowerService)
	service.Annotations = nil
	if isPaused {
		service.Annotations = map[string]string{datapower.PauseAnnotation: "true"}
	}
	w.api.put(service)
	w.reconcileAt = w.now
}

// rollOut gives the StatefulSet a new revision, which needs no verification.
func (w *world) rollOut() {
	w.revision++
	name := fmt.Sprint("gw-r", w.revision)
	plan := rolloutstate.Plan{State: rolloutstate.Stable, Stable: name, Desired: name, Hash: name}
	plan.Policy = rolloutstate.Policy{Operated: !w.has(manual), Manual: w.has(manual)}
	plan.Stage = rolloutstate.UseDesired
	encoded, err := json.Marshal(plan)
	w.judge.require(err == nil, "failed to encode the plan: %v", err)
	w.set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(encoded)}
	w.set.Status.UpdateRevision = name
	w.api.put(w.set)
	w.reconcileAt = w.now
}

func (w *world) log(format string, arguments ...any) {
	if w.trace != nil {
		w.trace("%5d s: %s", w.now, fmt.Sprintf(format, arguments...))
	}
}

func (w *world) timeAt(second int) metav1.Time {
	return metav1.NewTime(noon.Add(time.Duration(second) * time.Second))
}

// tick lets one second pass.
func (w *world) tick() {
	w.now++
	w.clock.SetTime(w.timeAt(w.now).Time)
	w.runStranger()
	if w.faults[fault{paused, 0}] == w.now {
		w.setPause(false)
	}
	for ordinal := range w.pods {
		w.runStatefulSet(ordinal)
		if pod := w.pods[ordinal]; pod != nil {
			w.runNode(pod)
		}
	}
	w.writeSigns()
	if w.now >= w.reconcileAt {
		w.reconcile()
	}
	w.judge.observe()
}

// reconcile is one turn of the controller's worker.
func (w *world) reconcile() {
	const never = 1 << 30
	w.reconcileAt = never
	ctx := logr.NewContext(inmemory.With(context.Background(), w), logr.Discard())
	result, err := w.operator.Reconcile(ctx, ctrl.Request{NamespacedName: modelKey})
	w.judge.require(err == nil, "the reconcile failed: %v", err)
	if result.RequeueAfter > 0 {
		modelQueue{world: w}.AddAfter(ctrl.Request{}, result.RequeueAfter)
	}
	w.judge.reconciled()
}

// modelQueue is the controller's queue.
type modelQueue struct {
	queue
	world *world
}

func (q modelQueue) Add(request ctrl.Request) { q.AddAfter(request, 0) }

func (q modelQueue) AddAfter(_ ctrl.Request, pause time.Duration) {
	seconds := int((pause + time.Second - 1) / time.Second)
	q.world.reconcileAt = min(q.world.reconcileAt, q.world.now+seconds)
}

// status returns the monitor's stored status.
func (w *world) status() *v1beta2.DataPowerMonitorStatus {
	monitor, _ := w.api.ofType((*v1beta2.DataPowerMonitor)(nil))[modelKey.Name].(*v1beta2.DataPowerMonitor)
	return &monitor.Status
}
