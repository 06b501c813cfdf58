// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// logSource returns the log of a pod, with its errors from a time until the scene's present.
type logSource func(s *scene, pod string, from time.Time) Log

// verify does what the verifier does, and then waits as long as the decision says.
func (s *scene) verify(logOf logSource) Decision {
	before := s.memory
	decision := s.decide()
	if count := DueErrorCount(s.Observation, decision); count != nil {
		var logs []Log
		for _, pod := range count.Pods {
			logs = append(logs, logOf(s, pod.Name, count.From))
		}
		s.annotate(ErrorsAnnotation, count.Check(logs))
		s.memory = before
		decision = s.decide()
	}
	if decision.NewSoak.HasBegun() {
		soakingFor(0)(s)
		s.annotate(datapower.SoakAnnotation, decision.NewSoak)
	}
	s.Now = s.Now.Add(decision.Wait)
	return decision
}

const isHeld = "Held"

// soakUntil lets time pass, and returns the result. That is isHeld if the soak has a doubt.
func (s *scene) soakUntil(limit time.Duration, logOf logSource) Result {
	for end := s.Now.Add(limit); !s.Now.After(end); {
		if decision := s.verify(logOf); decision.Result != Waiting {
			return decision.Result
		}
	}
	if s.SoakOf(s.canary).Doubt != "" {
		return isHeld
	}
	return Waiting
}

func (s *scene) errorsCheck() string {
	check := Status(s.Observation).Checks[1]
	require.Equal(s, datapower.ErrorsCheck, check.Name)
	return fmt.Sprint(check.Result, ": ", check.Message)
}

// steady returns logs that have one error in each second on some pods.
func steady(isFault bool, pods ...string) logSource {
	return func(s *scene, pod string, from time.Time) Log {
		log := Log{Begins: s.ago(100_000), IsUnderstood: true}
		for _, failing := range pods {
			for at := from; failing == pod && at.Before(s.Now); at = at.Add(time.Second) {
				log.Errors = append(log.Errors, LoggedError{at, isFault})
			}
		}
		return log
	}
}

var (
	quiet, faults, refusals = steady(false), steady(true, "gw-1"), steady(false, "gw-1")

	approved = service("metadata: {annotations: {datapower.ibm.com/promote-revision: new/unless-in-doubt}}")
)

func unreadable(*scene, string, time.Time) Log { return Log{} }

func TestThreeMinutesOfFaultsRejectAChange(t *testing.T) {
	s := newScene(t, timedSoak)
	require.Equal(t, Waiting, s.soakUntil(209*time.Second, faults))
	assert.Equal(t, 210*time.Second, s.Now.Sub(s.SoakOf(s.canary).Since))
	rejection := s.verify(faults)
	assert.Equal(t, datapower.ReasonTransactionsFailed, rejection.Verdict.Reason)
	assert.Contains(t, rejection.Message, "canary 180 (180 faults), old gateway 0 (0)")

	s.memory.nextSoakCheck = s.ago(-45)
	assert.Zero(t, Rest(s.Observation, s.memory), "the verdict was not stored")
	assert.Equal(t, Rejected, s.decide().Result)
	s.annotate(datapower.VerdictAnnotation, rejection.Verdict)
	assert.Equal(t, "Failed: canary 180 (180 faults), old gateway 0 (0)", s.errorsCheck())
}

func TestOnlyAReadableMinuteWithoutFaultsEndsASeries(t *testing.T) {
	for want, between := range map[Result]logSource{Rejected: unreadable, Waiting: quiet} {
		s := newScene(t, supervised)
		s.soakUntil(150*time.Second, faults)
		s.verify(between)
		assert.Equal(t, want, s.verify(faults).Result)
	}
}

func TestOnlyAPersonOrTheRemovalOfTheSoakOverridesADoubt(t *testing.T) {
	soakSeconds := func(seconds int32) edit { return func(s *scene) { s.Plan.Policy.Gate.SoakSeconds = &seconds } }
	for name, c := range map[string]struct {
		edits []edit
		logs  logSource
		want  Result
	}{
		"a promotion":                   {[]edit{promoted}, refusals, Passed},
		"no soak":                       {[]edit{soakSeconds(0)}, refusals, Passed},
		"a retry without errors":        {[]edit{retried}, quiet, Passed},
		"faults":                        {nil, faults, Rejected},
		"an approval":                   {[]edit{approved}, quiet, isHeld},
		"a shorter soak":                {[]edit{soakSeconds(1)}, quiet, isHeld},
		"the old gateway draws level":   {nil, steady(false, "gw-0"), isHeld},
		"the logs become unreadable":    {nil, unreadable, isHeld},
		"the old gateway goes":          {[]edit{oldUnready}, quiet, isHeld},
		"another canary":                {[]edit{recreated}, steady(false, "gw-0"), isHeld},
		"an approval of another canary": {[]edit{recreated, approved}, quiet, isHeld},
	} {
		s := newScene(t, timedSoak)
		require.EqualValues(t, isHeld, s.soakUntil(10*time.Minute, refusals))
		require.Equal(t, "Retrying: canary 570 (0 faults), old gateway 0 (0)", s.errorsCheck())
		for _, change := range c.edits {
			change(s)
		}
		assert.Equal(t, c.want, s.soakUntil(20*time.Minute, c.logs), name)
	}
}

