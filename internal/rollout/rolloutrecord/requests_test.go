// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// policyWith returns the policy of a gate whose requests have a digest.
func policyWith(requests string) Policy {
	return Policy{Gate: &v1beta3.RolloutGate{}, Requests: requests, Operated: true}
}

func TestAFirstInstallationWithRequestsWaitsForAVerdictOrTheUser(t *testing.T) {
	policy := policyWith("a")
	passed, rejected := Verdict{Passed: true}, rolloutstate.Reject(policy.Gate, "RequestFailed", "why")
	passed.Requests, rejected.Requests = policy.Requests, policy.Requests
	for name, c := range map[string]struct {
		policy            Policy
		verdict           Verdict
		accepted          string
		awaits, isAllowed bool
	}{
		"no verdict":        {policy: policy, awaits: true},
		"passed":            {policy: policy, verdict: passed, isAllowed: true},
		"rejected":          {policy: policy, verdict: rejected},
		"accepted":          {policy: policy, verdict: rejected, accepted: "a", isAllowed: true},
		"other requests":    {policy: policyWith("b"), verdict: rejected, awaits: true},
		"requests are gone": {policy: policyWith(""), verdict: rejected, isAllowed: true},
	} {
		o := Observation{
			Replicas: 1, Pods: []Pod{{Name: "gw-0", Revision: "a", GateClosed: true}},
			Verdict: c.verdict, VerdictFor: "a", Accepted: c.accepted,
		}
		plan := Decide(observe(Record{Desired: named("a"), Policy: c.policy}, o), o)
		assert.Equal(t, c.awaits, plan.AwaitsVerdict(), name)
		assert.Equal(t, c.isAllowed, plan.Admits("a", "a"), name)
	}
}
