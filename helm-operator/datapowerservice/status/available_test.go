// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestAStartBehindTheGateIsAnOutageOnlyAfterARejection(t *testing.T) {
	const waiting = `status: {conditions: [{type: ContainersReady, status: "True"},
  {type: datapower.ibm.com/rollout-gate, status: "False", reason: RequestFailed, message: connection refused}]}`
	for verdict, want := range map[string]string{"": "GatewaysStarting", "RequestFailed": "Outage"} {
		in := healthy(t, set("status: {readyReplicas: 0}"), pod(0, waiting))
		in.StatefulSet.Annotations = map[string]string{
			datapower.RolloutPlanAnnotation: `{"hash": "a", "verdict": {"reason": "` + verdict + `"}}`,
		}
		assert.Equal(t, want, find(Compute(in).Conditions, datapower.ConditionAvailable).Reason)
	}
}
