// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// withNewcomer returns a service in which gw-2 waits for its readiness gate.
func withNewcomer(t *testing.T, listed views) *trio {
	s := newTrio(t)
	s.views.Store(listed)
	s.startAll()
	s.start(2, "gw-1", true)
	return s
}

func (s *trio) isHeld() bool { return gatewaypod.GateClosed(s.pod(2)) }

func TestWhenANewMemberGetsTraffic(t *testing.T) {
	for name, test := range map[string]struct {
		views                   views
		isHeldFirst, isHeldLong bool
	}{
		"it follows the primary, which does not list it yet": {views: views{"0* 1", "0* 1", "0*"}},
		"it follows a primary that cannot be inspected":      {views: views{noResponse, noResponse, "0*"}},
		"no gateway can be inspected":                        {views: views{noResponse, noResponse, noResponse}},
		"only the new member cannot be inspected":            {views{"0* 1", "0* 1", noResponse}, true, false},
		"no group has a primary":                             {views{"(8*) (0)", "(8*) (1)", "(8*)"}, true, false},
		"it has founded a second group":                      {secondGroup, true, true},
		"it follows a dead primary":                          {views{"0* 1", "0* 1", "(8*)"}, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := withNewcomer(t, test.views)
			next := s.reconcile()
			assert.Equal(t, test.isHeldFirst, s.isHeld())
			assert.LessOrEqual(t, next, v1beta2.DefaultLifecycleDebounceMs*time.Millisecond)
			s.podEvent()
			s.edit(func(m *v1beta2.DataPowerMonitor) { m.Spec.LifecycleDebounceMs = new(int32(600_000)) })
			s.after(time.Minute)
			assert.Equal(t, test.isHeldLong, s.isHeld())

			s.remove(0)
			s.remove(1)
			s.reconcile()
			assert.False(t, s.isHeld(), "no other gateway serves")
		})
	}
}

// countReplacements gives gw-2 successors until the operator leaves one alone. The operator restarts each time.
func (s *trio) countReplacements() (count int) {
	for ; count < 10; count++ {
		for step := 0; step < 3 && s.pod(2) != nil; step++ {
			s.after(time.Minute)
		}
		if s.pod(2) != nil {
			break
		}
		s.r.memories.Delete(s.key())
		s.start(2, "gw-1", true)
	}
	return count
}

func TestAMemberThatKeepsFailingToJoinIsReplacedThreeTimes(t *testing.T) {
	s := withNewcomer(t, secondGroup)
	assert.Equal(t, 3, s.countReplacements())
	assert.True(t, s.isHeld())
	assert.Equal(t, "False PeeringNotJoined", s.health())
	health := meta.FindStatusCondition(s.monitor.Status.Conditions, datapower.ConditionPeeringHealthy)
	assert.Regexp(t, "^2 of 3 gateways healthy.*3 times, and has stopped", health.Message)

	recoverAndFailAgain := func() {
		s.views.Store(wholeGroup)
		s.start(2, "gw-1", false)
		s.after(time.Minute)
		s.views.Store(secondGroup)
		s.start(2, "gw-1", true)
	}
	recoverAndFailAgain()
	assert.Equal(t, 3, s.countReplacements(), "a healthy peering renews the limit")

	s.setPlan(rolloutstate.Plan{State: rolloutstate.Verifying, Stable: "gw-1", Desired: "gw-2"})
	recoverAndFailAgain()
	assert.Zero(t, s.countReplacements(), "a healthy pod between two canaries does not")
}

func TestAPausedServiceKeepsAMemberThatHasFailedToJoin(t *testing.T) {
	s, service := withNewcomer(t, secondGroup), &v1beta3.DataPowerService{}
	require.NoError(t, s.r.Client.Get(t.Context(), s.key(), service))
	service.Annotations = pausedService().Annotations
	require.NoError(t, s.r.Client.Update(t.Context(), service))
	assert.Zero(t, s.countReplacements())
}

func TestAGroupThatIsGivenUpStopsNeitherTheNewMemberNorTheRollout(t *testing.T) {
	s := withNewcomer(t, views{"(8*) (0) (1)", "(8*) (0) (1)", "2*"})
	s.setPlan(rolloutstate.Plan{
		State: rolloutstate.Progressing, Stable: "gw-1", Desired: "gw-1",
		Splits: []rolloutstate.Split{{Peering: "default/sessions", Older: "gw-0", Newer: "gw-1"}},
	})
	s.start(0, "gw-0", false)
	s.start(1, "gw-0", false)
	s.reconcile()
	assert.False(t, s.isHeld())
	assert.Equal(t, "Unknown PeeringIncompatible", s.health())

	s.start(2, "gw-1", false)
	s.after(time.Minute)
	assert.Nil(t, s.pod(1), "the rollout goes on")
	assert.Equal(t, "Unknown PeeringIncompatible", s.health())
}

func TestTheReadinessTimeoutRestartsANewMemberThatHangsButNoCanary(t *testing.T) {
	for revision, isRestarted := range map[string]bool{"gw-1": true, "gw-2": false} {
		s, service := newTrio(t), &v1beta3.DataPowerService{}
		require.NoError(t, s.r.Client.Get(t.Context(), s.key(), service))
		service.Spec.ReadinessTimeoutSeconds = new(int64(60))
		require.NoError(t, s.r.Client.Update(t.Context(), service))
		s.setPlan(rolloutstate.Plan{State: rolloutstate.Verifying, Stable: "gw-1", Desired: "gw-2"})
		s.views.Store(views{"0* 1", "0* 1", noResponse})
		s.startAll()
		s.start(2, revision, true)
		pod := s.pod(2)
		pod.Status.ContainerStatuses[0].Ready, pod.Status.Conditions[1].Status = false, corev1.ConditionFalse
		require.NoError(t, s.r.Client.Status().Update(t.Context(), pod))
		s.after(time.Hour)
		assert.Equal(t, isRestarted, s.pod(2) == nil, revision)
	}
}
