// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"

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
