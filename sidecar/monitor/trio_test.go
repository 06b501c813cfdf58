// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// views are what three gateways list. "0* 1 (2)" are rows: gw-0 is the primary, and gw-2 is down.
type views [3]string

var (
	wholeGroup  = views{"0* 1 2", "0* 1 2", "0* 1 2"}
	secondGroup = views{"0* 1", "0* 1", "2*"}
)

// trio is a monitored service with the revision gw-1, and three gateways that list the rows that the test sets. The
// gateway gw-N has the address 127.0.0.N+1.
type trio struct {
	single
	views atomic.Value
	// inspections counts the requests for the status of the peering.
	inspections atomic.Int32
	made        int
}

func newTrio(t *testing.T) *trio {
	s, port := &trio{single: single{T: t}}, 0
	s.views.Store(wholeGroup)
	for ordinal := range 3 {
		listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", fmt.Sprintf("127.0.0.%d:%d", ordinal+1, port))
		require.NoError(t, err)
		port = listener.Addr().(*net.TCPAddr).Port
		server := &httptest.Server{Listener: listener, Config: &http.Server{
			Handler: s.gateway(ordinal), ReadHeaderTimeout: time.Minute,
		}}
		server.StartTLS()
		t.Cleanup(server.Close)
	}
	service := &v1beta3.DataPowerService{}
	service.Spec.Users = []v1beta3.User{{Name: "admin", PasswordSecret: "admin"}}
	s.r, s.monitor = reconcilerOf(t, service, interceptor.Funcs{Patch: patchPodMetadata})
	s.r.Recorder, s.r.Rollout.Recorder = &events.FakeRecorder{}, &events.FakeRecorder{}
	require.NoError(t, s.r.Client.Get(t.Context(), s.key(), s.monitor))
	s.monitor.Spec.RestManagement = &v1beta2.RestManagement{Port: new(int32(port))}
	require.NoError(t, s.r.Client.Update(t.Context(), s.monitor))
	require.NoError(t, s.r.Client.Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "admin"},
		Data:       map[string][]byte{"password": []byte("helloworld")},
	}))
	s.setPlan(rolloutstate.Plan{State: rolloutstate.Stable, Stable: "gw-1", Desired: "gw-1"})
	return s
}

func (s *trio) key() client.ObjectKey { return client.ObjectKeyFromObject(s.monitor) }

func (s *trio) gateway(ordinal int) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		view := s.views.Load().(views)[ordinal]
		if view == noResponse {
			w.WriteHeader(http.StatusInternalServerError)
			return
		}
		var rows []string
		for word := range strings.FieldsSeq(view) {
			rows = append(rows, fmt.Sprintf(`{"Name":"sessions","Address":"127.0.0.%c","LinkStatus":%q,"Primary":%q}`,
				strings.Trim(word, "(*)")[0]+1, map[bool]string{true: "down", false: "ok"}[word[0] == '('],
				map[bool]string{true: "yes", false: "no"}[strings.Contains(word, "*")]))
		}
		const status = "/mgmt/status/default/GatewayPeeringStatus"
		if r.URL.Path == status {
			s.inspections.Add(1)
		}
		_, _ = io.WriteString(w, cmp.Or(map[string]string{
			"/mgmt/config/default/GatewayPeering": `{"GatewayPeering":{"name":"sessions"}}`,
			status:                                `{"GatewayPeeringStatus":[` + strings.Join(rows, ",") + `]}`,
		}[r.URL.Path], `{"domain":{"name":"default"}}`))
	}
}

func (s *trio) statefulSet() *appsv1.StatefulSet {
	set := &appsv1.StatefulSet{}
	require.NoError(s, s.r.Client.Get(s.Context(), s.key(), set))
	return set
}

func (s *trio) setPlan(plan rolloutstate.Plan) {
	plan.Hash, plan.Policy.Operated = "hash", true
	encoded, err := json.Marshal(plan)
	require.NoError(s, err)
	set := s.statefulSet()
	set.Spec.Replicas = new(int32(3))
	set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(encoded)}
	require.NoError(s, s.r.Client.Update(s.Context(), set))
}

// pod returns nil if the pod does not exist.
func (s *trio) pod(ordinal int) *corev1.Pod {
	pod := &corev1.Pod{}
	if s.r.Client.Get(s.Context(), client.ObjectKey{Namespace: "ns", Name: fmt.Sprint("gw-", ordinal)}, pod) != nil {
		return nil
	}
	return pod
}

func (s *trio) podEvent() { s.r.memories.of(s.key(), s.r.Clock).events.notify(s.r.Clock.Now()) }

func (s *trio) remove(ordinal int) {
	if pod := s.pod(ordinal); pod != nil {
		require.NoError(s, s.r.Client.Delete(s.Context(), pod))
		s.podEvent()
	}
}

// start replaces a pod by one whose gateway runs. A gated pod is not ready, and waits for its readiness gate.
func (s *trio) start(ordinal int, revision string, isGated bool) {
	s.remove(ordinal)
	s.made++
	started := metav1.NewTime(noon.Add(time.Duration(s.made) * time.Second))
	owner := metav1.NewControllerRef(s.statefulSet(), appsv1.SchemeGroupVersion.WithKind("StatefulSet"))
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: "ns", Name: fmt.Sprint("gw-", ordinal), UID: types.UID(fmt.Sprint("pod-", s.made)),
		Labels: map[string]string{
			datapower.ServiceLabel: "gw", appsv1.ControllerRevisionHashLabelKey: revision,
		},
		OwnerReferences: []metav1.OwnerReference{*owner},
	}}
	ready := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: started}
	if isGated {
		pod.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: datapower.PodConditionRolloutGate}}
		ready.Status, ready.Reason = corev1.ConditionFalse, "ReadinessGatesNotReady"
	}
	pod.Status = corev1.PodStatus{
		Phase: corev1.PodRunning, PodIP: fmt.Sprint("127.0.0.", ordinal+1),
		Conditions: []corev1.PodCondition{ready, {Type: corev1.ContainersReady, Status: corev1.ConditionTrue}},
		ContainerStatuses: []corev1.ContainerStatus{{
			Name: datapower.ContainerName, Ready: true,
			State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: started}},
		}},
	}
	require.NoError(s, s.r.Client.Create(s.Context(), pod))
	s.podEvent()
}

func (s *trio) startAll() {
	for ordinal := range 3 {
		s.start(ordinal, "gw-1", false)
	}
}

// unhealthy returns the gateways for which the status has a reason.
func (s *trio) unhealthy() (names []string) {
	for _, gw := range s.monitor.Status.Gateways {
		if gw.Reason != "" || gw.Peerings[0].Reason != "" {
			names = append(names, gw.Name)
		}
	}
	return names
}
