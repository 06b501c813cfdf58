package resourcemetrics

import (
	"fmt"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func cached(t *testing.T, objects ...client.Object) client.Client {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		appsv1.AddToScheme, corev1.AddToScheme, v1beta1.AddToScheme, v1beta2.AddToScheme, v1beta3.AddToScheme,
	} {
		require.NoError(t, add(scheme))
	}
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()
}

func named(namespace, name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: namespace, Name: name}
}

func objects() []client.Object {
	ready := &v1beta3.DataPowerService{ObjectMeta: named("ns", "ready"), Status: v1beta3.DataPowerServiceStatus{
		Phase: datapower.PhaseRunning, Conditions: []metav1.Condition{{Type: "Ready", Status: metav1.ConditionTrue}, {Type: "Warning", Status: metav1.ConditionFalse}},
	}}
	waiting := &v1beta2.DataPowerMonitor{ObjectMeta: named("ns", "waiting"), Spec: v1beta2.DataPowerMonitorSpec{LifecycleDebounceMs: ptr.To[int32](2500)},
		Status: v1beta2.DataPowerMonitorStatus{Phase: datapower.PhaseRunning, LastEvent: "2026-11-21T06:00:00.5Z", WorkPending: true}}
	done := &v1beta2.DataPowerMonitor{ObjectMeta: named("ns", "done"), Status: v1beta2.DataPowerMonitorStatus{LastEvent: "2026-11-21T06:00:00Z"}}
	quota := &corev1.ResourceQuota{ObjectMeta: named("ns", "q"), Status: corev1.ResourceQuotaStatus{
		Hard: corev1.ResourceList{"requests.memory": resource.MustParse("1Gi")}, Used: corev1.ResourceList{"requests.memory": resource.MustParse("512Mi")}}}
	others := &corev1.ResourceQuota{ObjectMeta: named("other", "q"), Status: quota.Status}
	return []client.Object{ready, &v1beta3.DataPowerService{ObjectMeta: named("ns", "new")}, waiting, done, quota, others}
}

const told = `
# HELP datapower_operator_monitor_debounce_seconds How long a DataPowerMonitor waits after the last pod event before it works. At most 2000 monitors have this series.
# TYPE datapower_operator_monitor_debounce_seconds gauge
datapower_operator_monitor_debounce_seconds{name="done",namespace="ns"} 10
datapower_operator_monitor_debounce_seconds{name="waiting",namespace="ns"} 2.5
# HELP datapower_operator_monitor_work_pending_since_timestamp_seconds When the last pod event came for which work is pending, in seconds since 1970; absent while none is. At most 2000 monitors have this series.
# TYPE datapower_operator_monitor_work_pending_since_timestamp_seconds gauge
datapower_operator_monitor_work_pending_since_timestamp_seconds{name="waiting",namespace="ns"} 1.7952408005e+09
# HELP datapower_operator_namespace_quota Used and hard limits of the ResourceQuotas of namespaces with a DataPowerService, in the unit of the resource (cores, bytes, objects). At most 4000 series.
# TYPE datapower_operator_namespace_quota gauge
datapower_operator_namespace_quota{namespace="ns",resource="requests.memory",resourcequota="q",type="hard"} 1.073741824e+09
datapower_operator_namespace_quota{namespace="ns",resource="requests.memory",resourcequota="q",type="used"} 5.36870912e+08
# HELP datapower_operator_resources Resources of the watched namespaces by kind and phase; Unknown is one without a phase yet.
# TYPE datapower_operator_resources gauge
datapower_operator_resources{kind="DataPowerMonitor",phase="Failed"} 0
datapower_operator_resources{kind="DataPowerMonitor",phase="Pending"} 0
datapower_operator_resources{kind="DataPowerMonitor",phase="Running"} 1
datapower_operator_resources{kind="DataPowerMonitor",phase="Unknown"} 1
datapower_operator_resources{kind="DataPowerService",phase="Failed"} 0
datapower_operator_resources{kind="DataPowerService",phase="Pending"} 0
datapower_operator_resources{kind="DataPowerService",phase="Running"} 1
datapower_operator_resources{kind="DataPowerService",phase="Unknown"} 1
# HELP datapower_operator_service_condition 1 while a condition of a DataPowerService is True, else 0. At most 2000 services have these series.
# TYPE datapower_operator_service_condition gauge
datapower_operator_service_condition{condition="Error",name="new",namespace="ns"} 0
datapower_operator_service_condition{condition="Error",name="ready",namespace="ns"} 0
datapower_operator_service_condition{condition="Pending",name="new",namespace="ns"} 0
datapower_operator_service_condition{condition="Pending",name="ready",namespace="ns"} 0
datapower_operator_service_condition{condition="Ready",name="new",namespace="ns"} 0
datapower_operator_service_condition{condition="Ready",name="ready",namespace="ns"} 1
datapower_operator_service_condition{condition="Warning",name="new",namespace="ns"} 0
datapower_operator_service_condition{condition="Warning",name="ready",namespace="ns"} 0
# HELP datapower_operator_site_change_waiting_services DataPowerServices whose site change waits for a place.
# TYPE datapower_operator_site_change_waiting_services gauge
datapower_operator_site_change_waiting_services 0
`