func TestTheDoubtOfAnEarlierRolloutHoldsAQuietSoak(t *testing.T) {
	s := newScene(t, timedSoak)
	s.Plan.Doubt = "canary 14 (14 faults), old gateway 0 (0)"
	require.EqualValues(t, isHeld, s.soakUntil(20*time.Minute, quiet))
	assert.Equal(t, "Retrying: "+s.Plan.Doubt, s.errorsCheck())
	promoted(s)
	assert.Equal(t, Passed, s.soakUntil(time.Minute, quiet))
}

func TestAnApprovalYieldsToErrorsThatOnlyTheLastCheckFinds(t *testing.T) {
	for want, last := range map[Result]logSource{Passed: quiet, isHeld: refusals} {
		s := newScene(t, supervised)
		s.soakUntil(5*time.Minute, quiet)
		require.Equal(t, "Passed: canary 0 (0 faults), old gateway 0 (0)", s.errorsCheck())
		s.Now = s.ago(40)
		approved(s)
		assert.Equal(t, want, s.soakUntil(0, last))
	}
}

func TestTheErrorsOfAnEvictedCanaryStillCount(t *testing.T) {
	s := newScene(t, supervised)
	require.Equal(t, Waiting, s.soakUntil(2*time.Minute, refusals))
	recreated(s)
	approved(s)
	assert.EqualValues(t, isHeld, s.soakUntil(time.Minute, quiet))
}

func TestASoakWithoutUsableLogsEndsAfterItsTime(t *testing.T) {
	inJSON := func(s *scene, _ string, _ time.Time) Log { return Log{Begins: s.ago(1000)} }
	onlyCanary := func(s *scene, pod string, from time.Time) Log {
		return map[string]logSource{"gw-0": unreadable, "gw-1": faults}[pod](s, pod, from)
	}
	for want, logs := range map[string]logSource{
		"the log of pod gw-1 has no line in the gateway's text format": inJSON,
		"the log of pod gw-0 is empty or cannot be read":               onlyCanary,
	} {
		s := newScene(t, timedSoak)
		assert.Equal(t, Passed, s.soakUntil(10*time.Minute, logs))
		assert.Equal(t, "Skipped: "+want, s.errorsCheck())
	}
	s := newScene(t, timedSoak, oldUnready)
	assert.Equal(t, Passed, s.soakUntil(10*time.Minute, faults))
	assert.Equal(t, "Skipped: no old gateway serves", s.errorsCheck())
}

func TestOnlyTheTimeThatAllLogsCoverIsCompared(t *testing.T) {
	outage := steady(true, "gw-0", "gw-1")
	s := newScene(t, timedSoak)
	s.verify(quiet)
	result := s.soakUntil(10*time.Minute, func(s *scene, pod string, from time.Time) Log {
		if pod == "gw-1" {
			return outage(s, pod, from)
		}
		rotated := outage(s, pod, s.ago(5))
		rotated.Begins = s.ago(5)
		return rotated
	})
	assert.Equal(t, Passed, result)
	assert.Equal(t, "Passed: canary 50 (50 faults), old gateway 50 (50)", s.errorsCheck())
}

// Version 0.8.0 has stored these annotations. Its requests went only to the canary, so earlier errors do not count.
func TestASoakOfAnEarlierOperatorKeepsItsEnd(t *testing.T) {
	s := newScene(t, timedSoak, soakingFor(400))
	s.Rollout.Annotations[datapower.SoakAnnotation] =
		`{"pod":"gw-1","subject":"canary/","run":"run","since":"2020-01-01T00:53:20Z"}`
	assert.Equal(t, []v1beta3.Check{{Name: "objects", Result: v1beta3.CheckPending}}, Status(s.Observation).Checks)
	end := s.ago(-200)
	s.verify(faults)
	assert.Equal(t, "Pending: ", s.errorsCheck())
	assert.Equal(t, Passed, s.soakUntil(time.Hour, quiet))
	assert.Equal(t, end, s.Now)
	assert.Equal(t, end.Add(-10*time.Minute), rolloutstate.SoakOf(s.Rollout).Since)
}
