// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Rows of the peering default/sessions, as the gateway at 127.0.0.1 lists them.
const (
	ownPrimary  = `{"Name":"sessions","Address":"127.0.0.1","LinkStatus":"ok","Primary":"yes"}`
	ownReplica  = `{"Name":"sessions","Address":"127.0.0.1","LinkStatus":"down","Primary":"no"}`
	deadPrimary = `{"Name":"sessions","Address":"127.0.0.9","LinkStatus":"down","Primary":"yes"}`
	deadReplica = `{"Name":"sessions","Address":"127.0.0.9","LinkStatus":"down","Primary":"no"}`
	// noResponse makes the gateway close each connection.
	noResponse = "none"
)

// single is a monitored service with one outdated gateway, which lists the rows that the test sets.
type single struct {
	*testing.T
	r       *Reconciler
	monitor *v1beta2.DataPowerMonitor
	actions atomic.Int32
	rows    atomic.Value
}

func newSingle(t *testing.T, service *v1beta3.DataPowerService, funcs interceptor.Funcs, rows string) *single {
	s := &single{T: t}
	s.rows.Store(rows)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		rows := s.rows.Load().(string)
		if rows == noResponse {
			panic(http.ErrAbortHandler)
		}
		responses := map[string]string{
			"/mgmt/config/default/GatewayPeering":       `{"GatewayPeering":{"name":"sessions"}}`,
			"/mgmt/status/default/GatewayPeeringStatus": `{"GatewayPeeringStatus":[` + rows + `]}`,
		}
		if r.Method == http.MethodPost {
			s.actions.Add(1)
		}
		_, _ = io.WriteString(w, cmp.Or(responses[r.URL.Path], `{"domain":{"name":"default"}}`))
	}))
	t.Cleanup(server.Close)
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "gw-0", UID: "pod"}, Status: corev1.PodStatus{
		Phase: corev1.PodRunning, PodIP: "127.0.0.1", Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
	}}
	service.Spec.Users, funcs.Patch = []v1beta3.User{{Name: "admin", PasswordSecret: "admin"}}, patchPodMetadata
	s.r, s.monitor = reconcilerOf(t, service, funcs, pod)
	require.NoError(t, s.r.Client.Get(t.Context(), client.ObjectKeyFromObject(s.monitor), s.monitor))
	s.monitor.Spec.RestManagement = &v1beta2.RestManagement{Port: new(int32(server.Listener.Addr().(*net.TCPAddr).Port))}
	require.NoError(t, s.r.Client.Update(t.Context(), s.monitor))
	require.NoError(t, s.r.Client.Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "admin"}, Data: map[string][]byte{"password": []byte("helloworld")},
	}))
	return s
}

// patchPodMetadata keeps the status of a pod, which the fake client loses in a patch of PartialObjectMetadata.
func patchPodMetadata(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
	partial, is := o.(*metav1.PartialObjectMetadata)
	if !is {
		return c.Patch(ctx, o, p, opts...)
	}
	pod := &corev1.Pod{ObjectMeta: partial.ObjectMeta}
	err := c.Patch(ctx, pod, p, opts...)
	partial.ObjectMeta = pod.ObjectMeta
	return err
}

// reconcile returns when the next one is due.
func (s *single) reconcile() time.Duration {
	s.Helper()
	key := client.ObjectKeyFromObject(s.monitor)
	result, err := s.r.Reconcile(s.Context(), ctrl.Request{NamespacedName: key})
	require.NoError(s, err)
	require.NoError(s, s.r.Client.Get(s.Context(), key, s.monitor))
	return result.RequeueAfter
}

func (s *single) health() string {
	health := meta.FindStatusCondition(s.monitor.Status.Conditions, datapower.ConditionPeeringHealthy)
	return string(health.Status) + " " + health.Reason
}

func pausedService() *v1beta3.DataPowerService {
	return &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{datapower.PauseAnnotation: "true"}}}
}

