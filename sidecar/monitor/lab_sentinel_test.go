// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package monitor

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	simulator "github.com/datapower-operator/datapower-operator/test/gateway"
	backend "github.com/datapower-operator/datapower-operator/test/gateway/peering"
	"github.com/datapower-operator/datapower-operator/test/gateway/proxy"
)

// labConfig has the password helloworld.
const labConfig = `top; configure terminal;
user "admin"
  password-hashed "$1$12345678$8.nskQfP4gQ8tk5xw6Wa8/"
exit
rest-mgmt
  admin-state enabled
exit
gateway-peering "sessions"
  local-address eth0_ipv4_1
  enable-ssl off
# @PEERS@
exit
`

// labs numbers the loopback subnets.
var labs atomic.Int32

// lab runs the Reconciler in real time against gateways with real Redis and Sentinel. The API server is a fake, and the lab plays
// StatefulSet controller and kubelet.
type lab struct {
	*testing.T
	r       *Reconciler
	key     types.NamespacedName
	queue   queue
	host    *simulator.Host
	variant backend.Variant
	subnet  string
	begun   time.Time
	tasks   sync.WaitGroup
	// boot is the time from the start of a container until its gateway runs.
	boot time.Duration
	// isGateClosed keeps the gateways that start from becoming ready.
	isGateClosed atomic.Bool
	// readsSigns makes a gateway wait for a sign that permits its start, as with spec.peering.
	readsSigns bool
	// old are the entries that all members had at the start.
	old []string

	mutex sync.Mutex
	pods  []labPod
	made  int
	// history has the events, conditions and commands so far.
	history []string
}

type labPod struct {
	address  string
	instance *simulator.Instance
}

func newLab(t *testing.T, replicas int, variant string) *lab {
	l := &lab{T: t, subnet: fmt.Sprintf("127.82.%d.", labs.Add(1)), begun: time.Now(), pods: make([]labPod, replicas)}
	var err error
	l.variant, err = backend.ParseVariant(variant)
	require.NoError(t, err)
	l.host, err = simulator.NewHost()
	require.NoError(t, err)
	tunnel, err := proxy.Listen("127.0.0.1:0", l.route)
	require.NoError(t, err)
	l.setUpOperator(tunnel.URL())
	t.Cleanup(func() {
		l.queue.ShutDown()
		l.tasks.Wait()
		for ordinal := range l.pods {
			l.kill(ordinal)
		}
		assert.NoError(t, errors.Join(l.host.Close(), tunnel.Close()))
	})
	l.setRevision("gw-1")
	for ordinal := range replicas {
		l.create(ordinal)
		l.start(ordinal)
	}
	for entry := range 100 {
		l.old = append(l.old, fmt.Sprint("old-", entry))
		require.NoError(t, l.member(0).Write(l.old[entry]))
	}
	l.await(time.Minute, l.whole)
	l.tasks.Go(l.operate)
	l.await(time.Minute, l.healthy)
	l.boot = 30 * time.Second
	return l
}

func (l *lab) setUpOperator(tunnel *url.URL) {
	service := &v1beta3.DataPowerService{}
	service.Spec.Users = []v1beta3.User{{Name: "admin", PasswordSecret: "admin"}}
	r, monitor := reconcilerOf(l.T, service, interceptor.Funcs{
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.DeleteOption) error {
			err := c.Delete(ctx, o)
			if pod, is := o.(*corev1.Pod); is && err == nil {
				l.notify()
				l.tasks.Go(func() { l.terminate(int(pod.Name[len("gw-")] - '0')) })
			}
			return err
		},
		Patch: patchPodMetadata,
	})
	recorder := events.NewFakeRecorder(1000)
	r.Clock, r.Rollout.Clock, r.Recorder, r.Rollout.Recorder = clock.RealClock{}, clock.RealClock{}, recorder, recorder
	r.Inspector.Options.Proxy = http.ProxyURL(tunnel)
	l.r, l.key = r, client.ObjectKeyFromObject(monitor)
	l.queue = workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[ctrl.Request]())
	require.NoError(l, r.Client.Create(l.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "admin"}, Data: map[string][]byte{"password": []byte("helloworld")},
	}))
}

// operate is the controller's worker.
func (l *lab) operate() {
	var health, stop string
	for {
		request, stopped := l.queue.Get()
		if stopped {
			return
		}
		result, err := l.r.Reconcile(context.Background(), request)
		assert.NoError(l, err)
		if l.queue.Done(request); result.RequeueAfter > 0 {
			l.queue.AddAfter(request, result.RequeueAfter)
		}
		for recorded := l.r.Recorder.(*events.FakeRecorder).Events; len(recorded) > 0; {
			l.note("%s", <-recorded)
		}
		if now := l.health(); now != health {
			health = now
			l.note("%s", health)
		}
		if now := l.stopOfRollout(); now != stop && now != "" {
			stop = now
			l.note("the rollout has stopped: %s", stop)
		}
	}
}

// stopOfRollout returns the message of a stopped rollout, or "". The event for it comes from the helm-operator, which
// the lab does not run.
func (l *lab) stopOfRollout() string {
	rollouts := &v1beta1.DataPowerRolloutList{}
	assert.NoError(l, l.r.Client.List(context.Background(), rollouts))
	for _, rollout := range rollouts.Items {
		step := meta.FindStatusCondition(rollout.Status.Conditions, datapower.ConditionProgressing)
		isStopped := step != nil && step.Status == metav1.ConditionFalse && !rollout.Status.WorkComplete
		if isStopped {
			return step.Message
		}
	}
	return ""
}

func (l *lab) note(format string, arguments ...any) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.history = append(l.history, fmt.Sprintf(format, arguments...))
	l.Logf("%3.0f s: %s", time.Since(l.begun).Seconds(), l.history[len(l.history)-1])
}

