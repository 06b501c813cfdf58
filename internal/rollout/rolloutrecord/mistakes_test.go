// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// gatedChange returns the record of a gated service whose change adds mistakes.
func gatedChange(mistakes ...Mistake) Record {
	return Record{
		Stable:  &Revision{Name: "old", Hash: "a", Template: []byte("1"), Spec: []byte("{}"), Checks: 1},
		Desired: Revision{Name: "new", Hash: "b", Template: []byte("2"), Checks: 1, Mistakes: mistakes},
		Policy:  Policy{Gate: &v1beta3.RolloutGate{}, Operated: true},
	}
}

func TestAMistakeThatTheCanaryCannotShowBlocksAnyNumberOfGateways(t *testing.T) {
	visible, hidden := Mistake{ID: "a", Message: "no file"}, Mistake{ID: "b", Message: "bad script", Hidden: true}
	assert.Equal(t, Verifying, Decide(gatedChange(visible), Observation{Replicas: 2}).State)
	record := gatedChange(visible, hidden)
	for replicas := range int32(4) {
		plan := Decide(record, Observation{Replicas: replicas})
		assert.Equal(t, Blocked, plan.State, replicas)
		assert.NotEqual(t, UseDesired, plan.Stage, replicas)
	}
	assert.Contains(t, Decide(record, Observation{Replicas: 2}).Verdict.Message, "bad script")

	accepted := Observation{Replicas: 2, Accepted: "new"}
	assert.Equal(t, Stable, Decide(observe(record, accepted), accepted).State)
	record.Stable.Mistakes = []Mistake{hidden}
	assert.Equal(t, Verifying, Decide(record, Observation{Replicas: 2}).State)
}

func TestARuleThatIsNewerThanTheStableRevisionBlocksNothing(t *testing.T) {
	record := gatedChange(Mistake{ID: "a", Message: "bad script", Since: 1, Hidden: true})
	assert.Equal(t, Blocked, Decide(MoveTo(record, "restored", "gw"), Observation{Replicas: 1}).State)
	record.Stable.Checks = 0
	assert.Equal(t, Verifying, Decide(record, Observation{Replicas: 1}).State)
}

func TestOnlyAChangeThatAddsAMistakeIsRefused(t *testing.T) {
	mismatch := []Mistake{{ID: "a", Message: "wrong key", Since: 1, Refused: true}}
	next := Revision{Mistakes: mismatch}
	assert.Equal(t, "wrong key", Refusal(gatedChange(), next))
	assert.Empty(t, Refusal(gatedChange(), Revision{Mistakes: []Mistake{{ID: "b", Hidden: true}}}))
	assert.Empty(t, Refusal(Record{}, next), "a new service, or one that has lost its record")
	assert.Empty(t, Refusal(gatedChange(mismatch...), next), "the mistake is deployed already")

	known, upgraded := gatedChange(), gatedChange()
	known.Stable.Mistakes, upgraded.Stable.Checks = mismatch, 0
	assert.Empty(t, Refusal(known, next))
	assert.Empty(t, Refusal(upgraded, next))
}

func TestNewRulesNeitherBlockAnOldMistakeNorReleaseABlockedOne(t *testing.T) {
	const rule = finding.MissingImport
	scope := finding.MistakeScope{Rule: rule}
	blocked := Mistake{ID: "blocked", MistakeScope: scope, Since: 1}
	old := Mistake{ID: "old", MistakeScope: scope, Since: 2}
	renamed := []finding.Gap{{Kind: finding.GapUnreadFile, Rule: rule}}
	require.True(t, mayHide(renamed, scope))
	r := Record{Stable: &Revision{Hash: "a", Spec: []byte("{}"), Checks: 1, Gaps: renamed}}
	r.Desired = Revision{Hash: "b", Checks: 1, Mistakes: []Mistake{blocked}, Gaps: renamed}
	blocked.Since = 2
	for range 2 {
		r = desire(r, Revision{Hash: "b", Checks: 2, Mistakes: []Mistake{blocked, old}}, Policy{})
		added := addedMistakes(r)
		require.Len(t, added, 1)
		assert.Equal(t, blocked.ID, added[0].ID)
	}
}

func TestWithoutTheGateKubernetesNeverSeesATemplateThatAddsAMistake(t *testing.T) {
	mistake := Mistake{ID: "a", Message: "no file"}
	for name, o := range map[string]Observation{
		"running":  {Replicas: 2, Pods: ready("old", "old"), Set: &Set{Replicas: 2, Current: "old", Update: "old"}},
		"stopped":  {Set: &Set{Current: "old"}},
		"starting": {Replicas: 2, Set: &Set{Current: "old"}},
		"restored": {Replicas: 2, Set: &Set{Replicas: 2}},
		"deleted":  {Replicas: 2},
	} {
		for _, policy := range []Policy{{}, {Operated: true}, {Operated: true, Surge: true}} {
			record := gatedChange(mistake)
			record.Policy = policy
			record.Desired.Name = ""
			plan := Decide(record, o)
			assert.Equal(t, Blocked, plan.State, name)
			assert.Equal(t, record.Stable.Hash, plan.Hash, name)
			assert.False(t, InUse(record, nil)[0].IsNext, name)

			_, annotation, _ := strings.Cut(plan.Verdict.Message, "accept-revision=")
			accepted := o
			accepted.Accepted, _, _ = strings.Cut(annotation, " ")
			assert.Equal(t, record.Desired.Hash, Next(record, accepted, nil).Stable.Hash, name)

			record.Policy = Policy{Manual: true}
			assert.NotEqual(t, Blocked, Decide(record, o).State, name)
			record.Policy = policy
			record.Stable.Mistakes = []Mistake{mistake}
			assert.NotEqual(t, Blocked, Decide(record, o).State, name)
		}
	}
}
