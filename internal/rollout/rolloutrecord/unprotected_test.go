// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// editedPair returns an edit of the spec, and two ready gateways with a hand-written peering.
func editedPair(isGated bool) (Record, Observation) {
	r := gatedChange()
	r.Namespace = "prod"
	r.Desired.Spec = []byte(`{"env":[{"name":"TZ"}]}`)
	r.Stable.HasReplicatedPeering, r.Desired.HasReplicatedPeering = true, true
	if !isGated {
		r.Policy = Policy{}
	}
	pod := Pod{Revision: r.Stable.Name, Ready: true}
	set := &Set{Replicas: 2, Current: r.Stable.Name, Plan: Plan{Hash: r.Stable.Hash}}
	return r, Observation{Service: "gw", Replicas: 2, Pods: []Pod{pod, pod}, Set: set}
}

func TestOnlyANewEditOfAnUnmonitoredPairIsBlocked(t *testing.T) {
	type change func(*Record, *Observation)
	withoutEdit := func(more func(r *Record)) change {
		return func(r *Record, _ *Observation) {
			r.Desired.Spec = r.Stable.Spec
			more(r)
		}
	}
	before, after := map[string]string{"shop": "1"}, map[string]string{"shop": "2"}
	for name, c := range map[string]struct {
		change    change
		isBlocked bool
	}{
		"an edit of the spec": {func(*Record, *Observation) {}, true},
		"an edit of a file": {withoutEdit(func(r *Record) {
			r.Stable.ConfigMaps, r.Desired.ConfigMaps = before, after
		}), true},
		"an edit with a site change": {func(r *Record, _ *Observation) { r.Desired.Site = "new" }, true},
		"manual mode":                {func(r *Record, _ *Observation) { r.Policy = Policy{Manual: true} }, true},
		"a paused rollout":           {func(_ *Record, o *Observation) { o.Paused = true }, true},
		"one gateway is missing":     {func(_ *Record, o *Observation) { o.Pods = o.Pods[:1] }, true},
		"the template is held": {func(r *Record, o *Observation) {
			o.Set.Plan = Plan{Hash: r.Desired.Hash, Stage: HoldDesired}
		}, true},
		"another Previous": {func(r *Record, _ *Observation) {
			r.Previous = &Revision{Hash: "c", Spec: []byte(`{"debug":true}`)}
		}, true},

		"monitoring":     {func(r *Record, _ *Observation) { r.IsMonitored = true }, false},
		"the annotation": {func(_ *Record, o *Observation) { o.AllowsPeeringLoss = true }, false},
		"an acceptance":  {func(r *Record, o *Observation) { o.Accepted = r.Desired.Name }, false},
		"one gateway":    {func(_ *Record, o *Observation) { o.Replicas = 1 }, false},
		"three gateways": {func(_ *Record, o *Observation) { o.Replicas = 3 }, false},
		"an extra pod":   {func(r *Record, _ *Observation) { r.Policy.Surge = true }, false},
		"a manual partition": {func(r *Record, _ *Observation) {
			r.Policy = Policy{Manual: true, Partition: 1}
		}, false},
		"no running gateway": {func(_ *Record, o *Observation) { o.Pods = []Pod{{Revision: "old"}} }, false},
		"an older record":    {func(r *Record, _ *Observation) { r.Stable.HasReplicatedPeering = false }, false},
		"a removed peering":  {func(r *Record, _ *Observation) { r.Desired.HasReplicatedPeering = false }, false},
		"a renewal": {withoutEdit(func(r *Record) {
			r.Stable.Secrets, r.Desired.Secrets = before, after
		}), false},
		"a site change":        {withoutEdit(func(r *Record) { r.Desired.Site = "new" }), false},
		"a return to Stable":   {func(r *Record, _ *Observation) { r.Desired = *r.Stable }, false},
		"a return to Previous": {func(r *Record, _ *Observation) { r.Previous = new(r.Desired) }, false},
		"a return to Previous after a renewal": {func(r *Record, _ *Observation) {
			r.Previous = &Revision{Hash: "c", Spec: r.Desired.Spec, Secrets: before}
			r.Desired.Secrets = after
		}, false},
		"a released template": {func(r *Record, o *Observation) { o.Set.Plan.Hash = r.Desired.Hash }, false},
		"a replaced gateway":  {func(r *Record, o *Observation) { o.Pods[1].Revision = r.Desired.Name }, false},
		"an earlier rollout":  {func(_ *Record, o *Observation) { o.Pods[1].Revision = "earlier" }, false},
	} {
		for _, isGated := range []bool{true, false} {
			r, o := editedPair(isGated)
			c.change(&r, &o)
			plan := Decide(r, o)
			assert.Equal(t, c.isBlocked, plan.State == Blocked, "%s, gate: %v", name, isGated)
			if c.isBlocked {
				assert.Equal(t, datapower.ReasonPeeringUnprotected, plan.Verdict.Reason, name)
				assert.NotEqual(t, UseDesired, plan.Stage, name)
				assert.Regexp(t, "kubectl patch dpm gw -n prod .*monitorGatewayPeering.*accept gw -n prod .*"+
					"dp gw -n prod datapower.ibm.com/allow-peering-loss=true$", plan.Verdict.Message, name)
			}
		}
	}
}

func TestAMistakeDoesNotHideThatItsAcceptanceErasesThePeering(t *testing.T) {
	r, o := editedPair(false)
	r.Desired.Mistakes = []Mistake{{ID: "a", Message: "bad script"}}
	assert.Regexp(t, "bad script.*; also, the change would erase", Decide(r, o).Verdict.Message)
}

// In manual mode, the status would take a holding partition for the user's own.
func TestABlockedEditInManualModeKeepsTheStableTemplate(t *testing.T) {
	r, o := editedPair(false)
	r.Policy = Policy{Manual: true}
	plan := Decide(r, o)
	assert.Equal(t, UseStable, plan.Stage)
	o.Accepted = plan.Withheld
	assert.Equal(t, UseDesired, Decide(r, o).Stage)
}
