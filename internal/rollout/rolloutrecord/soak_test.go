// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// servingCanaries are ready without being admitted. The second one has just failed a check.
func servingCanaries(revision string) []Pod {
	return []Pod{{Revision: revision, Ready: true, Soaks: true}, {Revision: revision, Ready: true, GateClosed: true}}
}

func TestARecoveredRecordNeverTakesASoakingRevisionAsStable(t *testing.T) {
	set := &Set{Current: "a", Plan: Plan{State: rolloutstate.Verifying, Stable: "a", Desired: "b", Hash: "h"}}
	canaries := servingCanaries("b")
	for _, pods := range [][]Pod{append(ready("a"), canaries[0]), append(ready("a"), canaries[1]), canaries[:1]} {
		o := Observation{Pods: pods, Set: set}
		require.True(t, NeedsRecovery(Record{}, o))
		stable := Recover(Record{}, o, true, []Revision{named("a"), named("b")}).Stable
		require.NotNil(t, stable)
		assert.Equal(t, "a", stable.Name)
	}
}

func TestTheSoakOfAReturnToThePreviousRevisionIsNoPromotion(t *testing.T) {
	record := Record{Previous: new(named("a")), Stable: new(named("b")), Desired: named("a"), Policy: gateWith(5)}
	for _, canary := range servingCanaries("a") {
		o := Observation{Replicas: 2, Pods: append(ready("b"), canary)}
		assert.Equal(t, "b", observe(record, o).Stable.Name)
	}
	assert.Equal(t, "a", observe(record, Observation{Replicas: 2, Pods: ready("b", "a")}).Stable.Name)
}

func TestASoakGivesUpNoGroupOfAPeering(t *testing.T) {
	record, o := newPassword(true)
	o.Pods = append(o.Pods, servingCanaries(record.Desired.Name)...)
	assert.Empty(t, giveUpGroups(record, o).GivenUp)
	o.Pods = append(o.Pods, ready(record.Desired.Name)...)
	assert.NotEmpty(t, giveUpGroups(record, o).GivenUp)
}

func TestACandidateSoaksUnlessItIsKnownToHaveNoEdit(t *testing.T) {
	revision := func(file, secret string) Revision {
		r := named(file + secret)
		r.Spec = []byte("{}")
		r.ConfigMaps, r.Secrets = map[string]string{"shop": file}, map[string]string{"tls": secret}
		return r
	}
	policy := gateWith(5)
	policy.Gate.AutoPromote = new(false)
	for name, c := range map[string]struct {
		stable Revision
		soaks  bool
	}{
		"an edit":              {revision("a", "b"), true},
		"a renewal":            {revision("b", "a"), false},
		"a recovered revision": {named("recovered"), true},
	} {
		record := Record{Stable: &c.stable, Desired: revision("b", "b"), Policy: policy}
		plan := Decide(record, Observation{Replicas: 2, Pods: ready(c.stable.Name, c.stable.Name)})
		assert.Equal(t, c.soaks, plan.NeedsSoak(), name)
	}
}

func TestTheLossOfAFailingCanaryRejectsNothingAfterItsSoakHasBegun(t *testing.T) {
	record := Record{Stable: new(named("a")), Desired: named("b"), Policy: gateWith(5)}
	record.Failure = record.Policy.Reject("GatewayFailed", "it is not ready")
	for subject, rejects := range map[string]bool{"pod/": false, "pod/earlier retry": true} {
		soak := rolloutstate.Soak{Subject: subject, Since: time.Now()}
		o := Observation{Replicas: 1, Pods: ready("a"), VerdictFor: "b", Soak: soak}
		assert.Equal(t, rejects, followCanary(record, o).Rejection.Rejected(), subject)
	}
}

func TestAStopRejectsNoCanaryThatWasStillFailingACheck(t *testing.T) {
	record := Record{Stable: new(named("a")), Desired: named("b"), Policy: gateWith(5)}
	record.Failure = record.Policy.Reject("RequestFailed", "the port is not open yet")
	stopped := followCanary(record, Observation{})
	assert.False(t, followCanary(stopped, Observation{Replicas: 2}).Rejection.Rejected())
}
