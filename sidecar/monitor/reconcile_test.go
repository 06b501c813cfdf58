package monitor

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

// reconcilerOf returns a Reconciler and the monitor of a service with monitored peering, which has the pods.
func reconcilerOf(t *testing.T, service *v1beta3.DataPowerService, funcs interceptor.Funcs, pods ...*corev1.Pod) (*Reconciler, *v1beta2.DataPowerMonitor) {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{corev1.AddToScheme, appsv1.AddToScheme, v1beta1.AddToScheme, v1beta2.AddToScheme, v1beta3.AddToScheme} {
		require.NoError(t, add(scheme))
	}
	meta := metav1.ObjectMeta{Namespace: "ns", Name: "gw", UID: "uid"}
	service.ObjectMeta = metav1.ObjectMeta{Namespace: meta.Namespace, Name: meta.Name, UID: meta.UID, Annotations: service.Annotations}
	monitor := &v1beta2.DataPowerMonitor{ObjectMeta: meta, Spec: v1beta2.DataPowerMonitorSpec{MonitorGatewayPeering: new(true)}}
	set := &appsv1.StatefulSet{ObjectMeta: meta, Status: appsv1.StatefulSetStatus{UpdateRevision: "gw-1"}}
	set.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
	set.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(service, v1beta3.GroupVersion.WithKind("DataPowerService"))}
	cluster := fake.NewClientBuilder().WithScheme(scheme).WithObjects(service, monitor, set).
		WithStatusSubresource(monitor, &v1beta1.DataPowerRollout{}).WithInterceptorFuncs(funcs)
	for _, pod := range pods {
		pod.Namespace, pod.Labels = meta.Namespace, map[string]string{datapower.ServiceLabel: meta.Name, appsv1.ControllerRevisionHashLabelKey: "gw-0"}
		pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))}
		cluster.WithObjects(pod)
	}
	// The default tracker also manages fields, at many times the cost.
	tracker := clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder())
	writer := cluster.WithObjectTracker(tracker).Build()
	metrics, err := NewMetrics(prometheus.NewRegistry())
	require.NoError(t, err)
	recorder, clock := events.NewFakeRecorder(10), clocktesting.NewFakePassiveClock(noon)
	inspector := &inspection.Inspector{Live: writer, Writer: writer}
	return &Reconciler{
		Client: writer, Inspector: inspector, Recorder: recorder, Log: logr.Discard(), Metrics: metrics, Clock: clock, Policy: DefaultPolicy,
		LegacySettings: func(metav1.Object) (v1beta2.DataPowerMonitorSpec, bool, error) {
			return v1beta2.DataPowerMonitorSpec{}, false, nil
		},
		Rollout: &rollout.Roller{Client: writer, Inspector: inspector, Recorder: recorder, Log: logr.Discard(), Clock: clock},
	}, monitor
}

func TestARolloutThatCannotBeRecordedKeepsNoGatewayFromBeingInspected(t *testing.T) {
	refused := errors.New("exceeded quota")
	r, monitor := reconcilerOf(t, &v1beta3.DataPowerService{}, interceptor.Funcs{
		Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error { return refused },
	})
	_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(monitor)})
	require.ErrorIs(t, err, refused)
	require.NoError(t, r.Client.Get(t.Context(), client.ObjectKeyFromObject(monitor), monitor))
	assert.Equal(t, datapower.ReasonNoPods, monitor.Status.Conditions[2].Reason, "the inspection is complete")
}

func TestAPausedServiceKeepsAllItsPods(t *testing.T) {
	for _, pause := range []string{"true", ""} {
		broken := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "gw-0", UID: "pod"}}
		broken.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: datapower.ContainerName, State: corev1.ContainerState{
			Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull"}}}}
		service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{datapower.PauseAnnotation: pause}}}
		r, monitor := reconcilerOf(t, service, interceptor.Funcs{}, broken)
		_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(monitor)})
		require.NoError(t, err)
		err = r.Client.Get(t.Context(), client.ObjectKeyFromObject(broken), broken)
		assert.Equal(t, pause == "", apierrors.IsNotFound(err), "pause %q: %v", pause, err)
	}
}