func TestAPausedServiceReportsItsStalePeersAndIsRepairedAfterThePause(t *testing.T) {
	service := pausedService()
	s := newSingle(t, service, interceptor.Funcs{}, ownPrimary+","+deadReplica)
	s.r.memories.of(client.ObjectKeyFromObject(service), s.r.Clock).events.notify(noon.Add(-time.Minute))
	assert.GreaterOrEqual(t, s.reconcile(), DefaultPolicy.Retry)
	assert.False(t, s.monitor.Status.WorkInProgress)
	assert.Equal(t, "Unknown StalePeers", s.health())
	assert.Zero(t, s.actions.Load())

	require.NoError(t, s.r.Client.Get(t.Context(), client.ObjectKeyFromObject(service), service))
	service.Annotations = map[string]string{datapower.PauseRolloutAnnotation: "true"}
	require.NoError(t, s.r.Client.Update(t.Context(), service))
	s.reconcile()
	assert.EqualValues(t, 1, s.actions.Load())
}

func TestAnActionThatKeepsFailingDelaysNoFailoverAndNoRepair(t *testing.T) {
	denied := errors.New("denied by a policy")
	failingRollout := interceptor.Funcs{
		SubResourcePatch: func(ctx context.Context, c client.Client, _ string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
			if _, is := o.(*v1beta1.DataPowerRollout); is {
				return denied
			}
			return c.Status().Patch(ctx, o, p, opts...)
		},
	}
	t.Run("a rollout during a failover", func(t *testing.T) {
		s := newSingle(t, &v1beta3.DataPowerService{}, failingRollout, ownReplica+","+deadPrimary)
		assert.Equal(t, urgentPause, s.reconcile())
	})
	t.Run("a rollout during the debounce", func(t *testing.T) {
		s := newSingle(t, &v1beta3.DataPowerService{}, failingRollout, ownPrimary)
		s.r.memories.of(client.ObjectKeyFromObject(s.monitor), s.r.Clock).events.notify(noon)
		assert.Equal(t, v1beta2.DefaultLifecycleDebounceMs*time.Millisecond, s.reconcile())
	})
	t.Run("the settings of v1beta1 during a failover", func(t *testing.T) {
		service := &v1beta3.DataPowerService{}
		s := newSingle(t, service, interceptor.Funcs{
			Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
				return denied
			},
		}, ownReplica+","+deadPrimary)
		s.monitor.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(service, v1beta3.GroupVersion.WithKind("DataPowerService"))}
		require.NoError(t, s.r.Client.Update(t.Context(), s.monitor))
		s.r.LegacySettings = func(metav1.Object) (v1beta2.DataPowerMonitorSpec, bool, error) { return s.monitor.Spec, true, nil }
		assert.Equal(t, urgentPause, s.reconcile())
	})
}

func TestAWaitingRolloutIsDecidedAgainAtItsTimeout(t *testing.T) {
	s := newSingle(t, &v1beta3.DataPowerService{}, interceptor.Funcs{}, ownReplica+`,{"Name":"sessions","Address":"127.0.0.9","LinkStatus":"ok"}`)
	s.r.Policy.Retry = s.r.Policy.Interval
	s.reconcile()
	s.r.Clock.(*clocktesting.FakePassiveClock).SetTime(noon.Add(time.Minute))
	assert.Equal(t, 2*time.Minute, s.reconcile())
	assert.Equal(t, "False QuorumLost", s.health())
}

func TestAGatewayWithoutAPeeringOfTheSpecIsNotHealthy(t *testing.T) {
	for name, health := range map[string]string{"sessions": "True NoStalePeers", "limits": "Unknown PeeringMissing"} {
		service := pausedService()
		service.Spec.Peering = []v1beta3.Peering{{Domain: "default", Name: name}}
		s := newSingle(t, service, interceptor.Funcs{}, ownPrimary)
		s.reconcile()
		assert.Equal(t, health, s.health(), name)
	}
}
