//go:build slow

package monitor_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway"
)

// lastMoment limits how many moments of a scenario are tried with FAULTS=full.
const lastMoment = 200

// A moment is a write to the API server or a call to a gateway, counted from when the disturbance begins. By default a sample runs.
func TestKillingTheSidecarAtAnyMomentLeavesTheSameEndState(t *testing.T) {
	for _, test := range []struct {
		name    string
		faults  gateway.Faults
		moments []int
		step    int
		// disturb does something that the sidecar has to react to. done reports whether nothing is left to do, and over waits for that.
		disturb func(s *service, moment int) (done func() bool, over func())
	}{
		{"kill-action", gateway.Faults{}, []int{1, 3, 18, 26}, 1, loseGateway},
		{"kill-admin-state", gateway.Faults{NoResetAction: true}, []int{1, 3, 18, 26}, 1, loseGateway},
		{"kill-rollout", gateway.Faults{}, []int{5, 30, 55, 80}, 3, rollOut}, // moves primaries, resets peerings and deletes pods
	} {
		t.Run(test.name, func(t *testing.T) {
			s := peered(t, test.name)
			strike := func(moment int) bool {
				for _, instance := range fleet.ServiceInstances(s.Namespace, "gw")[1:] { // the primary is never disabled
					instance.SetFaults(test.faults)
				}
				begin := s.moments()
				done, over := test.disturb(s, moment)
				struck := s.comes(begin+moment, done)
				if struck {
					kill(t)
				} else {
					t.Logf("all was over after %d moments", s.moments()-begin)
				}
				over()
				s.healed(3)
				for _, pod := range []string{"gw-0", "gw-1", "gw-2"} {
					require.NotContains(t, s.facts(pod), "resets", "after moment %d", moment)
				}
				return struck
			}
			if os.Getenv("FAULTS") != "full" {
				for _, moment := range test.moments {
					assert.True(t, strike(moment), "moment %d never came", moment)
				}
				return
			}
			stride := readStride(t)
			first := 1 + test.step*rand.IntN(stride)
			t.Logf("the first moment is %d", first)
			for moment := first; moment < lastMoment && strike(moment); moment += test.step * stride {
			}
		})
	}
}

// readStride returns n if a run with FAULTS=full tries only each nth of its moments. Each such run draws its first
// moment, so that repeated runs cover all moments.
func readStride(t *testing.T) int {
	t.Helper()
	stride, err := strconv.Atoi(cmp.Or(os.Getenv("FAULTS_STRIDE"), "1"))
	require.NoError(t, err, "set FAULTS_STRIDE to a number")
	require.True(t, 1 <= stride && stride <= 20, "set FAULTS_STRIDE to a number from 1 to 20")
	return stride
}

func loseGateway(s *service, _ int) (done func() bool, over func()) {
	old := s.instance("gw-2").Address()
	return func() bool { now := s.instance("gw-2"); return now != nil && now.Address() != old }, s.lose("gw-2")
}

func rollOut(s *service, moment int) (done func() bool, over func()) {
	before := s.Field("statefulset/gw", ".status.updateRevision")
	s.Patch("dp/gw", fmt.Sprintf(`{"spec":{"env":[{"name":"MOMENT","value":"%d"}]}}`, moment))
	done = func() bool {
		now := s.Field("statefulset/gw", ".status.updateRevision")
		rollout := s.Get("dpr/" + now)
		return now != before && rollout != nil && env.Field(rollout, ".status.workComplete") == "true"
	}
	return done, func() {
		s.Changes("statefulset/gw", ".status.updateRevision", before)
		s.rolledOut()
		s.healed(3)
		for peering, member := range s.instance("gw-0").Members() {
			require.True(s, member.IsPrimary(), "%s after moment %d", peering, moment)
		}
	}
}

func (s *service) moments() int {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return len(s.seen) + s.recorded + int(fleet.Requests().Last())
}

// comes waits for a moment. It returns false when all is done before. Inspections go on then, but write nothing.
func (s *service) comes(moment int, done func() bool) bool {
	const quiet = 5 * time.Second
	for begin := time.Now(); s.moments() < moment; time.Sleep(200 * time.Microsecond) {
		states := s.states()
		last := states[len(states)-1]
		idle := !last.WorkPending && !last.WorkInProgress && time.Since(last.at) > quiet && time.Since(begin) > quiet
		if idle && done() && fleet.Healed(s.Namespace, "gw") == nil {
			return false
		}
	}
	return true
}
