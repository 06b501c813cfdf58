package monitortest

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// Debounce is the lifecycleDebounceMs of a service that [Cluster.Peered] makes.
const Debounce = 1500 * time.Millisecond

// Service is the DataPowerService gw, alone in its namespace.
type Service struct {
	*env.Env
	fleet *gateway.Fleet
	mutex sync.Mutex
	seen  []State
	// recorded counts the writes of the sidecar about gateways: facts on pods, pods to delete and rollouts.
	recorded int
}

// State is a status of the monitor, and when it came.
type State struct {
	v1beta2.DataPowerMonitorStatus
	// At is when the test received the status.
	At time.Time
}

// String is one line of the history that a failed test shows.
func (s State) String() string {
	line := fmt.Sprintf("%s pending=%t lastEvent=%q inProgress=%t",
		s.At.Format("15:04:05.000"), s.WorkPending, s.LastEvent, s.WorkInProgress)
	if health := meta.FindStatusCondition(s.Conditions, "PeeringHealthy"); health != nil && s.LastWork != nil {
		line += fmt.Sprintf(" result=%q resets=%d %s", s.LastWork.Result, s.LastWork.ResetsDone, health.Message)
	}
	return line + "\n"
}

// Service returns the fixture for the service gw in a namespace. The test creates the DataPowerService itself.
func (c *Cluster) Service(t *testing.T, namespace string) *Service {
	t.Helper()
	e := c.In(t, namespace) // The fleet exists only after this call.
	return &Service{Env: e, fleet: c.Fleet}
}

// Peered makes a monitor, and then its service with three gateways and two peerings. It waits until all is well.
func (c *Cluster) Peered(t *testing.T, namespace string, monitor ...string) *Service {
	t.Helper()
	s := c.Service(t, namespace)
	spec := fmt.Sprintf("{lifecycleDebounceMs: %d, monitorGatewayPeering: true}", Debounce.Milliseconds())
	s.Apply(env.Monitor("gw", append([]string{spec}, monitor...)...))
	s.Apply(env.Peered("gw", 2))
	s.Healed(3)
	s.Record()
	t.Cleanup(func() {
		c.CheckLog(t)
		if !t.Failed() {
			s.Delete("dp/gw", "dpm/gw") // other tests get the machine, and count requests to gateways
		}
	})
	return s
}

// Healed waits until so many gateways are linked to each other and nothing is left to do.
func (s *Service) Healed(replicas int) {
	s.Helper()
	fleettest.WaitHealed(s, s.fleet, s.Namespace, "gw", replicas, s.Patience)
	const fields = `{.status.phase} {.status.workPending} {.status.workInProgress} {.status.lastEvent} ` +
		`{.status.conditions[?(@.type=="PeeringHealthy")].status}`
	s.Becomes("dpm/gw", fields, "Running false false  True")
	require.NoError(s, s.fleet.Healed(s.Namespace, "gw"))
}

// RolledOut waits until all gateways are up to date.
func (s *Service) RolledOut() {
	s.Helper()
	s.Ready("gw")
	s.Becomes("dpr/"+s.Field("statefulset/gw", ".status.updateRevision"), ".status.workComplete", "true")
}

// Instance is the gateway in a pod.
func (s *Service) Instance(pod string) *gateway.Instance { return s.fleet.Instance(s.Namespace, pod) }

// Facts are what the operator knows of the gateway in a pod.
func (s *Service) Facts(pod string) string {
	s.Helper()
	return s.Field("pod/"+pod, `.metadata.annotations.datapower\.ibm\.com/gateway`)
}

// Lose deletes a pod whose successor gets another address. The returned function waits for it. A simulated node
// gives a freed address to its next pod, so the successor must go to another node.
func (s *Service) Lose(pod string) (replaced func()) {
	s.Helper()
	node, old := "node/"+s.Field("pod/"+pod, ".spec.nodeName"), s.Instance(pod).Address()
	s.Patch(node, `{"spec":{"unschedulable":true}}`)
	s.Delete("pod/" + pod)
	return func() {
		s.Helper()
		defer s.Patch(node, `{"spec":{"unschedulable":false}}`)
		s.Eventually("a successor of "+pod, func() bool {
			now := s.Instance(pod)
			return now != nil && now.Address() != old
		})
	}
}

// Record collects the states of the monitor and counts the other writes of the sidecar until the test's end.
func (s *Service) Record() {
	s.Helper()
	pods := map[string]string{}
	s.watch(&v1beta2.DataPowerMonitorList{}, func(object client.Object) {
		s.seen = append(s.seen, State{object.(*v1beta2.DataPowerMonitor).Status, time.Now()})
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
func (s *Service) watch(list client.ObjectList, observe func(client.Object)) {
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

// States are those recorded so far.
func (s *Service) States() []State {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.seen
}

// Writes counts the recorded states of the monitor and the other recorded writes of the sidecar.
func (s *Service) Writes() int {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return len(s.seen) + s.recorded
}
