// SPDX-License-Identifier: Apache-2.0

package verifier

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
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestOnlyALastingConnectionFailureReachesThePod(t *testing.T) {
	current := &v1beta1.DataPowerRollout{}
	current.Annotations = map[string]string{gate.ManageableAnnotation: "true"}
	policy := rolloutstate.Policy{Gate: &v1beta3.RolloutGate{}}
	for condition, state := range map[corev1.PodConditionType]rolloutstate.State{
		datapower.PodConditionRolloutGate: rolloutstate.Verifying,
		datapower.PodConditionObjectsUp:   rolloutstate.Progressing,
	} {
		plan, err := json.Marshal(rolloutstate.Plan{State: state, Hash: "hash", Policy: policy})
		require.NoError(t, err)
		pod, set := &corev1.Pod{}, &appsv1.StatefulSet{}
		require.NoError(t, yaml.Unmarshal([]byte(`
metadata: {name: gw-0}
status:
  phase: Running
  conditions: [{type: Ready, status: "True"}, {type: ContainersReady, status: "True"}]
  containerStatuses: [{name: datapower, containerID: run}]`), pod))
		set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(plan)}
		clock, memory := clocktesting.NewFakePassiveClock(time.Unix(1000, 0)), &Memory{isChanged: true}
		v := Verifier{Client: fake.NewClientBuilder().WithObjects(pod).Build(), Clock: clock}
		g := Gateways{Service: &v1beta3.DataPowerService{}, Set: set, Pods: []*corev1.Pod{pod}}
		g.Connect = func(context.Context, *corev1.Pod) (*gateway.Client, peering.Problem) {
			return nil, inspection.ProblemOf(true, gateway.ErrRefused)
		}
		for end := clock.Now().Add(10 * time.Second); clock.Now().Before(end); {
			wait, err := v.Verify(t.Context(), g, current, memory)
			require.NoError(t, err)
			require.Empty(t, gatewaypod.Condition(pod, condition).Message, condition)
			require.Positive(t, wait, "the operator tries again")
			clock.SetTime(clock.Now().Add(wait))
		}
		_, err = v.Verify(t.Context(), g, current, memory)
		require.NoError(t, err)
		assert.Contains(t, gatewaypod.Condition(pod, condition).Message, "enable rest-mgmt", condition)
	}
}
