// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// expire removes an abort and a verdict that no longer apply, as the real sidecar does.
func (s *system) expire() {
	if s.aborted != s.rollout || s.set.plan.Verdict.IsAborted() {
		s.aborted = ""
	}
	if s.set.plan.Overrules(s.verdict, s.annotatedService()) {
		s.verdict, s.trial.passed = rolloutstate.Verdict{}, nil
		s.wrote("no verdict")
	}
}

// announcePromotion tells the checker about a canary whose verdict the record has followed. An abort or a hold may
// come between the two. The promotion comes before the canary is ready.
func (s *system) announcePromotion() {
	canary := s.trial.passed
	if canary == nil || s.record.Stable == nil || s.record.Stable.Name != canary.revision() {
		return
	}
	s.trial.passed = nil
	if s.pods[ordinalOf(canary)] == canary {
		s.checker.PodAdmitted(ordinalOf(canary), s.time())
	}
	s.checker.Passed(canary.inputs.version())
}

// offersAcceptance reports whether the command accept would name the newest rollout.
func (s *system) offersAcceptance() bool {
	if s.set == nil || s.rollout != s.set.plan.Desired {
		return false
	}
	isHeldSoak := s.set.plan.State == rolloutstate.Verifying && s.set.plan.Obstacle.Rejected()
	return s.set.plan.Verdict.Rejected() || isHeldSoak
}

func TestAnAbortARefusalOrAScaleDownEndsATrialAsPromised(t *testing.T) {
	const soaking, stable = rolloutstate.Verifying, rolloutstate.Stable
	const rejected, blocked = rolloutstate.Rejected, rolloutstate.Blocked
	const aborted = "replicas=2 gate requests soak: good-file/ready abort/quiet"
	const scaledDown = "replicas=2 gate supervised: good-file/quiet scale=1/quiet"
	for text, want := range map[string]rolloutstate.State{
		aborted: rejected,
		aborted + " values/quiet values/quiet revert-values/quiet": rejected,
		aborted + " requests=lenient/quiet":                        rejected,
		aborted + " restore/quiet":                                 rejected,
		aborted + " retry/quiet":                                   stable,
		aborted + " accept/quiet":                                  stable,
		aborted + " undo/quiet":                                    stable,
		aborted + " good-spec/quiet":                               stable,

		"replicas=1 gate supervised: good-file/quiet abort/quiet":                 rejected,
		"replicas=1 gate surge supervised: good-file/quiet abort/quiet":           rejected,
		"replicas=2 gate supervised: good-file/quiet promote/now abort/quiet":     rejected,
		"replicas=2 gate supervised: good-file/quiet abort/now values/quiet":      rejected,
		"replicas=2 gate supervised: good-file/quiet abort/briefly retry/quiet":   soaking,
		"replicas=2 gate: pause/now good-file/quiet abort/quiet resume/quiet":     rejected,
		"replicas=2 gate soak: values/now good-file/ready abort/now values/quiet": rejected,

		"replicas=2 gate soak: good-file/ready invalid/quiet":                   soaking,
		"replicas=2 gate soak: good-file/ready invalid/quiet fix-invalid/quiet": stable,
		"replicas=2 gate soak: good-file/ready invalid/quiet promote/quiet":     stable,
		"replicas=2 gate soak: good-file/ready invalid/quiet abort/quiet":       rejected,

		scaledDown:                    blocked,
		scaledDown + " scale=2/quiet": soaking,
		scaledDown + " accept/quiet":  stable,
		scaledDown + " undo/quiet":    stable,
		"replicas=3 gate supervised: good-file/quiet scale=2/quiet":       soaking,
		"replicas=2 gate surge supervised: good-file/quiet scale=1/quiet": soaking,
		"replicas=1 gate supervised: good-file/quiet delete-pod=0/quiet":  soaking,
	} {
		for seed := range uint64(3) {
			s := play(t, text, seed)
			assert.Equal(t, want, s.set.plan.State, "seed %d of %s", seed, text)
			soaks := slices.ContainsFunc(s.existingPods(), gatewaypod.Soaks)
			assert.Equal(t, want == soaking, soaks, "seed %d of %s", seed, text)
		}
	}
}

func TestASoakThatEndsBeforeTheHelmOperatorSeesARefusalGoesOn(t *testing.T) {
	s := play(t, "replicas=2 gate soak: good-file/ready kill-helm-operator/now invalid/quiet", 1)
	require.True(t, s.verdict.Passed)
	s.killed, s.active = "", s.now
	s.await(histories.UntilQuiet)
	assert.Equal(t, rolloutstate.Verifying, s.set.plan.State)
	assert.True(t, s.waitsForPerson())
	assert.Zero(t, s.verdict)
}
