// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// returning returns a record whose candidate is the previous revision, which has served with a mistake.
func returning() Record {
	scope := finding.ScopeOf(finding.Finding{Rule: finding.KeyMismatch, Subject: finding.Subject{Name: "old"}})
	previous := Revision{
		Name: "a", Hash: "a", Spec: []byte(`{"version":"10.6-lts"}`), Checks: 2,
		Template:   []byte(`{"metadata":{"labels":{"` + datapower.VersionLabel + `":"10.6.0.1"}}}`),
		ConfigMaps: map[string]string{"shop": "a"},
		Mistakes:   []Mistake{{ID: "old", Message: "wrong key", Since: 2, MistakeScope: scope, Refused: true}},
	}
	stable := Revision{Name: "b", Hash: "b", Spec: previous.Spec, Checks: 2, ConfigMaps: map[string]string{"shop": "b"}}
	return Record{Previous: &previous, Stable: &stable, Desired: previous}
}

func TestAReturnBringsBackOnlyTheMistakesOfThePreviousRevision(t *testing.T) {
	unlisted := func(r *Record) { r.Previous.Mistakes = nil }
	withSpec := func(spec string) func(*Record) {
		return func(r *Record) {
			r.Desired.Spec = []byte(spec)
			r.Desired.Hash = "with " + spec
		}
	}
	doubting := func(name string) func(*Record) {
		return func(r *Record) {
			unlisted(r)
			r.Previous.Gaps = []finding.Gap{finding.Doubt("", name)}
		}
	}
	for name, c := range map[string]struct {
		change    func(*Record)
		isStopped bool
	}{
		"a return":              {func(*Record) {}, false},
		"with other replicas":   {withSpec(`{"version":"10.6-lts","replicas":5}`), false},
		"with a pinned version": {withSpec(`{"version":"10.6.0.1"}`), false},
		"an earlier edition":    {func(r *Record) { unlisted(r); r.Previous.Checks = 1 }, false},
		"a former doubt":        {doubting("old"), false},
		"another doubt":         {doubting("other"), true},
		"a mistake of a Secret": {unlisted, true},
		"other ConfigMaps":      {func(r *Record) { r.Desired.ConfigMaps = map[string]string{"shop": "c"} }, true},
		"another pod field":     {withSpec(`{"version":"10.6-lts","debug":true}`), true},
		"an unknown spec":       {func(r *Record) { r.Previous.Spec = nil }, true},
	} {
		r := returning()
		c.change(&r)
		assert.Equal(t, c.isStopped, Decide(r, Observation{Replicas: 2}).State == Blocked, name)
		next := r.Desired
		next.Template = nil
		r.Desired = *r.Stable
		assert.Equal(t, c.isStopped, Refusal(r, next) != "", name)
	}
}

var expiredUse = certificate.Use{URL: "cert:///a.pem", NotAfter: 1000}

func TestAReturnDoesNotBringBackAnExpiredCertificate(t *testing.T) {
	r := returning()
	r.Previous.Certificates = []certificate.Use{expiredUse}
	r.Desired = *r.Previous
	assert.Equal(t, Blocked, Decide(r, Observation{Replicas: 2, Now: time.Now()}).State)
}

func TestAnExpiredCertificateBlocksOnlyIfItMayBeUsed(t *testing.T) {
	unused, moved := expiredUse, expiredUse
	unused.IsUnused = true
	moved.Place = "a renamed ConfigMap"
	o := Observation{Replicas: 1, Now: time.Now(), Pods: []Pod{{Revision: "old", Started: time.Unix(1, 0)}}}
	for name, c := range map[string]struct {
		stable, desired certificate.Use
		isBlocked       bool
	}{
		"used": {expiredUse, expiredUse, true}, "unused": {unused, unused, false},
		"no longer used": {expiredUse, unused, false}, "newly used": {unused, expiredUse, true},
		"in a renamed input": {expiredUse, moved, true},
	} {
		r := gatedChange()
		r.Stable.Certificates = []certificate.Use{c.stable}
		r.Desired.Certificates = []certificate.Use{c.desired}
		assert.Equal(t, c.isBlocked, Decide(r, o).State == Blocked, name)
	}
}

func TestASiteChangeWithAnObstacleWaitsWithoutAPlace(t *testing.T) {
	for name, c := range map[string]struct {
		place       Place
		isUnlimited bool
	}{
		"waiting": {PlaceAwaited, false}, "unlimited": {PlaceAwaited, true}, "with a place": {PlaceHeld, false},
		"begun without a place": {NoPlace, true},
	} {
		r := gatedChange()
		r.Place = c.place
		r.Desired.Spec = r.Stable.Spec
		r.Stable.Certificates = []certificate.Use{expiredUse}
		r.Desired.Certificates = r.Stable.Certificates
		o := Observation{
			Replicas: 1, Now: time.Now(), SkipsQueue: c.isUnlimited, Set: &Set{Replicas: 1, Current: "old"},
			Pods: []Pod{{Revision: "old", Ready: true, Started: time.Unix(1, 0)}},
		}
		r = Next(r, o, nil)
		plan := Decide(r, o)
		assert.Equal(t, Waiting, plan.State, name)
		assert.Contains(t, plan.Obstacle.Message, "expired", name)
		assert.False(t, MayTakePlace(r, o), name)

		accepted := o
		accepted.Accepted = plan.Withheld
		assert.False(t, Next(r, accepted, nil).HasCandidate(), name)

		o.Pods[0].Started = o.Now // The gateway has lost the certificate anyway.
		r = Next(r, o, nil)
		assert.True(t, r.Place != PlaceAwaited || MayTakePlace(r, o), name)
	}
}
