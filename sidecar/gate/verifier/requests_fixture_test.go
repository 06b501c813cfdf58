// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/errorlog"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/evidencekeeper"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/requestsender"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// The addresses are reserved for documentation. No test opens a socket.
const (
	oldIP, canaryIP = "192.0.2.1", "192.0.2.2"
	// hang is a status with which a gateway never responds.
	hang = 0
	// benchTimeout is the timeout of the rollout gate.
	benchTimeout = 30 * time.Second
)

// bench runs the sender and the gate against a fake API server. Its gateways have no REST management. Use it with
// synctest, whose clock is simulated.
type bench struct {
	*testing.T
	client.Client
	sender   *requestsender.Sender
	verifier Verifier
	memory   Memory
	// problem is the result of each connection to REST management.
	problem peering.Problem

	mutex sync.Mutex
	// status returns the response of a gateway to its nth request, counted from 0.
	status func(ip, path string, n int) int
	// received has the paths of the requests by address.
	received map[string][]string
	// logs has what the count of errors reads, by address.
	logs map[string]string
}

func newBench(t *testing.T, status func(ip, path string, n int) int) *bench {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		corev1.AddToScheme, appsv1.AddToScheme, v1beta1.AddToScheme, v1beta3.AddToScheme,
	} {
		require.NoError(t, add(scheme))
	}
	b := &bench{T: t, status: status, received: map[string][]string{}}
	booted := logLine(time.Now().Add(-time.Hour), bootLine)
	b.logs = map[string]string{oldIP: booted, canaryIP: booted}
	b.Client = fake.NewClientBuilder().WithScheme(scheme).Build()
	b.problem = peering.Problem{Reason: inspection.ReasonCredentialsMissing}
	b.restart()
	return b
}

// restart drops everything that the sidecar has in memory.
func (b *bench) restart() {
	open := func(context.Context, *corev1.Pod, *corev1.PodLogOptions) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader("hush-log\n")), nil
	}
	inspector := &inspection.Inspector{Live: b.Client}
	keeper := &evidencekeeper.Keeper{Writer: b.Client, Inspector: inspector, OpenLog: open}
	logs := &errorlog.Reader{OpenLog: b.openLog}
	b.sender = &requestsender.Sender{
		Client: b.Client, Live: b.Client, Clock: clock.RealClock{}, Dial: b.dial, Evidence: keeper, Logs: logs,
	}
	b.verifier = Verifier{
		Client: b.Client, Inspector: inspector, Clock: clock.RealClock{}, Evidence: keeper, Logs: logs,
	}
	b.memory = Memory{}
}

func (b *bench) dial(_ context.Context, _, address string) (net.Conn, error) {
	ip, _, err := net.SplitHostPort(address)
	near, far := net.Pipe()
	go func() {
		defer func() { _ = far.Close() }()
		request, err := http.ReadRequest(bufio.NewReader(far))
		if err != nil {
			return
		}
		b.mutex.Lock()
		status := b.status(ip, request.URL.Path, len(b.received[ip]))
		b.received[ip] = append(b.received[ip], request.URL.Path)
		b.mutex.Unlock()
		if status == hang {
			_, _ = io.Copy(io.Discard, far)
		}
		_, _ = fmt.Fprintf(far, "HTTP/1.1 %d Status\r\n\r\nhush-body of %s", status, ip)
	}()
	return near, err
}

func get(path string) v1beta3.GateRequest {
	return v1beta3.GateRequest{Name: path[1:], Port: 8080, Path: path}
}

