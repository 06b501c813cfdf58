// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
)

const (
	// maxFailedRounds is the [Tally] that rejects a change.
	maxFailedRounds = 20
	// maxRoundsInRow limits what one fault adds to a [Tally], because a failed round is repeated every two seconds.
	maxRoundsInRow = 5
)

// Round has the results of one round of requests.
type Round struct {
	// Failed are the requests that the canary has failed.
	Failed []gaterequest.Result
	// IsCompared is true if an old gateway has got each request as often as the canary. With fewer requests, the old
	// gateway would fail less often, and the errors of an unreliable backend would add up against the canary.
	IsCompared  bool
	FailedOnOld []gaterequest.Result
	// LacksRequests is true if the requests of the plan are unknown.
	LacksRequests bool
	Ended         time.Time
}

// Tally counts the rounds of a soak in which only the canary has failed a request.
type Tally struct {
	// Rounds begins again when the old gateway fails the request. InRow is the part since the canary's last pass.
	Rounds int `json:"rounds,omitempty"`
	InRow  int `json:"inRow,omitempty"`
}

// AfterRound returns the check after a round of requests.
//
// A failure of a soaking canary is excused if an old gateway shares it, as during an outage of the backend. Such a
// failure is no evidence, so a request that already fails stays a problem, and its timeout stands still. Nothing is
// excused until the soaking canary has passed the requests once.
func (o Observation) AfterRound(before RequestCheck, round Round) RequestCheck {
	check := before
	check.Problems = nil
	check.Excused = nil
	check.Tallies = round.addTo(before.Tallies)
	var failed []gaterequest.Result
	for _, result := range round.Failed {
		if before.HasPassed && round.isShared(result) && !before.hasProblem(result) {
			check.Excused = withEntry(check.Excused, result.Name, result.Problem)
			continue
		}
		check.Problems = withEntry(check.Problems, result.Name, result.Problem)
		failed = append(failed, result)
	}
	// Among many requests, an unreliable backend fails some request in most rounds. That is no lasting failure.
	isNewFailure := before.HasPassed && len(failed) > 0 && !slices.ContainsFunc(failed, before.hasProblem)
	if isNewFailure {
		check.Since = time.Time{}
		check.SharedSince = time.Time{}
	}
	isOwn := func(result gaterequest.Result) bool { return !round.isShared(result) }
	areAllShared := before.HasPassed && len(failed) > 0 && !slices.ContainsFunc(failed, isOwn)
	check = check.shared(areAllShared, o.Now)
	check.State = o.stateAfterFailure(check)
	tooOften := slices.IndexFunc(failed, func(result gaterequest.Result) bool {
		return check.Tallies[result.Name].Rounds >= maxFailedRounds
	})
	switch {
	case round.LacksRequests:
		check.Message = "no request was sent, because spec.rolloutGate.requests differs from the deployed requests"
	case len(failed) == 0:
		check.State = RequestsPassed
		check.Message = ""
		check.IsAfterSoak = o.IsSoakOver(o.SoakOf(o.Canary()))
		return check
	case tooOften >= 0:
		check.State = RequestsFailed
		check.Message = failed[tooOften].Message()
		check.Comparison = fmt.Sprintf("only the canary has failed the request, in %d rounds", maxFailedRounds)
	default:
		check.Message = failed[0].Message()
	}
	check.Since = cmp.Or(check.Since, round.Ended)
	return check
}

// addTo returns the tallies after the round. A request gets a tally with its first failure that is not shared.
func (r Round) addTo(before map[string]Tally) map[string]Tally {
	tallies := maps.Clone(before)
	for name, tally := range before {
		switch {
		case hasRequest(r.FailedOnOld, name):
			tallies[name] = Tally{}
		case !hasRequest(r.Failed, name):
			tallies[name] = Tally{Rounds: tally.Rounds}
		}
	}
	for _, result := range r.Failed {
		if !r.IsCompared || result.Outcome == gaterequest.NotSent || r.isShared(result) {
			continue
		}
		tally := tallies[result.Name]
		if !hasRequest(r.FailedOnOld, result.Name) && tally.InRow < maxRoundsInRow {
			tally = Tally{Rounds: tally.Rounds + 1, InRow: tally.InRow + 1}
		}
		tallies = withEntry(tallies, result.Name, tally)
	}
	return tallies
}

// isShared reports whether the old gateway has failed a request in the same way as the canary.
func (r Round) isShared(canary gaterequest.Result) bool {
	return slices.ContainsFunc(r.FailedOnOld, func(old gaterequest.Result) bool {
		isSame := old.Outcome == canary.Outcome && old.Status == canary.Status
		isAlike := isSame || (isUnavailable(old) && isUnavailable(canary))
		return old.Name == canary.Name && canary.Outcome != gaterequest.NotSent && isAlike
	})
}

// isUnavailable reports whether a result could come from a backend that is down.
func isUnavailable(result gaterequest.Result) bool {
	return result.Outcome == gaterequest.NoResponse || result.Status >= http.StatusInternalServerError
}

func hasRequest(results []gaterequest.Result, name string) bool {
	return slices.ContainsFunc(results, func(result gaterequest.Result) bool { return result.Name == name })
}

// withEntry sets an entry of a map that may be nil. An empty map would differ from the stored one.
func withEntry[V any](entries map[string]V, name string, value V) map[string]V {
	if entries == nil {
		entries = map[string]V{}
	}
	entries[name] = value
	return entries
}

func (c RequestCheck) hasProblem(result gaterequest.Result) bool {
	_, hasProblem := c.Problems[result.Name]
	return hasProblem
}

// Interrupted returns the check of a canary whose node is lost, or that is being evicted. The present failures may
// have that cause, so they are dropped.
func (c RequestCheck) Interrupted() RequestCheck {
	check := RequestCheck{Subject: c.Subject, Run: c.Run, State: RequestsPending, HasPassed: c.HasPassed}
	for name, tally := range c.Tallies {
		check.Tallies = withEntry(check.Tallies, name, Tally{Rounds: tally.Rounds - tally.InRow})
	}
	return check
}

// shared returns the check with a timeout that stands still from now on if isShared is true, and that runs otherwise.
func (c RequestCheck) shared(isShared bool, now time.Time) RequestCheck {
	switch {
	case isShared && c.SharedSince.IsZero():
		c.SharedSince = now
	case !isShared && !c.SharedSince.IsZero():
		c.Since = c.Since.Add(now.Sub(c.SharedSince))
		c.SharedSince = time.Time{}
	}
	return c
}

// stateAfterFailure returns the state that a check gets if a request fails now.
func (o Observation) stateAfterFailure(c RequestCheck) RequestState {
	if !c.Since.IsZero() && c.SharedSince.IsZero() && o.Now.Sub(c.Since) >= o.timeout() {
		return RequestsFailed
	}
	return RequestsFailing
}
