package rolloutstate

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestARejectionBeginsWithTheLintErrorThatExplainsIt(t *testing.T) {
	gate := &v1beta3.RolloutGate{}
	stable, desired := NewRevision([]byte("stable")), NewRevision([]byte("desired"))
	stable.Spec = []byte("{}")
	desired.Mistakes = []Mistake{{ID: "a", Message: "shop.cfg, line 3: shopp is not defined"}}
	for reason, expected := range map[string]string{
		"ObjectsDown":   "shopp is not defined (shop.cfg, line 3); the gate's finding",
		"GatewayFailed": "the gate's finding",
	} {
		record := Record{
			Stable: &stable, Desired: desired, Policy: Policy{Gate: gate},
			Rejection: Reject(gate, reason, "the gate's finding"),
		}
		assert.Equal(t, expected, Decide(record, Observation{Replicas: 2}).Verdict.Message, reason)
	}
}
