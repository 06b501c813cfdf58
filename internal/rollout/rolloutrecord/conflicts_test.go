// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

const sessions = "shop/sessions"

func withPassword(hash string) []membership.Settings {
	return []membership.Settings{{Peering: sessions, Password: membership.Password{Hash: hash}}}
}

// newPassword returns a change of the password, and two ready pods that have the old one.
func newPassword(isGated bool) (Record, Observation) {
	r := gatedChange()
	r.Stable.Peerings, r.Desired.Peerings = withPassword("first"), withPassword("second")
	if !isGated {
		r.Policy = Policy{}
	}
	pod := Pod{Revision: r.Stable.Name, Ready: true}
	return r, Observation{Replicas: 2, Pods: []Pod{pod, pod}, Now: time.Unix(100, 0)}
}

func TestAChangeIsBlockedOnlyIfItWouldDiscardTheDataOfAPeering(t *testing.T) {
	for name, c := range map[string]struct {
		edit      func(*Record, *Observation)
		isBlocked bool
	}{
		"another password":     {func(*Record, *Observation) {}, true},
		"the same password":    {func(r *Record, _ *Observation) { r.Desired.Peerings = r.Stable.Peerings }, false},
		"another hash key":     {func(r *Record, _ *Observation) { r.Desired.Peerings[0].Password.Key = "new" }, false},
		"a removed peering":    {func(r *Record, _ *Observation) { r.Desired.Peerings = nil }, false},
		"unknown settings":     {func(r *Record, _ *Observation) { r.Stable.Peerings = nil }, false},
		"manual mode":          {func(r *Record, _ *Observation) { r.Policy = Policy{Manual: true} }, false},
		"an expired group":     {func(r *Record, _ *Observation) { r.Stable.Peerings[0].Trust.NotAfter = 99 }, false},
		"an acceptance":        {func(r *Record, o *Observation) { o.Accepted = r.Desired.Name }, false},
		"another acceptance":   {func(r *Record, o *Observation) { o.Accepted = r.Stable.Name }, true},
		"no pods":              {func(_ *Record, o *Observation) { o.Pods = nil }, false},
		"one replica":          {func(_ *Record, o *Observation) { o.Pods, o.Replicas = o.Pods[:1], 1 }, false},
		"one replica and more": {func(_ *Record, o *Observation) { o.Pods = o.Pods[:1] }, true},
		"the default password": {func(r *Record, _ *Observation) {
			r.Desired.Peerings, r.Stable.Peerings[0].Password.IsDefault = withPassword("first"), true
		}, true},
		"a superseded revision": {func(r *Record, o *Observation) {
			r.Superseded = []Revision{{Name: "older", Peerings: r.Stable.Peerings}}
			r.Stable.Peerings, o.Pods[0].Revision = r.Desired.Peerings, "older"
		}, true},
		"a revision that has never started": {func(r *Record, o *Observation) {
			r.Superseded = []Revision{{Name: "broken", Peerings: r.Desired.Peerings}}
			r.Desired.Peerings, o.Pods[0] = r.Stable.Peerings, Pod{Revision: "broken"}
		}, false},
	} {
		for _, isGated := range []bool{true, false} {
			r, o := newPassword(isGated)
			c.edit(&r, &o)
			plan := Decide(observe(r, o), o)
			assert.Equal(t, c.isBlocked, plan.State == Blocked, "%s, gate: %v", name, isGated)
			if c.isBlocked {
				assert.Equal(t, datapower.ReasonPeeringIncompatible, plan.Verdict.Reason, name)
				assert.Regexp(t, sessions+".*password.*discards", plan.Verdict.Message, name)
				assert.NotEqual(t, UseDesired, plan.Stage, name)
			}
		}
	}
}

func TestAfterALostRecordAnotherPasswordIsBlockedAndNoSiteChange(t *testing.T) {
	for _, isGated := range []bool{true, false} {
		for _, isUnlimited := range []bool{true, false} {
			known, o := newPassword(isGated)
			o.SkipsQueue = isUnlimited
			o.Set = &Set{Replicas: 2, Current: known.Stable.Name, Update: known.Stable.Name}
			recovered := Revision{Name: known.Stable.Name, Hash: known.Stable.Hash, Peerings: known.Stable.Peerings}
			change := Change{Revision: known.Desired, Policy: known.Policy, PreviousReplicas: 2}
			r := Next(Record{Stable: &recovered}, o, &change)
			plan := Decide(r, o)
			assert.Equal(t, Blocked, plan.State)
			assert.Equal(t, datapower.ReasonPeeringIncompatible, plan.Verdict.Reason)
			assert.Equal(t, NoPlace, r.Place)

			change.Revision.Peerings = recovered.Peerings
			r = Next(Record{Stable: &recovered}, o, &change)
			assert.Equal(t, !isUnlimited, r.Place == PlaceAwaited, "a harmless change may be a site change, and waits")
		}
	}
}

