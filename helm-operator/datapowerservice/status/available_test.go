// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
)

func TestAStartBehindTheGateIsAnOutageOnlyAfterARejection(t *testing.T) {
	const waiting = `status: {conditions: [{type: ContainersReady, status: "True"},
  {type: datapower.ibm.com/rollout-gate, status: "False", reason: RequestFailed, message: connection refused}]}`
	for verdict, want := range map[string]string{"": "GatewaysStarting", "RequestFailed": "Outage"} {
		in := healthy(t, set("status: {readyReplicas: 0}"), pod(0, waiting))
		in.Pods[0].CreationTimestamp.Time = in.Now
		in.StatefulSet.Annotations = map[string]string{
			datapower.RolloutPlanAnnotation: `{"hash": "a", "verdict": {"reason": "` + verdict + `"}}`,
		}
		assert.Equal(t, want, find(Compute(in).Conditions, datapower.ConditionAvailable).Reason)
	}
}

func TestAServiceThatSelectsNoReadyGatewayIsNotAvailable(t *testing.T) {
	selects := func(revision string) func(*Input) {
		return func(in *Input) { in.Record.Arranged = &traffic.Arrangement{Selected: revision} }
	}
	started := reports(datapower.ConditionAvailable, "False", datapower.ReasonGatewaysStarting, "")
	refused := reports(datapower.ConditionReleaseFailed, "True", datapower.ReasonUpgradeError, "denied")
	const none = ": 3 of 3 gateways are ready, but the Service selects none of them"
	for want, changes := range map[string][]func(*Input){
		"True GatewaysReady: 3 of 3 gateways are ready": {selects("gw-new"), refused},
		"False GatewaysStarting" + none:                 {selects("gw-old"), started},
		"False Outage" + none:                           {selects("gw-old"), started, refused},
	} {
		in := healthy(t, append(changes, serves(0, "gw-new"))...)
		assert.Equal(t, want, computed(Compute(in), datapower.ConditionAvailable))
	}
}