func (l *lab) noted() string {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return strings.Join(l.history, "\n")
}

// sent counts the requests to gateways whose body has a text.
func (l *lab) sent(text string) (count int) {
	for _, request := range l.host.Requests().Since(0) {
		count += strings.Count(request.Body, text)
	}
	return count
}

func (l *lab) notify() {
	l.r.memories.of(l.key, l.r.Clock).events.notify(time.Now())
	l.queue.Add(ctrl.Request{NamespacedName: l.key})
}

func (l *lab) snapshot() []labPod {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return slices.Clone(l.pods)
}

func (l *lab) route(endpoint string) (func(net.Conn), error) {
	for _, pod := range l.snapshot() {
		if pod.instance != nil && strings.HasPrefix(endpoint, pod.address+":") {
			return pod.instance.Route(v1beta2.DefaultRestManagementPort)
		}
	}
	return nil, proxy.ErrRefused
}

// member returns a disabled one while the gateway does not run.
func (l *lab) member(ordinal int) *backend.Member {
	if pods := l.snapshot(); ordinal < len(pods) && pods[ordinal].instance != nil {
		return pods[ordinal].instance.Member("default", "sessions")
	}
	return &backend.Member{}
}

// sleep returns false when the test is over.
func (l *lab) sleep(pause time.Duration) bool {
	select {
	case <-time.After(pause):
		return true
	case <-l.Context().Done():
		return false
	}
}

func (l *lab) await(timeout time.Duration, check func() error) {
	l.Helper()
	err := check()
	for deadline := time.Now().Add(timeout); err != nil && time.Now().Before(deadline); err = check() {
		time.Sleep(500 * time.Millisecond)
	}
	if err != nil {
		for ordinal := range l.pods {
			l.Logf("gw-%d lists %+v", ordinal, l.member(ordinal).Rows())
		}
	}
	require.NoError(l, err)
}

func (l *lab) awaitNote(timeout time.Duration, text string) {
	l.Helper()
	l.await(timeout, func() error {
		if !strings.Contains(l.noted(), text) {
			return fmt.Errorf("no %q", text)
		}
		return nil
	})
}

func (l *lab) hasData(ordinal int) bool {
	return sets.New(l.member(ordinal).Entries()...).HasAll(l.old...)
}

// replicated checks that there is one primary, and that all members have the old entries and one that is written now.
func (l *lab) replicated() error {
	primaries, probe := 0, fmt.Sprint("probe-", time.Now().UnixNano())
	for ordinal := range l.pods {
		if !l.hasData(ordinal) {
			return fmt.Errorf("gw-%d lacks data", ordinal)
		}
		if l.member(ordinal).IsPrimary() {
			primaries++
		}
	}
	if primaries != 1 {
		return fmt.Errorf("%d primaries", primaries)
	}
	err := l.member(0).Write(probe)
	time.Sleep(200 * time.Millisecond)
	for ordinal := range l.pods {
		if err == nil && !slices.Contains(l.member(ordinal).Entries(), probe) {
			err = fmt.Errorf("gw-%d does not replicate", ordinal)
		}
	}
	return err
}

// whole also checks that each member lists exactly the pods.
func (l *lab) whole() error {
	pods := l.snapshot()
	for ordinal := range pods {
		rows := l.member(ordinal).Rows()
		if len(rows) != len(pods) || slices.ContainsFunc(rows, func(row backend.Row) bool {
			return !row.Up || !slices.ContainsFunc(pods, func(pod labPod) bool { return pod.address == row.Address })
		}) {
			return fmt.Errorf("gw-%d does not list exactly the pods", ordinal)
		}
	}
	return l.replicated()
}

// healthy also checks that the monitor says so.
func (l *lab) healthy() error {
	if health := l.health(); !strings.HasPrefix(health, "idle PeeringHealthy=True") {
		return errors.New(health)
	}
	return l.whole()
}

func (l *lab) health() string {
	monitor, state := &v1beta2.DataPowerMonitor{}, "idle"
	assert.NoError(l, l.r.Client.Get(context.Background(), l.key, monitor))
	if monitor.Status.WorkPending || monitor.Status.WorkInProgress {
		state = "busy"
	}
	condition := meta.FindStatusCondition(monitor.Status.Conditions, datapower.ConditionPeeringHealthy)
	health := ptr.Deref(condition, metav1.Condition{})
	return fmt.Sprintf("%s PeeringHealthy=%s %s: %s", state, health.Status, health.Reason, health.Message)
}

// load writes 20 entries a second, through each member in turn. The result ends it, and counts the acknowledged ones that are lost.
func (l *lab) load() (stop func() (lost, refused int)) {
	var stopped atomic.Bool
	acknowledged, refused, done := sets.New[string](), 0, make(chan struct{})
	l.tasks.Go(func() {
		defer close(done)
		for count := 0; l.sleep(50*time.Millisecond) && !stopped.Load(); count++ {
			entry, member := fmt.Sprint("new-", count), l.member(count%len(l.pods))
			if member.Write(entry) == nil {
				acknowledged.Insert(entry)
			} else if member.Enabled() {
				refused++
			}
		}
	})
	return func() (int, int) {
		stopped.Store(true)
		<-done
		l.await(time.Minute, l.replicated)
		require.NotEmpty(l, acknowledged)
		lost := len(acknowledged.Difference(sets.New(l.member(0).Entries()...)))
		l.note("measured: %d switchovers; writes: %d acknowledged, %d lost, %d refused",
			l.sent(gateway.ActionSwitchPrimary), len(acknowledged), lost, refused)
		return lost, refused
	}
}
