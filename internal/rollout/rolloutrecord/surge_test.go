// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestMaxSurgeZeroRejectsOnlyACanaryThatHasFailedOnANode(t *testing.T) {
	for _, isUnscheduled := range []bool{true, false} {
		old := Pod{Name: "gw-0", Revision: "a", Ready: true}
		canary := Pod{
			Name: "gw-1", Revision: "b", GateClosed: true, GateReason: datapower.ReasonGatewayFailed,
			Unscheduled: isUnscheduled,
		}
		r := Record{Stable: new(named("a")), Desired: named("b")}
		r.Policy = Policy{Gate: &v1beta3.RolloutGate{}, Surge: true}
		r = observe(r, Observation{Replicas: 1, Pods: []Pod{old, canary}, Set: &Set{Plan: Plan{ExtraPod: 1}}})
		r.Policy.Surge = false
		r = observe(r, Observation{Replicas: 1, Pods: []Pod{old, canary}, Set: &Set{}})
		r = observe(r, Observation{Replicas: 1, Pods: []Pod{old}, Set: &Set{}})
		assert.Equal(t, !isUnscheduled, r.Rejection.Under(r.Policy).Rejected())
	}
}

// The sidecar may be deleting pod 0 under the written plan while the cache still shows that pod as ready.
func TestAReadyExtraPodOutlastsTheWriteOfAnUndo(t *testing.T) {
	r := Record{Stable: new(named("a")), Desired: named("a"), Policy: Policy{Surge: true, Operated: true}}
	o := Observation{
		Replicas: 1,
		Pods:     []Pod{{Name: "gw-0", Revision: "a", Ready: true}, {Name: "gw-1", Revision: "b", Ready: true}},
		Set:      &Set{Plan: Plan{Hash: named("b").Hash, ExtraPod: 1}, Replicas: 1, Current: "a", InSync: true},
	}
	o.Set.Plan = Decide(r, o)
	assert.EqualValues(t, 1, o.Set.Plan.ExtraPod)
	assert.Zero(t, Decide(r, o).ExtraPod)
}

// The sidecar saves the canary's log just before it stores the abort.
func TestAnAbortedExtraPodStaysUntilTheSidecarHasStoredTheAbort(t *testing.T) {
	r := Record{Stable: new(named("a")), Desired: named("b"), Policy: gateWith(5)}
	r.Policy.Surge = true
	r.Rejection = r.Policy.Reject(datapower.ReasonAborted, abortMessage)
	for name, canary := range map[string]Pod{
		"before the soak": {Name: "gw-1", Revision: "b", GateClosed: true},
		"during the soak": {Name: "gw-1", Revision: "b", Ready: true, Soaks: true},
	} {
		o := Observation{
			Replicas: 1, Pods: []Pod{{Name: "gw-0", Revision: "a", Ready: true}, canary}, VerdictFor: "b",
			Set: &Set{Plan: Plan{Hash: r.Desired.Hash, ExtraPod: 1}, Replicas: 1, Current: "a", InSync: true},
		}
		o.Set.Plan = Decide(r, o)
		assert.EqualValues(t, 1, Decide(r, o).ExtraPod, name)
		o.Verdict = r.Rejection
		assert.Zero(t, Decide(r, o).ExtraPod, name)
	}
}

func TestOnlyTheSpecsOwnMaxSurgeZeroRemovesTheLastGatewayThatServes(t *testing.T) {
	for spec, freesRoom := range map[string]bool{`{"updateStrategy":{"maxSurge":0}}`: true, `{}`: false} {
		r := Record{Stable: new(named("b")), Desired: named("b")}
		r.Desired.Spec = []byte(spec)
		plan := Decide(r, Observation{
			Replicas: 1, Set: &Set{Plan: Plan{Hash: r.Desired.Hash, ExtraPod: 1}, Replicas: 1, InSync: true},
			Pods: []Pod{{Name: "gw-0", Revision: "b", Unscheduled: true}, {Name: "gw-1", Revision: "b", Ready: true}},
		})
		assert.Equal(t, freesRoom, plan.FreesRoom, spec)
		assert.Equal(t, freesRoom, plan.ExtraPod == 0, spec)
	}
}

