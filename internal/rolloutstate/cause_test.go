package rolloutstate

import (
	"encoding/base64"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestARejectionBeginsWithTheLintErrorThatExplainsIt(t *testing.T) {
	gate := &v1beta3.RolloutGate{}
	stable, desired := NewRevision([]byte("stable")), NewRevision([]byte("desired"))
	stable.Spec = []byte("{}")
	desired.Mistakes = []Mistake{{ID: "a", Place: "shop.cfg, line 3", Message: "shopp is not defined"}}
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

// The code of release 88d292a has encoded and sealed this record. Its mistake has the place within the message.
func TestARecordOfRelease88d292aKeepsItsSealAndNamesItsMistake(t *testing.T) {
	encoded, err := base64.StdEncoding.DecodeString("" +
		"H4sIAAAAAAAA/0zOMU5DMRAE0J5TrKbeAigAuaXmBIhi4z/5seLY5q9TRJbvjtxRvxnNDBS70ZtFIgCKjZ4ObggDF/MLAk5Q3JJ3" +
		"u9IRvgfShoCPl/c3PvO8kO62r/5nLee0f1mTqHLlQ0wlp0J5DWLye6+dklxK7RJzdW6YP1Ph3U6Z/yYNCm+MCGNORas5xcfy3frK" +
		"TUVtPKyvo/24c86nvwAAAP//TfncfcoAAAA=")
	require.NoError(t, err)
	assert.Equal(t, "62b272ff725d1a9bb9d9903afcbc31449e35d315754f2ed2b2d525e348cb9c8d", Seal(encoded, "gw", "key"))
	record, err := DecodeRecord(encoded)
	require.NoError(t, err)
	assert.Equal(t,
		"ConfigMap c, key a, line 2: a quote is not closed; the change would take objects of the only gateway down",
		Decide(record, Observation{Replicas: 1}).Verdict.Message)
}