func TestWhatIsToldOfResources(t *testing.T) {
	acts := true
	c := New(cached(t, objects()...), func() bool { return acts })
	registry := prometheus.NewPedanticRegistry()
	require.NoError(t, registry.Register(c))

	count, err := testutil.GatherAndCount(registry)
	require.NoError(t, err)
	assert.Zero(t, count, "caches are not read before they are filled")
	c.Synced()
	require.NoError(t, testutil.GatherAndCompare(registry, strings.NewReader(told)))
	acts = false
	count, err = testutil.GatherAndCount(registry)
	require.NoError(t, err)
	assert.Zero(t, count, "a follower reports nothing")
}

// compare expects the series of one metric, written as labels. Each has the value 1.
func compare(t *testing.T, metric string, series []string, objects ...client.Object) {
	t.Helper()
	c := New(cached(t, objects...), func() bool { return true })
	c.Synced()
	registry := prometheus.NewPedanticRegistry()
	require.NoError(t, registry.Register(c))
	families, err := registry.Gather()
	require.NoError(t, err)
	got := []string{}
	for _, family := range families {
		for _, m := range family.GetMetric() {
			if family.GetName() != metric {
				continue
			}
			var labels []string
			for _, label := range m.GetLabel() {
				labels = append(labels, label.GetValue())
			}
			got = append(got, strings.Join(labels, " "))
			assert.InDelta(t, 1, m.GetGauge().GetValue(), 0)
		}
	}
	assert.ElementsMatch(t, series, got)
}

func TestUnhealthyGatewaysAreReported(t *testing.T) {
	stale := v1beta2.MonitoredPeering{Domain: "shop", Name: "sessions", StalePeers: []string{"10.0.0.9"}, Reason: "WaitingForPods"}
	for name, test := range map[string]struct {
		phase    datapower.Phase
		gateways []v1beta2.MonitoredGateway
		want     []string // namespace, pod, reason, service
	}{
		"healthy gateways have no series": {
			datapower.PhaseRunning, []v1beta2.MonitoredGateway{{Name: "gw-0", Peerings: []v1beta2.MonitoredPeering{{Domain: "shop", Name: "sessions"}}}}, nil,
		},
		"a problem that passes by itself has no series": {
			datapower.PhaseRunning, []v1beta2.MonitoredGateway{{Name: "gw-0", Reason: "PodNotReady"}}, nil,
		},
		"stale peers always have a series": {
			datapower.PhaseRunning, []v1beta2.MonitoredGateway{{Name: "gw-0", Peerings: []v1beta2.MonitoredPeering{stale}}}, []string{"ns gw-0 StalePeers gw"},
		},
		"each reason of a gateway has one series": {
			datapower.PhaseFailed, []v1beta2.MonitoredGateway{
				{Name: "gw-0", Peerings: []v1beta2.MonitoredPeering{{Name: "a", Reason: "QuorumLost"}, {Name: "b", Reason: "QuorumLost"}}},
				{Name: "gw-1", Reason: "CredentialsRefused"},
			}, []string{"ns gw-0 QuorumLost gw", "ns gw-1 CredentialsRefused gw"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			monitor := &v1beta2.DataPowerMonitor{ObjectMeta: named("ns", "gw"), Status: v1beta2.DataPowerMonitorStatus{Phase: test.phase, Gateways: test.gateways}}
			compare(t, "datapower_operator_peering_unhealthy_gateways", test.want, monitor)
		})
	}
}

