// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
)

// refusesClients reports whether each canary refuses a client in each second of its soak. That is so for two of eight
// seeds. Real histories lack this, because their soaks end before errors count.
func (s *system) refusesClients() bool { return !s.hasQuota && !s.lintFindsFlaws }

// countErrors stands in for the reader of the logs.
func (s *system) countErrors(count gate.ErrorCount) {
	logs := make([]gate.Log, len(count.Pods))
	for i := range logs {
		logs[i] = gate.Log{Begins: time.Unix(-1000, 0), IsUnderstood: true}
	}
	for at := count.Before.Until; s.refusesClients() && at.Before(s.time()); at = at.Add(time.Second) {
		logs[0].Errors = append(logs[0].Errors, gate.LoggedError{At: at})
	}
	if len(logs) > 1 && len(logs[0].Errors) >= 10 {
		s.trial.doubtfulUnder = new(s.set.plan.Policy.Retry)
	}
	s.trial.errors = count.Check(logs)
}

// nextProviso returns what follows the revision in the next promotion. Where clients are refused, the user first tries
// the approval of a deployment.
func (s *system) nextProviso() string {
	if s.refusesClients() && s.trial.soak.Doubt == "" {
		return datapower.UnlessInDoubt
	}
	return ""
}

// checkDoubt judges a canary that has passed.
func (s *system) checkDoubt(o gate.Observation) {
	isDoubtful := s.trial.doubtfulUnder != nil && *s.trial.doubtfulUnder == o.Plan.Policy.Retry
	if isDoubtful && o.Plan.Policy.AsksForSoak() {
		require.Equal(s.t, s.rollout, s.promoted+s.trial.proviso, "the gate has passed a canary that refuses clients")
	}
}

func TestADoubtHoldsASoakUntilAPersonPromotes(t *testing.T) {
	for events, want := range map[string]rolloutstate.State{
		"soak: good-file/quiet":                                   rolloutstate.Verifying,
		"soak: good-file/quiet promote/quiet":                     rolloutstate.Stable,
		"soak: good-file/quiet undo/quiet":                        rolloutstate.Stable,
		"soak: good-file/quiet lasting-fault/quiet":               rolloutstate.Rejected,
		"supervised: good-file/quiet promote/quiet":               rolloutstate.Verifying,
		"supervised: good-file/quiet promote/quiet promote/quiet": rolloutstate.Stable,
	} {
		for _, seed := range []uint64{6, 7} {
			s := play(t, "replicas=2 gate "+events, seed)
			assert.Equal(t, want, s.set.plan.State, "seed %d of %s", seed, events)
		}
	}
}
