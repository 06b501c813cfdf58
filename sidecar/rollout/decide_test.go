package rollout_test

import (
	"fmt"
	"net/netip"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

// podState is a pod in a few words: its revision, and why its container waits.
type podState struct {
	revision, waiting string
	ready, ending     bool
}

var (
	old    = podState{revision: "old", ready: true}
	latest = podState{revision: "new", ready: true}
	broken = podState{revision: "old", waiting: "ErrImagePull"}
)

func stateOf(pods ...podState) rollout.State {
	state := rollout.State{Set: &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Replicas: new(int32(len(pods)))}}, Overdue: func(peering.Wait) bool { return false }}
	state.Set.Status.UpdateRevision = "new"
	for ordinal, pod := range pods {
		name := fmt.Sprintf("gw-%d", ordinal)
		object := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID(name), Labels: map[string]string{"controller-revision-hash": pod.revision}}}
		if pod.waiting != "" {
			object.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "datapower", State: corev1.ContainerState{
				Waiting: &corev1.ContainerStateWaiting{Reason: pod.waiting}}}}
		}
		state.Pods = append(state.Pods, object)
		state.Gateways = append(state.Gateways, &peering.Gateway{Name: name, UID: object.UID, Ready: pod.ready, Running: true, Terminating: pod.ending})
	}
	return state
}

func TestDecide(t *testing.T) {
	tests := map[string]struct {
		state   rollout.State
		deleted string
		reason  string
	}{
		"the highest gateway is first": {stateOf(old, old, old), "gw-2",
			datapower.ReasonReplacingGateway},
		"the next one waits until a new gateway is ready": {stateOf(old, old, podState{revision: "new"}), "",
			datapower.ReasonGatewayStarting},
		"a gateway that cannot start stops the rollout": {stateOf(old, old,
			podState{revision: "new", waiting: "ErrImagePull"}), "", datapower.ReasonGatewayFailed},
		"a correction begins at the gateway that is broken": {stateOf(old, old, broken), "gw-2",
			datapower.ReasonReplacingGateway},
		"of several broken ones, the lowest is first": {stateOf(old, broken, broken), "gw-1",
			datapower.ReasonReplacingGateway},
		"the next one waits until the last pod is gone": {stateOf(old, old,
			podState{revision: "old", ready: true, ending: true}), "", datapower.ReasonReplacingGateway},
		"an outdated gateway that is not ready is first": {stateOf(old, podState{revision: "old"}, old), "gw-1",
			datapower.ReasonReplacingGateway},
		"it is complete when all gateways have the revision": {stateOf(latest, latest, latest), "",
			datapower.ReasonRolloutComplete},
		"paused, it replaces no running gateway": {with(stateOf(old, old, old),
			func(s *rollout.State) { s.Paused = true }), "", datapower.ReasonRolloutPausedByUser},
		"paused, it still replaces a broken one": {with(stateOf(old, old, broken),
			func(s *rollout.State) { s.Paused = true }), "gw-2", datapower.ReasonReplacingGateway},
		"it replaces a gateway that is not ready although its peers miss it": {
			with(stateOf(old, podState{revision: "old"}, latest),
				func(s *rollout.State) { s.Reason = datapower.ReasonPeeringNotHealthy }),
			"gw-1", datapower.ReasonReplacingGateway,
		},
		"a gateway that does not become ready in time stops the rollout": {
			with(stateOf(old, old, podState{revision: "new"}),
				func(s *rollout.State) { s.Overdue = func(peering.Wait) bool { return true } }),
			"", datapower.ReasonGatewayFailed,
		},
		"it waits for a healthy peering": {with(stateOf(old, old, old),
			func(s *rollout.State) { s.Reason = datapower.ReasonPeeringNotHealthy }), "",
			datapower.ReasonPeeringNotHealthy},
		"a pod that is missing is created by Kubernetes first": {with(stateOf(old, old),
			func(s *rollout.State) { s.Set.Spec.Replicas = new(int32(3)) }), "", datapower.ReasonReplacingGateway},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			step := rollout.Decide(test.state)
			deleted := ""
			if step.Delete != nil {
				deleted = step.Delete.Name
			}
			assert.Equal(t, test.deleted, deleted)
			assert.Equal(t, test.reason, step.Reason)
		})
	}
}

func TestASurplusPodDoesNotStandInForAMissingOne(t *testing.T) {
	state := stateOf(old, latest, latest)
	state.Pods[1].Name, state.Pods[2].Name = "gw-2", "gw-3"
	assert.Nil(t, rollout.Decide(state).Delete, "gw-1 is missing")
}

func with(state rollout.State, change func(*rollout.State)) rollout.State {
	change(&state)
	return state
}

