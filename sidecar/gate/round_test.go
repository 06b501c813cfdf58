// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
)

var days = flag.Uint64("days", 1, "the number of soaks of a day that are drawn for each unreliable backend")

func withStatus(status int) gaterequest.Result {
	return gaterequest.Result{Name: "a", Outcome: gaterequest.WrongStatus, Status: status, Problem: fmt.Sprint(status)}
}

func withOutcome(outcome gaterequest.Outcome, status int) gaterequest.Result {
	return gaterequest.Result{Name: "a", Outcome: outcome, Status: status, Problem: string(outcome)}
}

// soakWithRequests returns a soak whose canary has passed its requests.
func soakWithRequests(t *testing.T) *scene {
	return newScene(t, supervised, soakingFor(100), requests(RequestsPassed))
}

// round stores the check after a round, and lets the pause between two rounds pass.
func (s *scene) round(canary, old []gaterequest.Result) RequestCheck {
	round := Round{Failed: canary, FailedOnOld: old, IsCompared: true, Ended: s.Now}
	check := s.AfterRound(s.RequestCheckOf(s.canary), round)
	s.annotate(RequestsAnnotation, check)
	s.Now = s.Now.Add(ReadingPause)
	return check
}

func TestAFailureIsSharedOnlyIfTheOldGatewayFailsInTheSameWay(t *testing.T) {
	noResponse, wrongBody := withOutcome(gaterequest.NoResponse, 0), withOutcome(gaterequest.WrongBody, 200)
	notSent := withOutcome(gaterequest.NotSent, 0)
	for _, c := range []struct {
		canary, old gaterequest.Result
		want        string
	}{
		{withStatus(404), withStatus(404), "Skipped"},
		{wrongBody, wrongBody, "Skipped"},
		{withStatus(500), withStatus(503), "Skipped"},
		{noResponse, withStatus(502), "Skipped"},
		{withStatus(500), wrongBody, "Retrying"},
		{withStatus(500), withStatus(404), "Retrying"},
		{withStatus(401), withStatus(404), "Retrying"},
		{withOutcome(gaterequest.HandshakeFailed, 0), noResponse, "Retrying"},
		{notSent, notSent, "Retrying"},
	} {
		check := soakWithRequests(t).round([]gaterequest.Result{c.canary}, []gaterequest.Result{c.old})
		assert.EqualValues(t, c.want, check.checkOf("a").Result, c)
		assert.Equal(t, c.want == "Skipped", check.State == RequestsPassed, c)
	}
}

func TestFailuresOfOnlyTheCanaryAddUp(t *testing.T) {
	failure := []gaterequest.Result{withStatus(http.StatusInternalServerError)}
	fault := func(s *scene, rounds int) RequestCheck {
		for range rounds {
			require.Equal(t, RequestsFailing, s.round(failure, nil).State)
		}
		return s.round(nil, nil)
	}
	for name, c := range map[string]struct {
		between edit
		want    RequestState
	}{
		"nothing":                   {func(*scene) {}, RequestsFailed},
		"a further request":         {func(s *scene) { s.Plan.Policy.Requests = "more" }, RequestsFailed},
		"an edit of the timeout":    {timeout(60), RequestsFailed},
		"a failure on the old side": {func(s *scene) { s.round(nil, failure) }, RequestsFailing},
		"another canary":            {recreated, RequestsFailing},
	} {
		s := soakWithRequests(t)
		for range 3 {
			fault(s, 30)
		}
		assert.Equal(t, "the canary's own failures: 19, and 20 reject the change", fault(s, 4).checkOf("a").Message)
		c.between(s)
		assert.Equal(t, c.want, s.round(failure, nil).State, name)
	}
}

func TestALostNodeTakesBackOnlyThePresentFailures(t *testing.T) {
	check := RequestCheck{Tallies: map[string]Tally{"a": {Rounds: 9, InRow: 4}}}
	assert.Equal(t, map[string]Tally{"a": {Rounds: 5}}, check.Interrupted().Tallies)
}

// survivesDay sends requests that fail at random, as the sender does.
func survivesDay(t *testing.T, seed uint64, requests int, onCanary, onOld float64) bool {
	random := rand.New(rand.NewPCG(seed, 2))
	pass := func(chance float64) (failed []gaterequest.Result) {
		for i := range requests {
			if random.Float64() < chance {
				failed = append(failed, withStatus(http.StatusBadGateway))
				failed[len(failed)-1].Name = fmt.Sprint(i)
			}
		}
		return failed
	}
	s := soakWithRequests(t)
	for end := s.Now.Add(24 * time.Hour); s.Now.Before(end); {
		canary, old := pass(onCanary), pass(onOld)
		if len(canary) == 0 {
			canary, old = pass(onCanary), append(old, pass(onOld)...)
		}
		switch s.round(canary, old).State {
		case RequestsFailed:
			return false
		case RequestsPassed:
			s.Now = s.Now.Add(SoakPause - ReadingPause)
		default:
		}
	}
	return true
}

func TestAnUnreliableBackendRejectsNoGoodChangeInADay(t *testing.T) {
	for seed := range *days {
		for _, requests := range []int{1, gaterequest.MaxRequests} {
			for _, chance := range []float64{0.01, 0.05} {
				assert.True(t, survivesDay(t, seed, requests, chance, chance), "%d %d %v", seed, requests, chance)
			}
		}
		assert.False(t, survivesDay(t, seed, 1, 0.05, 0), "only the canary fails")
	}
}
