// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func TestAVerdictHasTheFactsOfItsTrial(t *testing.T) {
	type verdict = rolloutstate.Verdict
	const found = "; the rollout gate found this in pod gw-1"
	uncomparedRequest := func(s *scene) {
		check := s.RequestCheckOf(s.canary)
		check.Comparison = ""
		s.annotate(RequestsAnnotation, check)
	}
	details := func(s *scene) { s.Details = "web lacks a name" }
	for name, c := range map[string]struct {
		edits []edit
		want  verdict
	}{
		"a pass": {[]edit{requests(RequestsPassed)}, verdict{
			Passed: true, ObjectsUp: true, Requests: "digest",
		}},
		"a pass without a reading":    {[]edit{unread(Failure{})}, verdict{Passed: true}},
		"a pass without a comparison": {[]edit{down, uncompared}, verdict{Passed: true}},
		"a request": {[]edit{requests(RequestsFailed)}, verdict{
			Message: "request a failed" + found + "; gw-0 passes", ObjectsUp: true, Requests: "digest",
		}},
		"a request without an old gateway": {[]edit{requests(RequestsFailed), uncomparedRequest}, verdict{
			Message: "request a failed" + found, ObjectsUp: true, Requests: "digest",
		}},
		"a first installation": {[]edit{firstInstallation, requests(RequestsFailed)}, verdict{
			Message: "request a failed" + found + "; gw-0 passes", FirstInstallation: true, Requests: "digest",
		}},
		"objects with details": {[]edit{requests(RequestsFailed), down, details}, verdict{
			Message: "web lacks a name" + found, Requests: "digest",
		}},
		"a port": {[]edit{portClosed, shown("PortClosed", 120)}, verdict{
			Port: 8080, Message: "the gateway no longer listens on port 8080, to which spec.expose sends clients " +
				"(restore the listener, or correct spec.expose)" + found,
		}},
		"an extra pod without a node": {[]edit{extraPod, noNode, shown("GatewayFailed", 120), details}, verdict{
			Message: "web lacks a name" + found, LacksRoom: true,
		}},
		"a missing extra pod": {[]edit{extraPod, noCanary, missingFor(120)}, verdict{
			Message:   "Kubernetes could not create the canary's pod; the StatefulSet's events name the cause",
			LacksRoom: true,
		}},
	} {
		s := newScene(t, c.edits...)
		got := s.decide().Verdict
		assert.Equal(t, got, got.Under(s.Plan.Policy), name)
		got.Reason, got.Settings = "", ""
		assert.Equal(t, c.want, got, name)
	}
}

func TestOnlyACleanReadingCountsTowardsThePass(t *testing.T) {
	transient := unread(Failure{IsTransient: true})
	for name, c := range map[string]struct {
		edits      []edit
		passesNext bool
	}{
		"a clean reading":               {[]edit{firstReading}, true},
		"only a request fails":          {[]edit{firstReading, requests(RequestsFailing)}, true},
		"an unusable one after a clean": {[]edit{transient}, true},
		"a fault after a clean one":     {[]edit{down}, false},
		"a fault that the grace covers": {[]edit{down, func(s *scene) { s.memory.Grace = Grace{} }}, false},
		"a first installation":          {[]edit{firstInstallation}, false},
	} {
		before, next := newScene(t, c.edits...), newScene(t)
		before.decide()
		next.memory = before.memory
		assert.Equal(t, c.passesNext, next.decide().Result == Passed, name)
		assert.Equal(t, c.passesNext, next.memory.AreObjectsUp, name)
	}
}

func TestOnlyAStartedCanaryOnTrialIsRead(t *testing.T) {
	s := newScene(t)
	assert.True(t, NeedsReading(s.Observation, s.memory))
	s.decide()
	assert.False(t, NeedsReading(s.Observation, s.memory), "it was read a moment ago")
	s.Now = s.Now.Add(ReadingPause)
	assert.True(t, NeedsReading(s.Observation, s.memory))
	for at, change := range []edit{firstInstallation, storedRejection, noCanary, booting} {
		assert.False(t, NeedsReading(newScene(t, change).Observation, Memory{}), at)
	}
}

func TestTheWaitForAMissingCanaryEndsWhenTheCanaryIsNoLongerDue(t *testing.T) {
	thirdReplica := func(s *scene) { s.Set.Spec.Replicas = new(int32(3)) }
	for at, edits := range [][]edit{{parallel, thirdReplica}, {noCanary, state(rolloutstate.Paused)}} {
		s := newScene(t, append(edits, missingFor(100))...)
		s.decide()
		assert.Zero(t, s.memory.missingSince, at)
	}
}

func TestTheCanaryIsThePodThatShowsMostAboutTheRevision(t *testing.T) {
	unchanged := func(*scene) {}
	for name, c := range map[string]struct {
		first, second edit
		want          int
	}{
		"the last pod":                     {unchanged, unchanged, 1},
		"the first pod of an installation": {firstInstallation, unchanged, 0},
		"a pod that has started":           {unchanged, booting, 0},
		"a pod that fails a check":         {shown("ObjectsDown", 1), unchanged, 0},
	} {
		s := newScene(t, c.first)
		s.Pods = []*corev1.Pod{s.canary, newScene(t, c.second).canary}
		assert.Same(t, s.Pods[c.want], s.Canary(), name)
	}
}

func TestATerminatingGatewayIsNoBaseline(t *testing.T) {
	s := newScene(t)
	s.canary.Status = s.Pods[0].Status
	assert.Equal(t, s.Pods[:1], OldGateways(s.Set, s.Pods))
	s.Pods[0].DeletionTimestamp = &metav1.Time{}
	assert.Empty(t, OldGateways(s.Set, s.Pods))
}

func TestARequestHasFailedOnlyAfterTheTimeout(t *testing.T) {
	s := newScene(t)
	assert.Equal(t, RequestsFailing, s.stateAfterFailure(RequestCheck{}))
	assert.Equal(t, RequestsFailing, s.stateAfterFailure(RequestCheck{Since: s.ago(119)}))
	assert.Equal(t, RequestsFailed, s.stateAfterFailure(RequestCheck{Since: s.ago(120)}))
}

func TestOnlyOpenRequestsAreSentAgain(t *testing.T) {
	for state, isDecided := range map[RequestState]bool{
		RequestsPending: false, RequestsFailing: false, RequestsFailed: true, RequestsPassed: true,
	} {
		assert.Equal(t, isDecided, RequestCheck{State: state}.IsDecided(), state)
	}
}
