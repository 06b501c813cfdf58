//go:build slow

package monitor_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/fleettest"
)

const debounce = 1500 * time.Millisecond

// service is the DataPowerService gw with three gateways and two peerings, alone in its namespace.
type service struct {
	*env.Env
	mutex sync.Mutex
	seen  []state
	// recorded counts the writes of the sidecar about gateways: facts on pods, pods to delete and rollouts.
	recorded int
}

// state is a status of the monitor, and when it came.
type state struct {
	v1beta2.DataPowerMonitorStatus
	at time.Time
}

// String is one line of the history that a failed test shows.
func (s state) String() string {
	line := fmt.Sprintf("%s pending=%t lastEvent=%q inProgress=%t", s.at.Format("15:04:05.000"), s.WorkPending, s.LastEvent, s.WorkInProgress)
	if health := meta.FindStatusCondition(s.Conditions, "PeeringHealthy"); health != nil && s.LastWork != nil {
		line += fmt.Sprintf(" result=%q resets=%d %s", s.LastWork.Result, s.LastWork.ResetsDone, health.Message)
	}
	return line + "\n"
}

// peered makes a service and the monitor that its user made first, and waits until all is well.
func peered(t *testing.T, namespace string, monitor ...string) *service {
	t.Helper()
	s := &service{Env: shared.In(t, namespace)}
	s.Apply(env.Monitor("gw", append([]string{
		fmt.Sprintf("{lifecycleDebounceMs: %d, monitorGatewayPeering: true}", debounce.Milliseconds())}, monitor...)...))
	s.Apply(env.Peered("gw", 2))
	s.healed(3)
	s.record()
	t.Cleanup(func() {
		checkLog(t)
		if !t.Failed() {
			s.Delete("dp/gw", "dpm/gw") // other tests get the machine, and count requests to gateways
		}
	})
	return s
}

// healed waits until so many gateways are linked to each other and nothing is left to do.
func (s *service) healed(replicas int) {
	s.Helper()
	fleettest.WaitHealed(s, fleet, s.Namespace, "gw", replicas, s.Patience)
	s.Becomes("dpm/gw", `{.status.phase} {.status.workPending} {.status.workInProgress} {.status.lastEvent} {.status.conditions[?(@.type=="PeeringHealthy")].status}`,
		"Running false false  True")
	require.NoError(s, fleet.Healed(s.Namespace, "gw"))
}

// rolledOut waits until all gateways are up to date.
func (s *service) rolledOut() {
	s.Helper()
	s.Ready("gw")
	s.Becomes("dpr/"+s.Field("statefulset/gw", ".status.updateRevision"), ".status.workComplete", "true")
}

// instance is the gateway in a pod.
func (s *service) instance(pod string) *gateway.Instance { return fleet.Instance(s.Namespace, pod) }

// lists reports whether a gateway lists an address among its peers.
func (s *service) lists(pod, address string) bool {
	for _, member := range s.instance(pod).Members() {
		for _, row := range member.Rows() {
			if row.Address == address {
				return true
			}
		}
	}
	return false
}

// facts are what the operator knows of the gateway in a pod.
func (s *service) facts(pod string) string {
	s.Helper()
	return s.Field("pod/"+pod, `.metadata.annotations.datapower\.ibm\.com/gateway`)
}

// lose deletes a pod whose successor gets another address. The returned function waits for it. A simulated node gives a freed
// address to its next pod, so the successor must go to another node.
func (s *service) lose(pod string) (replaced func()) {
	s.Helper()
	node, old := "node/"+s.Field("pod/"+pod, ".spec.nodeName"), s.instance(pod).Address()
	s.Patch(node, `{"spec":{"unschedulable":true}}`)
	s.Delete("pod/" + pod)
	return func() {
		s.Helper()
		defer s.Patch(node, `{"spec":{"unschedulable":false}}`)
		s.Eventually("a successor of "+pod, func() bool {
			now := s.instance(pod)
			return now != nil && now.Address() != old
		})
	}
}

// record collects the states of the monitor and counts the other writes of the sidecar until the test's end.
func (s *service) record() {
	s.Helper()
	pods := map[string]string{}
	s.watch(&v1beta2.DataPowerMonitorList{}, func(object client.Object) {
		s.seen = append(s.seen, state{object.(*v1beta2.DataPowerMonitor).Status, time.Now()})
	})
	s.watch(&v1beta1.DataPowerRolloutList{}, func(client.Object) { s.recorded++ })
	s.watch(&corev1.PodList{}, func(pod client.Object) {
		now := fmt.Sprint(pod.GetAnnotations()[datapower.GatewayAnnotation], pod.GetDeletionTimestamp())
		if before := pods[string(pod.GetUID())]; before != now {
			pods[string(pod.GetUID())] = now
			s.recorded++
		}
	})
}

// watch hands over each state of the objects of a kind.
func (s *service) watch(list client.ObjectList, observe func(client.Object)) {
	s.Helper()
	watching, err := s.Kube.Watch(s.Context(), list, client.InNamespace(s.Namespace))
	require.NoError(s, err)
	s.Cleanup(watching.Stop)
	go func() {
		for event := range watching.ResultChan() {
			if object, ok := event.Object.(client.Object); ok && event.Type != watch.Error {
				s.mutex.Lock()
				observe(object)
				s.mutex.Unlock()
			}
		}
	}()
}

// states are those recorded so far.
func (s *service) states() []state {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.seen
}

// checkWork requires that each work followed an event, but not before the pods were quiet for the debounce, and that no gateway
// without stale peers was reset.
func (s *service) checkWork(debounce time.Duration) {
	s.Helper()
	works, states := 0, s.states()
	for i, now := range states {
		assert.Equal(s, now.WorkPending, now.LastEvent != "", "%+v", now)
		if i == 0 || !now.WorkInProgress || states[i-1].WorkInProgress {
			continue
		}
		works++
		if assert.True(s, states[i-1].WorkPending, "work without an event:\n%v", states[:i+1]) {
			event, err := time.Parse(time.RFC3339, states[i-1].LastEvent)
			require.NoError(s, err)
			assert.GreaterOrEqual(s, now.at.Sub(event), debounce)
		}
	}
	assert.Positive(s, works)
	for _, reset := range fleet.Resets(s.Namespace, "gw") {
		assert.NotEmpty(s, reset.Stale, "needless: %+v", reset)
	}
}

// checkPrimariesLast requires that no primary was reset while another gateway of its peering listed stale peers. It holds for
// sure only if no more than one pod goes: another one's address may become stale in the moment of the reset.
func (s *service) checkPrimariesLast() {
	s.Helper()
	for _, reset := range fleet.Resets(s.Namespace, "gw") {
		if reset.Primary {
			assert.Empty(s, reset.Others, "another could have been reset first: %+v", reset)
		}
	}
}
