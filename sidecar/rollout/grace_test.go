// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/objectstatus"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestOnlyALastingConnectionFailureReachesThePod(t *testing.T) {
	gate, current := &v1beta3.RolloutGate{}, &v1beta1.DataPowerRollout{}
	current.Annotations = map[string]string{manageableAnnotation: "true"}
	plan, err := json.Marshal(rolloutstate.Plan{Hash: "hash", Policy: rolloutstate.Policy{Gate: gate}})
	require.NoError(t, err)
	type checkFunc func(*Roller, Gateways, *GateMemory) (time.Duration, error)
	for condition, check := range map[corev1.PodConditionType]checkFunc{
		datapower.PodConditionRolloutGate: func(r *Roller, g Gateways, memory *GateMemory) (time.Duration, error) {
			plan := rolloutstate.Plan{Policy: rolloutstate.Policy{Gate: gate}}
			return r.verify(t.Context(), g, plan, current, memory)
		},
		datapower.PodConditionObjectsUp: func(r *Roller, g Gateways, memory *GateMemory) (time.Duration, error) {
			return r.warn(t.Context(), g, memory)
		},
	} {
		pod, set := &corev1.Pod{}, &appsv1.StatefulSet{}
		require.NoError(t, yaml.Unmarshal([]byte(`
metadata: {name: gw-0}
status:
  phase: Running
  conditions: [{type: Ready, status: "True"}, {type: ContainersReady, status: "True"}]
  containerStatuses: [{name: datapower, containerID: run}]`), pod))
		set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(plan)}
		clock, memory := clocktesting.NewFakePassiveClock(time.Unix(1000, 0)), &GateMemory{changed: true}
		r := &Roller{Client: fake.NewClientBuilder().WithObjects(pod).Build(), Clock: clock}
		g := Gateways{Service: &v1beta3.DataPowerService{}, Set: set, Pods: []*corev1.Pod{pod}}
		g.Connect = func(context.Context, *corev1.Pod) (*gateway.Client, peering.Problem) {
			return nil, inspection.ProblemOf(true, gateway.ErrRefused)
		}
		for end := clock.Now().Add(connectionGrace); clock.Now().Before(end); {
			wait, err := check(r, g, memory)
			require.NoError(t, err)
			require.Empty(t, gatewaypod.Condition(pod, condition).Message, condition)
			require.Positive(t, wait, "the operator tries again")
			clock.SetTime(clock.Now().Add(wait))
		}
		_, err := check(r, g, memory)
		require.NoError(t, err)
		assert.Contains(t, gatewaypod.Condition(pod, condition).Message, "enable rest-mgmt", condition)
	}
}

func TestEachRunOfAContainerGetsOneGracePeriod(t *testing.T) {
	pod, start := &corev1.Pod{}, time.Unix(1000, 0)
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: datapower.ContainerName, ContainerID: "first"}}
	down, grace := reading{down: []objectstatus.Finding{{}}}, &startGrace{}
	assert.True(t, grace.covers(pod, down, start))
	assert.False(t, grace.covers(pod, reading{}, start.Add(time.Minute)))
	assert.False(t, grace.covers(pod, down, start.Add(2*time.Minute)), "the fault comes and goes")
	pod.Status.ContainerStatuses[0].ContainerID = "second"
	assert.True(t, grace.covers(pod, down, start.Add(3*time.Minute)))
}