func TestRolloutsAreReportedUntilTheyAreComplete(t *testing.T) {
	for name, test := range map[string]struct {
		revision string
		strategy appsv1.StatefulSetUpdateStrategyType
		complete bool
		want     []string // namespace, reason, service
	}{
		"a stopped rollout has a series":         {"gw-2", appsv1.OnDeleteStatefulSetStrategyType, false, []string{"ns GatewayFailed gw"}},
		"a complete one has none":                {"gw-2", appsv1.OnDeleteStatefulSetStrategyType, true, nil},
		"one of a former revision has none":      {"gw-3", appsv1.OnDeleteStatefulSetStrategyType, false, nil},
		"one that Kubernetes took over has none": {"gw-2", appsv1.RollingUpdateStatefulSetStrategyType, false, nil},
	} {
		t.Run(name, func(t *testing.T) {
			set := &appsv1.StatefulSet{ObjectMeta: named("ns", "gw"), Status: appsv1.StatefulSetStatus{UpdateRevision: test.revision}}
			set.Spec.UpdateStrategy.Type = test.strategy
			rollout := &v1beta1.DataPowerRollout{ObjectMeta: named("ns", "gw-2"), Status: v1beta1.DataPowerRolloutStatus{
				WorkComplete: test.complete, Conditions: []metav1.Condition{{Type: "Progressing", Status: metav1.ConditionFalse, Reason: "GatewayFailed"}},
			}}
			rollout.Labels = map[string]string{datapower.ServiceLabel: "gw"}
			compare(t, "datapower_operator_rollout", test.want, set, rollout)
			if test.strategy == appsv1.RollingUpdateStatefulSetStrategyType { // unless it is on hold
				set.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{
					Partition: new(int32(rolloutstate.HoldPartition)),
				}
				compare(t, "datapower_operator_rollout", []string{"ns GatewayFailed gw"}, set, rollout)
			}
		})
	}
}

func TestSeriesAreBounded(t *testing.T) {
	var many []client.Object
	for i := range maxResources + 5 {
		many = append(many, &v1beta3.DataPowerService{ObjectMeta: named("ns", fmt.Sprintf("gw%05d", i))})
	}
	c := New(cached(t, many...), func() bool { return true })
	c.Synced()
	assert.Equal(t, maxResources*len(conditions), testutil.CollectAndCount(c, "datapower_operator_service_condition"))
	require.NoError(t, testutil.CollectAndCompare(c, strings.NewReader(`
# HELP datapower_operator_series_omitted Resources or series that were left out of a metric because of its bound.
# TYPE datapower_operator_series_omitted gauge
datapower_operator_series_omitted{metric="datapower_operator_service_condition"} 5
`), "datapower_operator_series_omitted"))
}

func TestQuotasAreKeptSmall(t *testing.T) {
	quota := &corev1.ResourceQuota{ObjectMeta: named("ns", "q"),
		Spec:   corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{"pods": resource.MustParse("1")}},
		Status: corev1.ResourceQuotaStatus{Hard: corev1.ResourceList{"pods": resource.MustParse("1")}}}
	quota.Annotations = map[string]string{"a": "b"}
	slim, err := slimQuota(quota)
	require.NoError(t, err)
	assert.Equal(t, &corev1.ResourceQuota{ObjectMeta: named("ns", "q"), Status: quota.Status}, slim)
}