func TestAGroupStaysGivenUpUntilTheChangeEnds(t *testing.T) {
	r, o := newPassword(false)
	accepted, original := o, *r.Stable
	accepted.Accepted = r.Desired.Name
	r = observe(r, accepted)
	renewal := Revision{Name: "renewal", Hash: "renewal", Peerings: r.Desired.Peerings}
	r = observe(desire(r, renewal, r.Policy), o)
	plan := Decide(r, o)
	assert.Equal(t, UseDesired, plan.Stage, "a further change needs no second acceptance")
	assert.False(t, plan.SameGroup(sessions, "renewal", original.Name))
	assert.True(t, plan.SameGroup("shop/other", "renewal", original.Name))

	r = observe(desire(observe(desire(r, original, r.Policy), o), renewal, r.Policy), o)
	assert.Equal(t, Blocked, Decide(r, o).State, "the change was taken back in between")
}

func TestAChangeOfAStoppedServiceIsVerifiedAfterTheStart(t *testing.T) {
	r, o := newPassword(true)
	r = observe(observe(r, Observation{}), o)
	assert.Equal(t, Verifying, Decide(r, o).State)

	r.Rejection = rolloutstate.Reject(r.Policy.Gate, datapower.ReasonObjectsDown, "down")
	corrected := Revision{Name: "corrected", Hash: "corrected", Peerings: r.Desired.Peerings}
	r = observe(desire(observe(r, o), corrected, r.Policy), o)
	assert.Equal(t, Blocked, Decide(r, o).State, "the old group has served since the rejection")
}

// Kubernetes names a template only when the StatefulSet has it. While an earlier rollout is unfinished, the StatefulSet
// keeps the stable template.
func TestABlockedChangeWithoutANameIsAcceptedByItsHash(t *testing.T) {
	for _, isGated := range []bool{true, false} {
		r, o := newPassword(isGated)
		r.Desired.Name, o.Pods[0].Revision = "", "oldest"
		o.Set = &Set{Current: "oldest", Update: r.Stable.Name, Replicas: 2, InSync: true}
		o.Accepted = r.Stable.Name // The acceptance of the earlier rollout does not count.
		plan := Decide(observe(r, o), o)
		require.Equal(t, Blocked, plan.State)
		require.Equal(t, UseStable, plan.Stage)
		assert.Contains(t, plan.Verdict.Message, datapower.AcceptRevisionAnnotation+"="+r.Desired.Hash)

		o.Set.Plan, o.Accepted = plan, plan.Withheld
		r = observe(r, o)
		plan = Decide(r, o)
		require.Equal(t, UseDesired, plan.Stage, "gate: %v", isGated)

		// The sidecar removes the annotation when it sees the name.
		o.Set.Plan, o.Set.Update, o.Accepted = plan, "new", ""
		plan = Decide(observe(r, o), o)
		assert.True(t, plan.MayReplace("new", o.Pods), "gate: %v", isGated)
		assert.False(t, plan.SameGroup(sessions, "old", "new"), "gate: %v", isGated)
		assert.Equal(t, isGated, plan.Admits("new", "new"))
	}
}

func TestAGroupThatServesWhileTheChangeWaitsForTheUserIsNotGivenUp(t *testing.T) {
	r, o := newPassword(false)
	paused := o
	paused.Paused = true
	r = observe(observe(observe(r, Observation{Paused: true}), paused), o)
	assert.Equal(t, Blocked, Decide(r, o).State, "the service was started during a pause")

	r, o = newPassword(true)
	r.Desired.Mistakes = []Mistake{{ID: "a", Message: "bad script", Hidden: true}}
	r = observe(r, Observation{})
	o.Set = &Set{Plan: Decide(r, Observation{})}
	require.Equal(t, datapower.ReasonLintFailed, o.Set.Plan.Verdict.Reason)
	corrected := Revision{Name: "corrected", Hash: "corrected", Peerings: r.Desired.Peerings}
	r = observe(desire(observe(r, o), corrected, r.Policy), o)
	assert.Equal(t, Blocked, Decide(r, o).State, "the service was started while a mistake blocked the change")
}

func TestOnlyABlockedChangeOfTheCAExplainsHowToKeepTheData(t *testing.T) {
	issuedBy := func(ca string) membership.Trust {
		return membership.Trust{Chain: []string{"leaf of " + ca, ca}, Presented: 1, Roots: []string{ca}}
	}
	for name, c := range map[string]struct {
		password, ca string
		check        assert.ComparisonAssertionFunc
	}{
		"another CA":       {"first", "new", assert.Regexp},
		"another password": {"second", "old", assert.NotRegexp},
	} {
		r, o := newPassword(true)
		r.Desired.Peerings = withPassword(c.password)
		r.Stable.Peerings[0].Trust, r.Desired.Peerings[0].Trust = issuedBy("old"), issuedBy(c.ca)
		plan := Decide(observe(r, o), o)
		require.Equal(t, Blocked, plan.State, name)
		c.check(t, "add the new CA.*replace tls.crt.*remove the old CA", plan.Verdict.Message, name)
	}
}
