// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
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

func TestOnlyAChangeThatWouldEraseAnUnmonitoredPairIsBlocked(t *testing.T) {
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
		"a renewal": {withoutEdit(func(r *Record) {
			r.Stable.Secrets, r.Desired.Secrets = before, after
		}), true},
		"a renewal beside an equal Previous": {withoutEdit(func(r *Record) {
			r.Previous = &Revision{Hash: "c", Spec: r.Stable.Spec}
			r.Stable.Secrets, r.Desired.Secrets = before, after
		}), true},
		"a site change": {withoutEdit(func(r *Record) { r.Desired.Site = "new" }), true},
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
		"no running gateway":   {func(_ *Record, o *Observation) { o.Pods = []Pod{{Revision: "old"}} }, false},
		"an older record":      {func(r *Record, _ *Observation) { r.Stable.HasReplicatedPeering = false }, false},
		"a removed peering":    {func(r *Record, _ *Observation) { r.Desired.HasReplicatedPeering = false }, false},
		"a restart":            {withoutEdit(func(r *Record) { r.Desired.Hash = r.Stable.Hash }), false},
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

func TestARenewalWaitsUntilACertificateThatItReplacesExpiresSoon(t *testing.T) {
	start := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	validFor := func(url string, days int) certificate.Use {
		return certificate.Use{URL: url, NotBefore: start.Unix(), NotAfter: start.AddDate(0, 0, days).Unix()}
	}
	kept, first, second := validFor("kept", 340), validFor("a", 365), validFor("b", 400)
	due := time.Date(2030, 12, 2, 0, 0, 0, 0, time.UTC)
	for _, isGated := range []bool{true, false} {
		edit, o := editedPair(isGated)
		edit.Stable.Secrets, edit.Desired.Secrets = map[string]string{"tls": "1"}, map[string]string{"tls": "2"}
		edit.Stable.Certificates = []certificate.Use{kept, first, second}
		edit.Desired.Certificates = []certificate.Use{kept, validFor("a", 800), validFor("b", 800)}
		renewal := edit
		renewal.Desired.Spec = edit.Stable.Spec

		o.Now = due.Add(-time.Second)
		plan := Decide(renewal, o)
		assert.Equal(t, Blocked, plan.State, "a certificate that stays releases nothing")
		assert.Contains(t, plan.Verdict.Message, "2030-12-02T00:00:00Z")

		o.Now = due
		assert.NotEqual(t, Blocked, Decide(renewal, o).State)
		plan = Decide(edit, o)
		assert.Equal(t, Blocked, plan.State, "the date releases no edit")
		assert.NotContains(t, plan.Verdict.Message, "2030")

		spelledOut := renewal
		spelledOut.Stable = new(*renewal.Stable)
		spelledOut.Desired.Spec = []byte(`{"priorityClassName":"high"}`)
		spelledOut.Desired.Template = []byte(`{"spec":{"priorityClassName":"high"}}`)
		spelledOut.Stable.Template = spelledOut.Desired.Template
		assert.NotEqual(t, Blocked, Decide(spelledOut, o).State, "a default that is spelled out is no edit")

		renewal.Desired.Certificates = edit.Stable.Certificates
		plan = Decide(renewal, o)
		assert.Equal(t, Blocked, plan.State, "the renewal replaces no recorded certificate")
		assert.NotContains(t, plan.Verdict.Message, "2030")
	}
}

func TestASiteChangeThatWouldEraseAPairWaitsWithoutAPlace(t *testing.T) {
	for _, skipsQueue := range []bool{true, false} {
		r, o := editedPair(false)
		o.SkipsQueue = skipsQueue
		site := r.Desired
		site.Name, site.Spec, site.Site = "", r.Stable.Spec, "new"
		r.Desired = *r.Stable
		r = Next(r, o, &Change{Revision: site, Namespace: "prod", PreviousReplicas: 2})
		plan := Decide(r, o)
		assert.Equal(t, UseStable, plan.Stage)
		assert.Equal(t, datapower.ReasonPeeringUnprotected, plan.Obstacle.Reason)
		assert.False(t, MayTakePlace(r, o))

		o.Accepted = plan.Withheld
		r = Next(r, o, nil)
		_, plan = Conclude(r, o, Answers{IsPlaceGranted: MayTakePlace(r, o)})
		assert.Equal(t, UseDesired, plan.Stage)
	}
}
