// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func timedSoak(s *scene)  { s.Plan.IsEdit, s.Plan.Policy.Gate.SoakSeconds = true, new(int32(600)) }
func supervised(s *scene) { s.Plan.IsEdit, s.Plan.Policy.Gate.AutoPromote = true, new(false) }
func renewal(s *scene)    { s.Plan.IsEdit = false }
func checked(s *scene)    { s.memory.nextSoakCheck = s.ago(-45) }

var (
	promoted = service("metadata: {annotations: {datapower.ibm.com/promote-revision: new}}")
	paused   = service(`metadata: {annotations: {datapower.ibm.com/pause-rollout: "true"}}`)
)

// soakBegan stores a soak of the canary.
func soakBegan(secondsAgo int) edit {
	return func(s *scene) {
		soak := rolloutstate.Soak{Pod: "gw-1", Subject: s.soakSubject(s.canary), Run: "run", Since: s.ago(secondsAgo)}
		s.annotate(datapower.SoakAnnotation, soak)
		if s.canary.Status.Conditions != nil {
			s.canary.Status.Conditions = append(s.canary.Status.Conditions,
				corev1.PodCondition{Type: corev1.PodReady, Reason: "ReadinessGatesNotReady"})
		}
	}
}

// soakingFor says that the canary has served clients for some seconds.
func soakingFor(seconds int) edit {
	return func(s *scene) {
		soakBegan(seconds)(s)
		s.canary.Status.Conditions = []corev1.PodCondition{
			{Type: corev1.PodReady, Status: corev1.ConditionTrue},
			{Type: corev1.ContainersReady, Status: corev1.ConditionTrue},
			{Type: datapower.PodConditionRolloutGate, Status: corev1.ConditionTrue, Reason: datapower.ReasonSoaking},
		}
	}
}

func nodeLost(s *scene) { s.canary.Status.Conditions[0].Status = corev1.ConditionFalse }

func evicted(s *scene) {
	condition := corev1.PodCondition{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue}
	s.canary.Status.Conditions = append(s.canary.Status.Conditions, condition)
}

func lastRoundPassed(s *scene) {
	requests(RequestsPassed)(s)
	check := s.RequestCheckOf(s.canary)
	check.IsAfterSoak = true
	s.annotate(RequestsAnnotation, check)
}

func TestTheDecisionsOfASoak(t *testing.T) {
	const soaks, objectsDown = "Waiting Soaking 1m0s", datapower.ReasonObjectsDown
	running, over := soakingFor(100), soakingFor(600)
	failing, timedOut := requests(RequestsFailing), shown(objectsDown, 120)
	for name, c := range map[string]struct {
		edits []edit
		want  string
	}{
		"a clean canary begins to soak":       {nil, soaks},
		"a faulty canary does not":            {[]edit{down}, "Waiting ObjectsDown 2s"},
		"a renewal does not":                  {[]edit{renewal}, "Passed"},
		"a begun soak outlasts the record":    {[]edit{running, renewal}, soaks},
		"it rests between two checks":         {[]edit{running, checked, down}, "Waiting 45s"},
		"the last pause ends with the soak":   {[]edit{soakingFor(590)}, "Waiting Soaking 10s"},
		"the time is over":                    {[]edit{over, checked}, "Passed"},
		"a person must act":                   {[]edit{over, supervised}, soaks},
		"a pause holds the soak":              {[]edit{over, paused}, soaks},
		"a promotion ends it during a pause":  {[]edit{running, checked, paused, promoted}, "Passed"},
		"a promotion overrides no check":      {[]edit{running, checked, promoted, down}, "Waiting ObjectsDown 2s"},
		"the requests are sent a last time":   {[]edit{over, requests(RequestsPassed)}, "Waiting 2s"},
		"the last requests have passed":       {[]edit{over, lastRoundPassed}, "Passed"},
		"a request fails during the rest":     {[]edit{running, checked, failing}, "Waiting RequestFailed 2s"},
		"a port closes":                       {[]edit{running, portClosed}, "Waiting PortClosed 2s"},
		"a fault lasts":                       {[]edit{soakBegan(200), timedOut, down}, "Rejected ObjectsDown"},
		"a fault ends, and the start is kept": {[]edit{soakBegan(590), shown(objectsDown, 9)}, "Waiting Soaking 10s"},
		"a restart rejects at once":           {[]edit{running, checked, restarted}, "Rejected GatewayFailed"},
		"a lost node decides nothing":         {[]edit{over, nodeLost, lost}, "Waiting NodeLost 1m0s"},
		"another pod soaks again":             {[]edit{over, recreated}, soaks},
		"a retry soaks again":                 {[]edit{over, retried}, soaks},
		"no old gateway, no check":            {[]edit{running, oldUnready, down}, soaks},
		"no old gateway, and the time is up":  {[]edit{over, oldUnready, requests(RequestsPassed)}, "Passed"},
		"no old gateway, and a new request":   {[]edit{over, oldUnready, requests(RequestsPending)}, "Waiting 2s"},
		"an eviction decides nothing":         {[]edit{over, restarted, evicted}, "Waiting 1m0s"},
		"the loss of the canary neither":      {[]edit{running, failing, beforeReplacement, noCanary}, "Waiting"},
		"no old gateway, and a restart":       {[]edit{over, oldUnready, restarted}, "Rejected GatewayFailed"},
		"no old gateway excuses no known fault": {
			[]edit{soakBegan(600), shown(objectsDown, 9), oldUnready, down}, "Waiting ObjectsDown 2s",
		},
	} {
		assert.Equal(t, c.want, newScene(t, append([]edit{timedSoak}, c.edits...)...).outcome(), name)
	}
}

func TestASoakingCanaryThatStaysUnreadyIsRejectedAfterTheTimeout(t *testing.T) {
	for seconds, want := range map[int]string{20: "Waiting GatewayFailed 1m40s", 120: "Rejected GatewayFailed"} {
		s := newScene(t, timedSoak, unready("containerStatuses: [{name: datapower, containerID: run}]"), soakBegan(200),
			shown(datapower.ReasonGatewayFailed, seconds))
		assert.Equal(t, want, s.outcome())
	}
}

func TestASoakIsStoredOnceAndReadOnceAMinute(t *testing.T) {
	s := newScene(t, supervised)
	assert.Equal(t, s.Now, s.decide().NewSoak.Since)
	soakingFor(0)(s)
	readings := 0
	for range 600 {
		s.Now, s.Reading = s.Now.Add(time.Second), nil
		if NeedsReading(s.Observation, s.memory) {
			s.Reading = &Reading{}
			readings++
		}
		assert.Zero(t, s.decide().NewSoak)
	}
	assert.Equal(t, 10, readings)
}
