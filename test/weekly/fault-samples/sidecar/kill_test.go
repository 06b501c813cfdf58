//go:build slow

// Package sidecar_test kills the sidecar while it repairs peerings or replaces pods. The result must be that of an
// undisturbed run. By default a sample of the moments runs, and FAULTS=full runs all moments.
package sidecar_test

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

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/faultcases"
	"github.com/datapower-operator/datapower-operator/test/lib/monitortest"
)

var shared = monitortest.Share()

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

// lastMoment limits how many moments of a scenario are tried with FAULTS=full.
const lastMoment = 200

// scenario is a disturbance during which the sidecar is killed.
type scenario struct {
	name   string
	faults gateway.Faults
	// moments are the sample, and step is the distance between two moments of the full run.
	moments []int
	step    int
	// disturb does something that the sidecar has to react to. done reports whether nothing is left to do, and over
	// waits for that.
	disturb func(s *monitortest.Service, moment int) (done func() bool, over func())
}

// A moment is a write to the API server or a call to a gateway, counted from when the disturbance begins.
func TestKillingTheSidecarAtAnyMomentLeavesTheSameEndState(t *testing.T) {
	for _, test := range []scenario{
		{"kill-action", gateway.Faults{}, []int{1, 3, 18, 26}, 1, loseGateway},
		{"kill-admin-state", gateway.Faults{NoResetAction: true}, []int{1, 3, 18, 26}, 1, loseGateway},
		// A rollout moves primaries, resets peerings and deletes pods.
		{"kill-rollout", gateway.Faults{}, []int{5, 30, 55, 80}, 3, rollOut},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := shared.Peered(t, test.name)
			if !faultcases.Full() {
				for _, moment := range test.moments {
					assert.True(t, test.strike(s, moment), "moment %d never came", moment)
				}
				return
			}
			stride := readStride(t)
			first := 1 + test.step*rand.IntN(stride)
			t.Logf("the first moment is %d", first)
			for moment := first; moment < lastMoment && test.strike(s, moment); moment += test.step * stride {
			}
		})
	}
}

// strike disturbs the service, kills the sidecar at a moment, and checks the end state. It returns false if all was
// over before that moment.
func (c scenario) strike(s *monitortest.Service, moment int) bool {
	// The primary is never disabled.
	for _, instance := range shared.Fleet.ServiceInstances(s.Namespace, "gw")[1:] {
		instance.SetFaults(c.faults)
	}
	begin := moments(s)
	done, over := c.disturb(s, moment)
	struck := comes(s, begin+moment, done)
	if struck {
		shared.KillSidecar(s)
	} else {
		s.Logf("all was over after %d moments", moments(s)-begin)
	}
	over()
	s.Healed(3)
	for _, pod := range []string{"gw-0", "gw-1", "gw-2"} {
		require.NotContains(s, s.Facts(pod), "resets", "after moment %d", moment)
	}
	return struck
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

func loseGateway(s *monitortest.Service, _ int) (done func() bool, over func()) {
	old := s.Instance("gw-2").Address()
	return func() bool { now := s.Instance("gw-2"); return now != nil && now.Address() != old }, s.Lose("gw-2")
}

func rollOut(s *monitortest.Service, moment int) (done func() bool, over func()) {
	before := s.Field("statefulset/gw", ".status.updateRevision")
	s.Patch("dp/gw", fmt.Sprintf(`{"spec":{"env":[{"name":"MOMENT","value":"%d"}]}}`, moment))
	done = func() bool {
		now := s.Field("statefulset/gw", ".status.updateRevision")
		rollout := s.Get("dpr/" + now)
		return now != before && rollout != nil && env.Field(rollout, ".status.workComplete") == "true"
	}
	return done, func() {
		s.Changes("statefulset/gw", ".status.updateRevision", before)
		s.RolledOut()
		s.Healed(3)
		for peering, member := range s.Instance("gw-0").Members() {
			require.True(s, member.IsPrimary(), "%s after moment %d", peering, moment)
		}
	}
}

// moments counts the sidecar's writes to the API server and its calls to gateways.
func moments(s *monitortest.Service) int { return s.Writes() + int(shared.Fleet.Requests().Last()) }

// comes waits for a moment. It returns false when all is done before. Inspections go on then, but write nothing.
func comes(s *monitortest.Service, moment int, done func() bool) bool {
	const quiet = 5 * time.Second
	for begin := time.Now(); moments(s) < moment; time.Sleep(200 * time.Microsecond) {
		states := s.States()
		last := states[len(states)-1]
		idle := !last.WorkPending && !last.WorkInProgress && time.Since(last.At) > quiet && time.Since(begin) > quiet
		if idle && done() && shared.Fleet.Healed(s.Namespace, "gw") == nil {
			return false
		}
	}
	return true
}
