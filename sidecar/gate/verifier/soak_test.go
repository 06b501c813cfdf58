// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// soakBench is a bench whose canary soaks until a promotion.
type soakBench struct {
	*bench
	key      types.NamespacedName
	recorder *events.FakeRecorder
	// fails says by address which gateways fail the request.
	fails map[string]bool
}

func newSoakBench(t *testing.T) *soakBench {
	s := &soakBench{recorder: events.NewFakeRecorder(10), fails: map[string]bool{}}
	s.bench = newBench(t, func(ip, _ string, _ int) int {
		return map[bool]int{false: http.StatusOK, true: http.StatusBadGateway}[s.fails[ip]]
	})
	s.verifier.Recorder, s.sender.Recorder = s.recorder, s.recorder
	s.key = s.verifying("shop", "gw", get("/orders"))
	s.editPlan(func(plan *rolloutstate.Plan) { plan.IsEdit, plan.Policy.Gate.AutoPromote = true, new(false) })
	s.setReady(corev1.ConditionFalse, "ReadinessGatesNotReady")
	require.Equal(t, datapower.ReasonSoaking, s.after(10*time.Second))
	s.setReady(corev1.ConditionTrue, "")
	return s
}

func (s *soakBench) canary() *corev1.Pod {
	g, _ := s.read(s.key)
	return g.Pods[1]
}

func (s *soakBench) setReady(status corev1.ConditionStatus, reason string) {
	pod := s.canary()
	at := slices.IndexFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady })
	pod.Status.Conditions[at].Status, pod.Status.Conditions[at].Reason = status, reason
	require.NoError(s, s.Status().Update(s.Context(), pod))
}

// after runs both controllers for a time without a verdict, and returns the reason of the canary's readiness gate.
func (s *soakBench) after(d time.Duration) string {
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(time.Second) {
		s.send(s.key)
		require.Zero(s, s.gate(s.key))
	}
	return gatewaypod.Condition(s.canary(), datapower.PodConditionRolloutGate).Reason
}

func (s *soakBench) promote() {
	edit(s.bench, "gw", &v1beta3.DataPowerService{}, func(service *v1beta3.DataPowerService) {
		service.Annotations = map[string]string{datapower.PromoteRevisionAnnotation: "gw-new"}
	})
}

func TestOnlyALastingFailureOfTheSoakingCanaryAloneRejects(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		s.fails = map[string]bool{canaryIP: true, oldIP: true}
		assert.Equal(t, datapower.ReasonSoaking, s.after(2*benchTimeout), "the backend is down")
		for range 3 {
			s.fails = map[string]bool{canaryIP: true}
			assert.Equal(t, datapower.ReasonRequestFailed, s.after(benchTimeout/2))
			s.fails = nil
			assert.Equal(t, datapower.ReasonSoaking, s.after(benchTimeout))
		}
		assert.Len(t, s.recorder.Events, 2, "the start of the soak, and the first failure")

		s.fails = map[string]bool{canaryIP: true}
		s.promote()
		verdict, took := s.decide(s.key)
		assert.Equal(t, datapower.ReasonRequestFailed, verdict.Reason, "the requests run before the promotion")
		assert.Less(t, took, benchTimeout, "the failures have added up")
	})
}

func TestTheFailedRequestsOfALostNodeRejectNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		s.fails[canaryIP] = true
		s.after(benchTimeout / 2)
		s.setReady(corev1.ConditionFalse, "")
		assert.Equal(t, datapower.ReasonNodeLost, s.after(2*benchTimeout))
		s.fails = nil
		s.setReady(corev1.ConditionTrue, "")
		s.promote()
		verdict, _ := s.decide(s.key)
		assert.True(t, verdict.Passed)
	})
}

func TestARestartOfTheOperatorKeepsTheSoakAndAPromotionAdmitsTheCanary(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		_, before := s.read(s.key)
		version := s.canary().ResourceVersion
		s.restart()
		s.after(2 * time.Minute)
		_, after := s.read(s.key)
		assert.Equal(t, rolloutstate.SoakOf(before), rolloutstate.SoakOf(after))
		assert.Equal(t, version, s.canary().ResourceVersion)

		s.editPlan(func(plan *rolloutstate.Plan) { plan.State, plan.Stable = rolloutstate.Progressing, "gw-new" })
		assert.Equal(t, datapower.ReasonAdmitted, s.after(time.Second))
	})
}

func TestAFailureOfAnOldGatewayNeitherEndsNorProlongsAFailureOfTheCanary(t *testing.T) {
	for name, recovers := range map[string]bool{"the canary recovers": true, "only the old gateway recovers": false} {
		synctest.Test(t, func(t *testing.T) {
			s := newSoakBench(t)
			s.fails[canaryIP] = true
			s.after(benchTimeout / 2)
			s.fails[oldIP] = true
			s.editPlan(func(plan *rolloutstate.Plan) { plan.Policy.Gate.AutoPromote = nil })
			assert.Equal(t, datapower.ReasonRequestFailed, s.after(2*benchTimeout), name)

			s.fails[oldIP] = false
			s.after(benchTimeout / 6)
			s.fails[canaryIP] = !recovers
			verdict, took := s.decide(s.key)
			assert.Equal(t, recovers, verdict.Passed, name)
			assert.Less(t, took, 2*benchTimeout/3, name)
		})
	}
}

func TestAnEditThatEndsTheSoakDuringAnOutageOfTheBackendRejectsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		s.fails = map[string]bool{canaryIP: true, oldIP: true}
		s.editPlan(func(plan *rolloutstate.Plan) { plan.Policy.Gate.AutoPromote = nil })
		verdict, _ := s.decide(s.key)
		assert.True(t, verdict.Passed)
	})
}

func TestAnOldGatewayExcusesNoRequestThatTheCanaryHasNeverPassed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		s.fails = map[string]bool{canaryIP: true, oldIP: true}
		s.setRequests(get("/new"))
		s.promote()
		verdict, _ := s.decide(s.key)
		assert.Equal(t, datapower.ReasonRequestFailed, verdict.Reason)
	})
}

func TestAnOldGatewayExcusesNoRequestThatCannotBeSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		g, _ := s.read(s.key)
		for _, pod := range g.Pods {
			pod.Status.PodIP = ""
			require.NoError(t, s.Status().Update(t.Context(), pod))
		}
		s.promote()
		verdict, _ := s.decide(s.key)
		assert.Contains(t, verdict.Message, "was not sent")
	})
}

func (s *soakBench) setRequests(requests ...v1beta3.GateRequest) {
	edit(s.bench, "gw", &v1beta3.DataPowerService{}, func(service *v1beta3.DataPowerService) {
		service.Spec.RolloutGate.Requests = requests
	})
	s.editPlan(func(plan *rolloutstate.Plan) { plan.Policy.Requests = rolloutstate.RequestsDigest(requests) })
}