func TestOnlyANewCandidateEndsTheTrialOnTheExtraPodWhileAGatewayIsDown(t *testing.T) {
	pending := Pod{Name: "gw-0", Revision: "a", Unscheduled: true, HasProblem: true}
	failed := Pod{Name: "gw-1", Revision: "b", HasProblem: true}
	for name, c := range map[string]struct {
		desired  string
		replicas int32
		pods     []Pod
		goesOn   bool
	}{
		"a drain has evicted both pods": {"b", 1, []Pod{pending}, true},
		"the gateway is being created":  {"b", 1, []Pod{failed}, true},
		"a scale-up":                    {"b", 3, []Pod{{Name: "gw-0", Revision: "a", Ready: true}, failed}, true},
		"a correction":                  {"c", 1, []Pod{{Name: "gw-0", Revision: "a"}, failed}, false},
	} {
		r := Record{Stable: new(named("a")), Desired: named(c.desired), Policy: Policy{Surge: true, Operated: true}}
		written := Plan{Hash: named("b").Hash, ExtraPod: 1, TriesExtraPod: true}
		plan := Decide(r, Observation{Replicas: c.replicas, Pods: c.pods, Set: &Set{Plan: written, Current: "a"}})
		assert.Equal(t, c.goesOn, plan.ExtraPod > 0, name)
		assert.Equal(t, c.goesOn, plan.TriesExtraPod, name)
	}
}

// Under OrderedReady, Kubernetes creates no extra pod behind a pod that does not start.
func TestAGatewayThatFailsBesideAMissingExtraPodTakesTheCandidate(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	failed := Pod{Name: "gw-0", Revision: "a", HasProblem: true, FailsAt: now}
	unscheduled := Pod{Name: "gw-0", Revision: "a", HasProblem: true, FailsAt: now.Add(time.Minute)}
	for name, c := range map[string]struct {
		pods  []Pod
		tries bool
	}{
		"the gateway starts":           {[]Pod{{Name: "gw-0", Revision: "a"}}, true},
		"the gateway waits for a node": {[]Pod{unscheduled}, true},
		"the extra pod starts":         {[]Pod{failed, {Name: "gw-1", Revision: "b"}}, true},
		"the gateway has failed":       {[]Pod{failed}, false},
	} {
		r := Record{Stable: new(named("a")), Desired: named("b"), Policy: Policy{Surge: true, Operated: true}}
		written := Plan{Hash: r.Desired.Hash, ExtraPod: 1, TriesExtraPod: true}
		set := &Set{Plan: written, Replicas: 1, Current: "a", InSync: true, IsOrdered: true}
		plan := Decide(r, Observation{Now: now, Replicas: 1, Pods: c.pods, Set: set})
		assert.Equal(t, c.tries, plan.TriesExtraPod, name)
		assert.Equal(t, UseDesired, plan.Stage, name)
	}
}

func TestMaxSurgeZeroRemovesTheExtraPodOnlyIfAMissingPodIsRefused(t *testing.T) {
	extra := Pod{Name: "gw-1", Revision: "b", Ready: true}
	for name, c := range map[string]struct {
		pods                 []Pod
		isRefused, freesRoom bool
	}{
		"the pod is about to be created": {[]Pod{extra}, false, false},
		"the refusal has ended":          {[]Pod{{Name: "gw-0", Revision: "b"}, extra}, true, false},
		"a quota refuses the pod":        {[]Pod{extra}, true, true},
	} {
		r := Record{Stable: new(named("b")), Desired: named("b")}
		r.Desired.Spec = []byte(`{"updateStrategy":{"maxSurge":0}}`)
		set := &Set{Plan: Plan{Hash: r.Desired.Hash, ExtraPod: 1}, Replicas: 1, InSync: true}
		plan := Decide(r, Observation{Replicas: 1, Set: set, Pods: c.pods, IsRefused: c.isRefused})
		assert.Equal(t, c.freesRoom, plan.FreesRoom, name)
	}
}

