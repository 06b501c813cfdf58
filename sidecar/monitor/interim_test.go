// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// faultsOfOne are the ways in which gw-2 can be faulty beside two healthy gateways.
var faultsOfOne = []views{
	secondGroup,
	{"0* 1", "0* 1", "(8*)"},
	{"0* 1 (2)", "0* 1 (2)", "0* 1 (2)"},
	{"0* 1 (2)", "0* 1 (2)", noResponse},
}

// disturb changes the gateways, the pods or the operator at random.
func (s *trio) disturb(random *rand.Rand) {
	if s.pod(0) == nil {
		s.startAll()
	}
	switch random.IntN(8) {
	case 0, 1:
		s.views.Store(wholeGroup)
	case 2, 3:
		s.views.Store(faultsOfOne[random.IntN(len(faultsOfOne))])
	case 4:
		s.podEvent()
	case 5:
		s.r.memories.Delete(s.key())
	case 6:
		s.start(2, "gw-1", random.IntN(2) == 0)
	default:
		for ordinal := range 3 {
			s.remove(ordinal)
		}
	}
}

func TestTheStatusShowsTheNewestInspectionAndBlamesOnlyTheFaultyMember(t *testing.T) {
	pauses := []time.Duration{0, time.Second, 15 * time.Second, 2 * time.Minute, time.Hour}
	for seed := range uint64(6) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			s, random := newTrio(t), rand.New(rand.NewPCG(seed, 0))
			for step := 0; step < 25 && !t.Failed(); step++ {
				s.disturb(random)
				isComplete, before := s.pod(2) != nil, s.inspections.Load()
				s.after(pauses[random.IntN(len(pauses))])
				situation := fmt.Sprintf("step %d: %q with %q", step, s.health(), s.views.Load())
				switch {
				case !isComplete:
				case s.inspections.Load() == before:
					assert.NotEqual(t, "Unknown NoPods", s.health(), situation)
				case s.views.Load() == wholeGroup:
					assert.Equal(t, "True NoStalePeers", s.health(), situation)
					assert.Empty(t, s.unhealthy(), situation)
				default:
					assert.False(t, strings.HasPrefix(s.health(), "True"), situation)
					assert.Equal(t, []string{"gw-2"}, s.unhealthy(), situation)
				}
			}
		})
	}
}

func TestTheStatusDoesNotSayNoPodsWhileOnlyTheStatefulSetIsMissing(t *testing.T) {
	s := newTrio(t)
	s.startAll()
	require.NoError(t, s.r.Client.Delete(t.Context(), s.statefulSet()))
	s.after(time.Minute)
	assert.Equal(t, "Unknown NotInspectedYet", s.health())
	assert.Contains(t, fmt.Sprint(s.monitor.Status), "StatefulSet")

	for ordinal := range 3 {
		s.remove(ordinal)
	}
	s.after(time.Minute)
	assert.Equal(t, "Unknown NoPods", s.health())
}

func TestALastingFaultIsWrittenOnceEvenIfTheOperatorRestarts(t *testing.T) {
	s := newTrio(t)
	s.views.Store(secondGroup)
	s.startAll()
	for range 3 {
		s.after(time.Minute)
	}
	assert.Equal(t, "False SplitBrain", s.health())
	version := s.monitor.ResourceVersion
	s.r.memories.Delete(s.key())
	for range 3 {
		s.after(time.Hour)
	}
	assert.Equal(t, version, s.monitor.ResourceVersion)
}

func TestTheStatusAdvisesNoDrasticStepWhileAFaultMayStillPass(t *testing.T) {
	for advice, listed := range map[string]views{
		"to keep only":       secondGroup,
		"kubectl delete pod": {"0* 1 (2)", "0* 1 (2)", "0* 1 (2)"},
		"--force":            {noResponse, "(0*) (1) (2)", "(0*) (1) (2)"},
	} {
		s := newTrio(t)
		s.views.Store(listed)
		s.startAll()
		s.after(time.Minute)
		assert.NotContains(t, fmt.Sprint(s.monitor.Status), advice)
		s.after(time.Minute)
		assert.Contains(t, fmt.Sprint(s.monitor.Status), advice)
	}
}
