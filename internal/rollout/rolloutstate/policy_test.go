// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestAChartValueGivesNoExtraPodToAServiceWithAConflict(t *testing.T) {
	for name, c := range map[string]struct {
		spec   v1beta3.DataPowerServiceSpec
		surges bool
	}{
		"no conflict":       {surges: true},
		"ephemeral storage": {v1beta3.DataPowerServiceSpec{Storage: []v1beta3.Storage{{Type: "ephemeral"}}}, true},
		"a volume":          {spec: v1beta3.DataPowerServiceSpec{Storage: []v1beta3.Storage{{Type: "persistent"}}}},
		"a peering":         {spec: v1beta3.DataPowerServiceSpec{Peering: []v1beta3.Peering{{Name: "a"}}}},
		"an HPA": {
			spec: v1beta3.DataPowerServiceSpec{PodAutoScaling: &v1beta3.PodAutoScaling{Method: "HPA"}},
		},
	} {
		c.spec.UpdateStrategy = &v1beta3.UpdateStrategy{Mode: "automatic", MaxSurge: new(int32(1))}
		policy := PolicyOf(&v1beta3.DataPowerService{Spec: c.spec}, false)
		assert.Equal(t, Policy{Surge: c.surges, Operated: c.surges}, policy, name)
	}
}

func TestARejectionEndsWithOtherSettingsOrPorts(t *testing.T) {
	policy := Policy{Gate: &v1beta3.RolloutGate{}, Ports: []int32{8080}}
	verdict := Reject(policy.Gate, "PortClosed", "")
	verdict.Port = 8080
	assert.True(t, verdict.Under(policy).Rejected())
	assert.Zero(t, verdict.Under(Policy{Gate: policy.Gate, Ports: []int32{8008}}))
	patient := &v1beta3.RolloutGate{TimeoutSeconds: new(int32(600))}
	assert.Zero(t, verdict.Under(Policy{Gate: patient, Ports: policy.Ports}))
	assert.Zero(t, verdict.Under(Policy{}))
}

// policyWith returns the policy of a gate that has one request for each body.
func policyWith(bodies ...string) Policy {
	service := &v1beta3.DataPowerService{}
	service.Spec.RolloutGate = &v1beta3.RolloutGate{TimeoutSeconds: new(int32(120))}
	for _, body := range bodies {
		service.Spec.RolloutGate.Requests = append(service.Spec.RolloutGate.Requests, v1beta3.GateRequest{Body: body})
	}
	return PolicyOf(service, false)
}

func TestThePlanHasOnlyADigestOfTheRequests(t *testing.T) {
	encoded, err := json.Marshal(policyWith("confidential"))
	require.NoError(t, err)
	assert.Regexp(t, `^{"gate":{"timeoutSeconds":120},"requests":"[0-9a-f]{32}","operated":true}$`, string(encoded))
}

func TestAGateWithoutRequestsKeepsItsPolicyAndItsStoredVerdicts(t *testing.T) {
	encoded, err := json.Marshal(policyWith())
	require.NoError(t, err)
	assert.JSONEq(t, `{"gate":{"timeoutSeconds":120},"operated":true}`, string(encoded))
	released := Verdict{Reason: "ObjectsDown", Settings: "55c488aa"}
	assert.Equal(t, released, released.Under(policyWith()))
}

func TestAVerdictHoldsOnlyForItsRequests(t *testing.T) {
	for _, made := range []Policy{policyWith(), policyWith("a")} {
		for _, verdict := range []Verdict{{Passed: true}, Reject(made.Gate, "RequestFailed", "why")} {
			verdict.Requests = made.Requests
			assert.Equal(t, verdict, verdict.Under(made))
			assert.Zero(t, verdict.Under(policyWith("b")))
		}
	}
}