func TestOnlyAnExplicitMaxSurgeOfZeroRemovesTheExtraPodThatServes(t *testing.T) {
	withoutRoom := Observation{
		Replicas: 1, Set: &Set{Plan: Plan{ExtraPod: 1}},
		Pods: []Pod{{Name: "gw-0", Unscheduled: true}, {Name: "gw-1", Ready: true}},
	}
	for spec, want := range map[string]bool{
		`{}`: false,
		`{"updateStrategy": {"mode": "automatic"}}`:                false,
		`{"updateStrategy": {"mode": "automatic", "maxSurge": 1}}`: false,
		`{"updateStrategy": {"mode": "automatic", "maxSurge": 0}}`: true,
	} {
		record := Record{Desired: Revision{Spec: []byte(spec)}}
		assert.Equal(t, want, freesRoom(record, withoutRoom), spec)
	}
}

// Kubernetes counts a PodDisruptionBudget again only after an event of the budget or of a pod. If the extra pod was
// never created, no such event follows the change of the replicas.
func TestTheBudgetStaysFixedUntilKubernetesHasSeenTheLowerReplicas(t *testing.T) {
	r := Record{Stable: new(named("a")), Desired: named("b"), Policy: Policy{Surge: true, Operated: true}}
	o := Observation{Replicas: 2, Pods: ready("a", "a"), Writes: AllObjects}
	r = choosePorts(r, o)
	r.Desired = named("a")
	for _, step := range []struct {
		name    string
		set     Set
		isFixed bool
	}{
		{"the StatefulSet has the extra replica", Set{Plan: Plan{ExtraPod: 2}, InSync: true}, true},
		{"Kubernetes has not seen the lower replicas", Set{}, true},
		{"Kubernetes has seen the lower replicas", Set{InSync: true}, false},
		{"another write of the StatefulSet follows", Set{}, false},
	} {
		o.Set = &step.set
		o.Set.Replicas = o.Replicas
		isUnchanged := r.Arranged.MayHaveExtraPod == step.isFixed
		assert.Equal(t, isUnchanged, IsArranged(r, o), step.name)
		r = choosePorts(r, o)
		assert.Equal(t, step.isFixed, r.Arranged.MayHaveExtraPod, step.name)
	}
}

func TestTheBudgetKeepsOneMorePodExactlyWhileTheExtraPodServes(t *testing.T) {
	serving := ready("b", "b", "b")
	for i := range serving {
		serving[i].Name = fmt.Sprint("gw-", i)
	}
	starting, terminating := slices.Clone(serving), slices.Clone(serving)
	starting[2].Ready = false
	terminating[2].Terminating = true
	requested := Set{Plan: Plan{ExtraPod: 2}, Replicas: 2, InSync: true}
	lowered := Set{Replicas: 2, InSync: true}
	// A refused Service keeps the deployed ports, but must not keep a budget that blocks drains.
	for _, writes := range []Writes{AllObjects, AllButService} {
		r := Record{Stable: new(named("b")), Desired: named("b"), Policy: Policy{Surge: true, Operated: true}}
		for _, step := range []struct {
			name    string
			o       Observation
			isFixed bool
			isKept  bool
		}{
			{"the extra pod starts", Observation{Set: &requested, Pods: starting}, true, false},
			{"the extra pod serves", Observation{Set: &requested, Pods: serving}, true, true},
			{"Kubernetes is about to delete the extra pod", Observation{Set: &lowered, Pods: serving}, true, true},
			{"the extra pod terminates", Observation{Set: &lowered, Pods: terminating}, false, false},
			{"a later scale-down is no rollout", Observation{Set: &lowered, Pods: serving}, false, false},
		} {
			step.o.Writes = writes
			r = choosePorts(r, step.o)
			assert.Equal(t, step.isFixed, r.Arranged.MayHaveExtraPod, step.name)
			assert.Equal(t, step.isKept, r.Arranged.ExtraPodServes, step.name)
			assert.True(t, IsArranged(r, step.o), step.name)
		}
	}
}