// verifying creates a service with an old gateway and a canary.
func (b *bench) verifying(namespace, name string, requests ...v1beta3.GateRequest) types.NamespacedName {
	object := func(name string, owner client.Object, kind string) metav1.ObjectMeta {
		meta := metav1.ObjectMeta{Namespace: namespace, Name: name, UID: types.UID(namespace + name + kind)}
		if owner != nil {
			meta.Labels = map[string]string{datapower.ServiceLabel: owner.GetName()}
			meta.OwnerReferences = []metav1.OwnerReference{{Kind: kind, UID: owner.GetUID(), Controller: new(true)}}
		}
		return meta
	}
	service := &v1beta3.DataPowerService{ObjectMeta: object(name, nil, "")}
	timeout := int32(benchTimeout.Seconds())
	service.Spec.RolloutGate = &v1beta3.RolloutGate{TimeoutSeconds: &timeout, Requests: requests}
	set := &appsv1.StatefulSet{ObjectMeta: object(name, service, "DataPowerService")}
	set.Status.UpdateRevision = name + "-new"
	plan, err := json.Marshal(rolloutstate.Plan{
		State: rolloutstate.Verifying, Hash: "hash", Stable: name + "-old", Desired: name + "-new",
		Policy: rolloutstate.PolicyOf(service, false),
	})
	require.NoError(b, err)
	set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(plan)}
	objects := []client.Object{
		service, set, &v1beta1.DataPowerRollout{ObjectMeta: object(name+"-new", service, "DataPowerService")},
	}
	for ordinal, ip := range []string{oldIP, canaryIP} {
		pod := &corev1.Pod{ObjectMeta: object(fmt.Sprint(name, "-", ordinal), set, "StatefulSet")}
		pod.Labels[appsv1.ControllerRevisionHashLabelKey] = name + "-old"
		pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, PodIP: ip, Conditions: []corev1.PodCondition{
			{Type: corev1.ContainersReady, Status: corev1.ConditionTrue},
			{Type: corev1.PodReady, Status: corev1.ConditionTrue},
		}}
		if ip == canaryIP {
			pod.Labels[appsv1.ControllerRevisionHashLabelKey] = name + "-new"
			pod.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: datapower.PodConditionRolloutGate}}
			pod.Status.Conditions[1].Status = corev1.ConditionFalse
		}
		objects = append(objects, pod)
	}
	for _, created := range objects {
		require.NoError(b, b.Create(b.Context(), created))
	}
	return client.ObjectKeyFromObject(service)
}

// edit changes an object of the namespace shop.
func edit[T client.Object](b *bench, name string, object T, change func(T)) {
	require.NoError(b, b.Get(b.Context(), client.ObjectKey{Namespace: "shop", Name: name}, object))
	change(object)
	require.NoError(b, b.Update(b.Context(), object))
}

// editPlan changes the plan of StatefulSet shop/gw.
func (b *bench) editPlan(change func(*rolloutstate.Plan)) {
	edit(b, "gw", &appsv1.StatefulSet{}, func(set *appsv1.StatefulSet) {
		plan := rolloutstate.PlanOf(set)
		change(&plan)
		encoded, err := json.Marshal(plan)
		require.NoError(b, err)
		set.Annotations[datapower.RolloutPlanAnnotation] = string(encoded)
	})
}

// restartCanary begins another run of the container of pod shop/gw-1.
func (b *bench) restartCanary() {
	pod := &corev1.Pod{}
	require.NoError(b, b.Get(b.Context(), client.ObjectKey{Namespace: "shop", Name: "gw-1"}, pod))
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{
		{Name: datapower.ContainerName, ContainerID: pod.ResourceVersion},
	}
	require.NoError(b, b.Status().Update(b.Context(), pod))
}

func (b *bench) send(key types.NamespacedName) {
	if _, err := b.sender.Reconcile(b.Context(), ctrl.Request{NamespacedName: key}); err != nil {
		b.Error(err)
	}
}

// verify runs the verifier once, and returns its wait.
func (b *bench) verify(g Gateways) time.Duration {
	require.NoError(b, b.verifier.OpenGates(b.Context(), g, &b.memory))
	_, current := b.read(client.ObjectKeyFromObject(g.Service))
	wait, err := b.verifier.Verify(b.Context(), g, current, &b.memory)
	require.NoError(b, err)
	return wait
}

// gate runs the gate once, and returns the verdict.
func (b *bench) gate(key types.NamespacedName) rolloutstate.Verdict {
	g, _ := b.read(key)
	b.verify(g)
	_, current := b.read(key)
	return rolloutstate.VerdictOf(current)
}

func (b *bench) read(key types.NamespacedName) (Gateways, *v1beta1.DataPowerRollout) {
	g := Gateways{Service: &v1beta3.DataPowerService{}, Set: &appsv1.StatefulSet{}}
	g.Connect = func(context.Context, *corev1.Pod) (*gateway.Client, peering.Problem) { return nil, b.problem }
	require.NoError(b, b.Get(b.Context(), key, g.Service))
	require.NoError(b, b.Get(b.Context(), key, g.Set))
	var err error
	g.Pods, err = inspection.Pods(b.Context(), b.Client, g.Set)
	require.NoError(b, err)
	current := &v1beta1.DataPowerRollout{}
	require.NoError(b, b.Get(b.Context(), client.ObjectKey{Namespace: key.Namespace, Name: key.Name + "-new"}, current))
	return g, current
}

// decide runs both controllers every second until there is a verdict, and returns how long that took.
func (b *bench) decide(key types.NamespacedName, between ...func()) (rolloutstate.Verdict, time.Duration) {
	for start := time.Now(); ; time.Sleep(time.Second) {
		require.Less(b, time.Since(start), 3*benchTimeout, "the gate has not decided")
		b.send(key)
		if verdict := b.gate(key); verdict != (rolloutstate.Verdict{}) {
			return verdict, time.Since(start)
		}
		for _, action := range between {
			action()
		}
	}
}
