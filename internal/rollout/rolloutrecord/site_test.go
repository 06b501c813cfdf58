// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestOnlyARolloutThatSaysSomethingAboutASiteChangeGetsAPlace(t *testing.T) {
	const atOnce, waits, asks, holds = "goes at once", "keeps waiting", "asks for a place", "keeps its place"
	for name, c := range map[string]struct {
		prepare func(*Record, *Observation)
		want    string
	}{
		"healthy":          {func(*Record, *Observation) {}, asks},
		"waking":           {func(_ *Record, o *Observation) { o.Set, o.Pods = nil, nil }, asks},
		"paused":           {func(_ *Record, o *Observation) { o.Paused = true }, waits},
		"stopped":          {func(_ *Record, o *Observation) { o.Replicas, o.Set.Replicas, o.Pods = 0, 0, nil }, waits},
		"blocked":          {func(*Record, *Observation) {}, waits},
		"manual":           {func(r *Record, _ *Observation) { r.Policy.Manual = true }, atOnce},
		"down":             {func(_ *Record, o *Observation) { o.Pods[0].Ready = false }, atOnce},
		"in a change":      {func(r *Record, _ *Observation) { r.Desired = named("own") }, atOnce},
		"without a record": {func(r *Record, o *Observation) { r.Desired, o.Set.Update = Revision{}, "a" }, asks},
		"in a change without a record": {func(r *Record, o *Observation) {
			r.Desired, o.Set.Update, o.Paused = Revision{}, "own", true
		}, atOnce},
		"corrected while stopped": {func(r *Record, o *Observation) {
			r.Desired, r.Place, o.Replicas, o.Set.Replicas, o.Pods = named("wrong"), PlaceHeld, 0, 0, nil
		}, waits},
		"restarted": {func(r *Record, o *Observation) {
			r.Desired, r.Place, o.Pods = named("earlier"), PlaceAwaited, ready("before-the-restart")
		}, asks},
		"failed": {func(r *Record, o *Observation) {
			r.Desired, r.Place, o.Paused, o.Pods = named("wrong"), PlaceHeld, true, []Pod{{Revision: "wrong"}}
		}, holds},
	} {
		stable, site := named("a"), named("site")
		stable.Spec = []byte("{}")
		if name == "blocked" {
			site.Mistakes = []Mistake{{ID: "syntax", Hidden: true}}
		}
		before := Record{Stable: &stable, Desired: stable}
		o := Observation{Replicas: 1, Pods: ready("a"), Set: &Set{Replicas: 1, Current: "a"}}
		c.prepare(&before, &o)
		r := Next(before, o, &Change{Revision: site, Policy: before.Policy, PreviousReplicas: o.Replicas})
		got := map[Place]string{NoPlace: atOnce, PlaceAwaited: waits, PlaceHeld: holds}[r.Place]
		if MayTakePlace(r, o) {
			got = asks
		}
		assert.Equal(t, c.want, got, name)
	}
}

func TestAPromotedServiceKeepsItsPlaceUntilAllGatewaysServe(t *testing.T) {
	r := Record{Stable: new(named("site")), Desired: named("site"), Place: PlaceHeld}
	for _, pods := range [][]Pod{ready("site", "a"), ready("site"), append(ready("site"), Pod{Revision: "site"})} {
		assert.Equal(t, PlaceHeld, observe(r, Observation{Replicas: 2, Pods: pods}).Place)
	}
	assert.Equal(t, NoPlace, observe(r, Observation{Replicas: 2, Pods: ready("site", "site")}).Place)
}

func TestAfterAnUndoThePodsReturnToTheStableRevisionAndTheSiteChangeWaits(t *testing.T) {
	s := newService(Policy{})
	assert.Equal(t, Waiting, s.deploy(rendered("good", "wrong"), Policy{}))
	s.deploy(rendered("edit", "wrong"), Policy{})
	assert.Equal(t, NoPlace, s.Place)
	s.o.Pods = []Pod{{Name: "gw-0", Revision: "edit+wrong", HasProblem: true}}
	assert.Equal(t, Progressing, s.deploy(rendered("good", "wrong"), Policy{}))
	plan := Decide(s.Record, s.o)
	assert.Equal(t, s.Stable.Hash, plan.Hash)
	assert.True(t, plan.MayReplace(s.Stable.Name, s.o.Pods))

	s.o.Pods = []Pod{{Name: "gw-0", Revision: s.Stable.Name}}
	assert.Equal(t, Waiting, Decide(Next(s.Record, s.o, nil), s.o).State)
}

func TestAServiceStopsWaitingOnlyIfItsStableRevisionFailsAndNoGatewayServes(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	unscheduled := Pod{HasProblem: true, FailsAt: now.Add(time.Minute)}
	for name, c := range map[string]struct {
		pods []Pod
		want Place
	}{
		"starting":                {[]Pod{{}}, PlaceAwaited},
		"no image":                {[]Pod{{HasProblem: true}}, NoPlace},
		"another gateway serves":  {[]Pod{{HasProblem: true}, {Ready: true}}, PlaceAwaited},
		"another gateway starts":  {[]Pod{{HasProblem: true}, {}}, PlaceAwaited},
		"a node may still come":   {[]Pod{unscheduled}, PlaceAwaited},
		"no node after the grace": {[]Pod{{HasProblem: true, FailsAt: now}}, NoPlace},
	} {
		s := newService(Policy{})
		s.deploy(rendered("good", "new"), Policy{})
		s.o.Now, s.o.Pods = now, c.pods
		for i := range c.pods {
			c.pods[i].Revision = s.Stable.Name
		}
		assert.Equal(t, c.want, Next(s.Record, s.o, nil).Place, name)
	}
}

func TestAServiceStopsWaitingOnlyIfItHasNoPodAndTheRefusalLasts(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		hasPod       bool
		refusedSince time.Time
		want         Place
	}{
		"the pod is about to be created": {false, time.Time{}, PlaceAwaited},
		"a quota lags behind":            {false, now.Add(-time.Second), PlaceAwaited},
		"another gateway serves":         {true, now.Add(-time.Hour), PlaceAwaited},
		"a policy refuses all pods":      {false, now.Add(-time.Hour), NoPlace},
	} {
		s := newService(Policy{})
		s.deploy(rendered("good", "new"), Policy{})
		s.o.Now, s.o.RefusedSince, s.o.Pods = now, c.refusedSince, nil
		if c.hasPod {
			s.o.Pods = ready(s.Stable.Name)
		}
		assert.Equal(t, c.want, Next(s.Record, s.o, nil).Place, name)
	}
}

func TestAPodThatWasEditedDuringAPauseIsNoRolloutThatASiteChangeCouldJoin(t *testing.T) {
	for revision, want := range map[string]Place{"edited": PlaceAwaited, "previous": NoPlace} {
		s := newService(Policy{})
		s.Previous, s.o.Replicas = new(named("previous")), 2
		s.o.Pods = append(s.o.Pods, Pod{Name: "gw-1", Revision: revision, Ready: true})
		s.deploy(rendered("good", "new"), Policy{})
		assert.Equal(t, want, s.Place, revision)
	}
}
