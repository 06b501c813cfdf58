package rolloutrecord

import (
	"bytes"
	"compress/gzip"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// The sequences of events are tested in test/lib/histories/model. These tests cover what no history reaches.

func named(name string) Revision {
	revision := NewRevision([]byte(`{"metadata":{"name":"` + name + `"}}`))
	revision.Name = name
	return revision
}

func ready(revisions ...string) []Pod {
	var pods []Pod
	for _, revision := range revisions {
		pods = append(pods, Pod{Revision: revision, Ready: true})
	}
	return pods
}

func TestTheStableRevisionIsRecoveredFromWhatThePodsRun(t *testing.T) {
	history := []Revision{named("a"), named("b"), named("c")}
	rejection := Verdict{Reason: "ObjectsDown"}
	for name, c := range map[string]struct {
		pods    []Pod
		current string
		gated   bool
		verdict Verdict
		want    string
	}{
		"current revision has no pod": {pods: ready("b", "b"), current: "a", want: "b"},
		"rollout without a gate":      {pods: ready("b", "c"), current: "a", want: "b"},
		"rollout with a gate":         {pods: ready("b", "c"), current: "a", gated: true, want: "c"},
		"the canary is not ready":     {pods: append(ready("b"), Pod{Revision: "c"}), gated: true, want: "b"},
		"the only pod is the canary":  {pods: []Pod{{Revision: "c"}}, current: "b", gated: true, want: "b"},
		"the service is stopped":      {current: "c", gated: true, want: "c"},
		"stopped after a rejection":   {current: "c", gated: true, verdict: rejection},
	} {
		o := Observation{Pods: c.pods, Set: &Set{Current: c.current}, VerdictFor: "c", Verdict: c.verdict}
		require.True(t, NeedsRecovery(Record{}, o), name)
		var got string
		if stable := Recover(Record{}, o, c.gated, history).Stable; stable != nil {
			got = stable.Name
		}
		assert.Equal(t, c.want, got, name)
	}
}

func TestARestartKeepsThePreviousRevision(t *testing.T) {
	record := Record{Previous: new(named("a")), Stable: new(named("b")), Desired: named("b")}
	set := &Set{Plan: Plan{Hash: record.Desired.Hash}, Update: "restarted", InSync: true}
	record = observe(record, Observation{Set: set, Replicas: 1, Pods: ready("restarted")})
	assert.Equal(t, "restarted", record.Stable.Name)
	assert.Equal(t, "a", record.Previous.Name)
}

func TestAnEditedTemplateNeverBecomesTheStableRevision(t *testing.T) {
	record := Record{Stable: new(named("a")), Desired: named("b"), Policy: Policy{Gate: &v1beta3.RolloutGate{}}}
	for update, plan := range map[string]Plan{
		"b": {Stage: UseStable, Hash: record.Stable.Hash},
		"a": {Stage: HoldDesired, Hash: record.Desired.Hash},
	} {
		set := &Set{Plan: plan, Update: update, InSync: true, MaybeEdited: true}
		assert.Equal(t, record, observe(record, Observation{Set: set}), plan.Stage)
	}
}

func TestOnlyANewMistakeBlocksTheOnlyGateway(t *testing.T) {
	stable, desired := named("a"), named("b")
	stable.Spec = []byte("{}")
	stable.Mistakes = []Mistake{{ID: "old", Message: "line 1"}}
	desired.Mistakes = []Mistake{{ID: "old", Message: "line 2"}}
	record := Record{Stable: &stable, Desired: desired, Policy: Policy{Gate: &v1beta3.RolloutGate{}, Operated: true}}
	assert.Equal(t, Verifying, Decide(record, Observation{Replicas: 1}).State)
	record.Desired.Mistakes = append(record.Desired.Mistakes, Mistake{ID: "new", Message: "line 3"})
	assert.Equal(t, Verifying, Decide(record, Observation{Replicas: 2}).State)
	plan := Decide(record, Observation{Replicas: 1})
	assert.Equal(t, Blocked, plan.State)
	assert.Contains(t, plan.Verdict.Message, "line 3")
}

func TestARestoredRecordHasTheTemplatesOfItsNewNamespace(t *testing.T) {
	template := func(namespace string) Revision {
		return NewRevision([]byte(`{"app.kubernetes.io/instance":"` + namespace + `-gw",` +
			`"peers":"gw-headless.` + namespace + `.svc","text":"old-gw"}`))
	}
	stable := template("old")
	stable.Name = "gw-1"
	moved := MoveTo(Record{Namespace: "old", Stable: &stable, Desired: stable}, "new", "gw")
	assert.Equal(t, template("new"), *moved.Stable)
	assert.Equal(t, template("new"), moved.Desired)
}

func TestARecordIsReadBackUnlessItIsTooLarge(t *testing.T) {
	record := Record{Namespace: "team", Desired: named("b"), Stable: new(named("a")), Rejection: Verdict{Reason: "X"}}
	data, err := record.Encode()
	require.NoError(t, err)
	decoded, err := DecodeRecord(data)
	require.NoError(t, err)
	assert.Equal(t, record, decoded)

	var bomb bytes.Buffer
	zipper := gzip.NewWriter(&bomb)
	_, err = zipper.Write(bytes.Repeat([]byte(" "), 17<<20))
	require.NoError(t, err)
	require.NoError(t, zipper.Close())
	_, err = DecodeRecord(bomb.Bytes())
	require.ErrorContains(t, err, "exceeds 16 MiB")
}