func TestAGatewayThatItsPeersNeedIsNotRestarted(t *testing.T) {
	for _, needed := range []bool{true, false} {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "gw-0", UID: "pod", CreationTimestamp: metav1.NewTime(noon.Add(-time.Hour))}}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: datapower.ContainerName, State: corev1.ContainerState{
			Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(noon.Add(-time.Hour))}}}}
		service := &v1beta3.DataPowerService{Spec: v1beta3.DataPowerServiceSpec{ReadinessTimeoutSeconds: new(int64(60))}}
		r, monitor := reconcilerOf(t, service, interceptor.Funcs{}, pod)
		set := &appsv1.StatefulSet{}
		require.NoError(t, r.Client.Get(t.Context(), client.ObjectKeyFromObject(monitor), set))
		found := inspection.Of(set, []*corev1.Pod{pod})
		found.Basis, found.Gateways[0].Alive, found.Gateways[0].Replicas = inspection.Recorded, true, 1
		if needed {
			found.Gateways[0].Replicas = 2
		}
		restarted, wait, err := r.Rollout.RestartUnready(t.Context(), service, set, found, &rollout.Readiness{})
		require.NoError(t, err)
		assert.Equal(t, !needed, restarted)
		assert.Equal(t, needed, wait > 0, "it is tried again")
		assert.Equal(t, !needed, apierrors.IsNotFound(r.Client.Get(t.Context(), client.ObjectKeyFromObject(pod), pod)))
	}
}

// A gateway that does not answer holds a reconcile up for longer than the debounce.
func TestWorkIsPendingFirstAlsoWhenItsEventIsHandledLate(t *testing.T) {
	var written []string
	r, monitor := reconcilerOf(t, &v1beta3.DataPowerService{}, interceptor.Funcs{
		SubResourcePatch: func(ctx context.Context, c client.Client, _ string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
			if m, ok := o.(*v1beta2.DataPowerMonitor); ok {
				written = append(written, fmt.Sprintf("pending=%t inProgress=%t %s", m.Status.WorkPending, m.Status.WorkInProgress, m.Status.LastEvent))
			}
			return c.Status().Patch(ctx, o, p, opts...)
		},
	})
	key := client.ObjectKeyFromObject(monitor)
	r.memories.of(key, r.Clock).events.notify(noon.Add(-time.Minute))
	_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key})
	require.NoError(t, err)
	assert.Equal(t, []string{
		"pending=true inProgress=false 2026-01-02T11:59:00Z", "pending=false inProgress=true ", "pending=false inProgress=false ",
	}, written)
}

func TestALastingNotFoundIsReturnedForABackoff(t *testing.T) {
	missing := apierrors.NewNotFound(v1beta2.GroupVersion.WithResource("datapowermonitors").GroupResource(), "gw")
	r, monitor := reconcilerOf(t, &v1beta3.DataPowerService{}, interceptor.Funcs{
		SubResourcePatch: func(context.Context, client.Client, string, client.Object, client.Patch, ...client.SubResourcePatchOption) error {
			return missing
		},
	})
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(monitor)}
	for range maxConflicts {
		result, err := r.Reconcile(t.Context(), request)
		require.NoError(t, err, "the cache may be behind")
		assert.Positive(t, result.RequeueAfter)
	}
	_, err := r.Reconcile(t.Context(), request)
	require.ErrorIs(t, err, missing)
}

func TestClustersAreReportedAsNotManaged(t *testing.T) {
	gw := &peering.Gateway{Peerings: map[peering.Key]peering.Member{{Domain: "shop", Name: "limits"}: {Cluster: true}}}
	found := &inspection.Inspection{Gateways: []*peering.Gateway{gw}, Pods: []*corev1.Pod{{}}}
	health := healthOf(resultOf(found, peering.Decide(found.Gateways, peering.Timers{}.Overdue)))
	assert.Equal(t, metav1.ConditionUnknown, health.Status)
	assert.Equal(t, datapower.ReasonNotManaged, health.Reason)
	assert.Contains(t, health.Message, "cluster mode: peerings shop/limits")
}
