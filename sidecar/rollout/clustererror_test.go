// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

func TestTheStepSaysThatTheGateWaitsForTheAPIServer(t *testing.T) {
	state := stateOf(old, podState{revision: "new"})
	state.Pods[1].Status.Conditions = []corev1.PodCondition{
		{Type: datapower.PodConditionRolloutGate, Status: corev1.ConditionFalse, Reason: datapower.ReasonClusterError},
	}
	state.Pods[1].Status.Conditions[0].Message = "denied by the policy frozen"
	step := rollout.Decide(state)
	assert.Equal(t, "waiting to check gw-1: denied by the policy frozen", step.Message)
	assert.False(t, step.Stopped)
}