func TestAFailingSideContainerDoesNotEndAGateway(t *testing.T) {
	state := stateOf(old, old, old)
	for _, pod := range state.Pods {
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{
			{Name: "datapower", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
			{Name: "snmp-exporter", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}},
		}
	}
	assert.Nil(t, rollout.Broken(state.Set, state.Pods))
}

func TestOnlyOneBrokenPodEndsAtATime(t *testing.T) {
	state := stateOf(broken, broken)
	state.Pods[0].DeletionTimestamp = new(metav1.Now())
	assert.Nil(t, rollout.Broken(state.Set, state.Pods))
}

func TestABrokenPodBelowThePartitionIsKept(t *testing.T) {
	state := stateOf(broken, latest)
	assert.Equal(t, "gw-0", rollout.Broken(state.Set, state.Pods).Name)
	state.Set.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{Partition: new(int32(1))}
	assert.Nil(t, rollout.Broken(state.Set, state.Pods))
}

func TestAPodThatIsNotReadyBlocksOnlyAnOrderedUpdate(t *testing.T) {
	state := stateOf(old, old, old)
	for ordinal, pod := range state.Pods {
		ready := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue}
		if ordinal == 1 {
			ready.Status = corev1.ConditionFalse
		}
		pod.Status.Conditions = []corev1.PodCondition{ready}
	}
	assert.Equal(t, "gw-1", rollout.Blocking(state.Set, state.Pods).Name)
	state.Set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
	assert.Nil(t, rollout.Blocking(state.Set, state.Pods), "Kubernetes does not wait for it")
	state.Set.Spec.PodManagementPolicy = appsv1.OrderedReadyPodManagement
	state.Pods[2].Labels["controller-revision-hash"], state.Pods[2].Status.Conditions = "new", nil
	assert.Nil(t, rollout.Blocking(state.Set, state.Pods), "the new gateway starts first")
}

func TestEachUnreadyPodGetsTheChangeWhileTheLastGatewayIsKept(t *testing.T) {
	state := stateOf(old, latest, old, old)
	state.Set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
	state.Set.Annotations = map[string]string{"datapower.ibm.com/rollout-plan": `{"hash":"h","lastGateway":"gw-3"}`}
	for _, want := range []int{0, 2} {
		assert.Same(t, state.Pods[want], rollout.Blocking(state.Set, state.Pods))
		state.Pods[want].DeletionTimestamp = &metav1.Time{} // The node is lost, so the pod stays.
	}
	assert.Nil(t, rollout.Blocking(state.Set, state.Pods))
}

func TestAPeeringThatDoesNotHealStopsTheRollout(t *testing.T) {
	state := stateOf(old, old, latest)
	key := peering.Key{Domain: "apiconnect", Name: "gwd"}
	addresses := []netip.Addr{netip.MustParseAddr("10.0.0.1"), netip.MustParseAddr("10.0.0.2"), netip.MustParseAddr("10.0.0.3")}
	for ordinal, gw := range state.Gateways {
		gw.Address, gw.Outdated = addresses[ordinal], ordinal < 2
		member := peering.Member{}
		for other, address := range addresses[:2] { // the new gateway joins nobody
			member.Rows = append(member.Rows, peering.Row{Address: address, Up: ordinal < 2, Primary: other == 0})
		}
		if ordinal == 2 {
			member.Rows = []peering.Row{{Address: gw.Address, Up: true}}
		}
		gw.Peerings = map[peering.Key]peering.Member{key: member}
	}
	step := rollout.Decide(state)
	assert.Equal(t, datapower.ReasonPeeringNotHealthy, step.Reason)
	assert.False(t, step.Stopped)
	state.Overdue = func(peering.Wait) bool { return true }
	step = rollout.Decide(state)
	assert.Nil(t, step.Delete, "it never ends a quorum")
	assert.True(t, step.Stopped)
	assert.Contains(t, step.Message, "kubectl delete pod gw-2")
}

func TestAnExtraPodThatCannotBeInspectedIsKeptWithACommand(t *testing.T) {
	state := stateOf(old, podState{revision: "new"}, latest)
	state.Set.Spec.Replicas = new(int32(2))
	state.Plan.FreesRoom = true
	state.Overdue = func(peering.Wait) bool { return true }
	for _, gw := range state.Gateways {
		gw.Replicas = 2
	}
	step := rollout.Decide(state)
	assert.Nil(t, step.Delete)
	assert.Contains(t, step.Message, "to give up the pod's data instead, run kubectl delete pod gw-2")
}

func TestTheStepNamesTheOrdinalOfTheMissingPod(t *testing.T) {
	state := stateOf(old, latest, latest)
	state.Pods, state.Gateways = slices.Delete(state.Pods, 1, 2), slices.Delete(state.Gateways, 1, 2)
	assert.EqualValues(t, 1, rollout.Decide(state).Ordinal)
}
