// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

const (
	// soakTime is twice the gate's timeout.
	soakTime = 16 * tickTime
	// shortFaultTicks is longer than the pause between two checks, and shorter than the gate's timeout.
	shortFaultTicks = 5
	// A recurring fault is a short fault in each of recurrences periods. That is enough to reject a change.
	periodTicks, recurrences = 8, 8
)

// lateFault is a fault that begins during the soak.
type lateFault struct {
	// until is the tick at which the fault ends.
	until int
	// isInRequests is true if only the gate's requests notice the fault. Otherwise an object is down.
	isInRequests bool
	// recurs is true if the fault comes and goes.
	recurs bool
}

// withSoak adds the soak of the shape to a gate.
func (s *system) withSoak(settings *v1beta3.RolloutGate) *v1beta3.RolloutGate {
	if s.shape.Soak {
		settings.SoakSeconds = new(int32(soakTime / time.Second))
	}
	if s.shape.Supervised {
		settings.AutoPromote = new(false)
	}
	return settings
}

// annotatedService returns the service with the annotations that decide about a soak.
func (s *system) annotatedService() *v1beta3.DataPowerService {
	service := &v1beta3.DataPowerService{}
	service.Annotations = map[string]string{
		datapower.PromoteRevisionAnnotation: s.promoted + s.trial.proviso,
		datapower.PauseRolloutAnnotation:    fmt.Sprint(s.paused),
	}
	return service
}

// soakingCanary returns the candidate's canary if that pod serves clients, or nil.
func (s *system) soakingCanary() *pod {
	if s.set == nil || s.set.plan.State != rolloutstate.Verifying {
		return nil
	}
	for _, p := range s.pods {
		if p.serves() && gatewaypod.Soaks(&p.Pod) && p.revision() == s.set.plan.Desired {
			return p
		}
	}
	return nil
}

// meetSoak carries out the events that need a soaking canary.
func (s *system) meetSoak(event histories.Event) {
	canary := s.soakingCanary()
	if canary == nil {
		return
	}
	isInRequests := s.requests != histories.NoRequests && s.now%2 == 0
	switch event.Kind {
	case histories.Promote:
		s.promoted, s.trial.proviso = canary.revision(), s.nextProviso()
		s.checker.Promote()
	case histories.CrashCanary:
		s.crash(canary)
	case histories.ShortFault:
		canary.fault = lateFault{until: s.now + shortFaultTicks, isInRequests: isInRequests}
	case histories.LastingFault:
		canary.fault = lateFault{until: math.MaxInt, isInRequests: isInRequests}
	case histories.RecurringFault:
		canary.fault = lateFault{s.now + recurrences*periodTicks, s.requests != histories.NoRequests, true}
	default:
	}
}

func (s *system) crash(p *pod) {
	restarted := corev1.ContainerStatus{Name: datapower.ContainerName, ContainerID: fmt.Sprint(s.now)}
	p.Status.ContainerStatuses = []corev1.ContainerStatus{restarted}
	p.started, p.isReady, p.scheduled = false, false, s.now
	p.setCondition(corev1.ContainersReady, false)
	p.setCondition(corev1.PodReady, false)
	s.checker.PodReady(ordinalOf(p), false)
}

func ordinalOf(p *pod) int { return int(gatewaypod.Ordinal(p.Name)) }

func (s *system) hasLateFault(p *pod, isInRequests bool) bool {
	pauses := p.fault.recurs && (p.fault.until-s.now)%periodTicks >= shortFaultTicks
	return s.now < p.fault.until && !pauses && p.fault.isInRequests == isInRequests
}

// round returns the results of the canary, and during a soak those of an old gateway.
func (s *system) round(o gate.Observation, canary *corev1.Pod) gate.Round {
	failures := func(object *corev1.Pod) []gaterequest.Result {
		if p := s.podOf(object); failsRequests(p.inputs, o.Plan.Policy) || s.hasLateFault(p, true) {
			return []gaterequest.Result{{Name: "greeting", Outcome: gaterequest.WrongBody, Problem: "a wrong body"}}
		}
		return nil
	}
	old := gate.OldGateways(o.Set, o.Pods)
	round := gate.Round{Failed: failures(canary), IsCompared: o.SoakOf(canary).HasBegun() && len(old) > 0, Ended: o.Now}
	if round.IsCompared {
		round.FailedOnOld = failures(old[0])
	}
	return round
}

// checkPass judges a canary that has passed.
func (s *system) checkPass(o gate.Observation, canary *pod) {
	s.checkDoubt(o)
	soak := o.SoakOf(&canary.Pod)
	if soak.HasBegun() {
		require.Equal(s.t, soak.Run, gatewaypod.Run(&canary.Pod), "the gate has passed a canary that has crashed")
	}
	if soak.HasBegun() && len(gate.OldGateways(o.Set, o.Pods)) == 0 {
		return // Only the checks before the soak were possible.
	}
	if o.Plan.ToleratesObjectsDown {
		require.True(s.t, s.checker.MayHaveBeenStable(canary.inputs.version()), "only a return may bring a flaw back")
		return
	}
	require.Empty(s.t, s.read(canary).ObjectsDown, "the gate has passed a new flaw")
}

// waitsForPerson reports whether only a person can end the wait of a decision.
func (s *system) waitsForPerson() bool {
	canary := s.soakingCanary()
	if canary == nil {
		return false
	}
	_, isKnown := s.set.plan.SoakEnd(s.trial.soak, s.annotatedService())
	return !isKnown
}

// finishSoaks does what the status asks for, until no change waits or is rejected.
func (s *system) finishSoaks(h histories.History) {
	const rounds = 6 // A promotion can lead to a doubt or a rejection, and a retry to a new soak.
	for range rounds {
		switch {
		case !h.Shape.Soaks(), !s.await(histories.UntilQuiet):
			return
		case s.set.plan.Verdict.Reason == datapower.ReasonOnlyGateway, s.set.plan.Obstacle.Rejected():
			s.carryOut(histories.Event{Kind: histories.Accept})
		case s.soakingCanary() != nil:
			s.carryOut(histories.Event{Kind: histories.Promote})
		case h.MayNeedRetry() && s.set.plan.State == rolloutstate.Rejected:
			s.carryOut(histories.Event{Kind: s.checker.Remedy()})
		}
	}
}

// play runs the events of a history, and no recovery.
func play(t *testing.T, text string, seed uint64) *system {
	h, err := histories.Parse(text)
	require.NoError(t, err)
	s := newSystem(t, h.Shape, seed)
	s.await(histories.UntilQuiet)
	for _, event := range h.Events {
		s.carryOut(event)
		s.await(event.Wait)
	}
	require.Empty(t, s.report(), text)
	return s
}

func TestASoakEndsAsItsEventsDemand(t *testing.T) {
	const soaking, stable, rejected = rolloutstate.Verifying, rolloutstate.Stable, rolloutstate.Rejected
	for events, want := range map[string]rolloutstate.State{
		"soak: good-file/quiet":                                       stable,
		"soak: good-file/ready short-fault/quiet":                     stable,
		"soak: good-file/ready lasting-fault/quiet":                   rejected,
		"soak: good-file/ready crash-canary/quiet":                    rejected,
		"soak: good-file/ready pause/quiet":                           soaking,
		"supervised: good-file/quiet":                                 soaking,
		"supervised: values/quiet":                                    stable,
		"supervised: good-file/quiet undo/quiet":                      stable,
		"supervised: good-file/quiet promote/quiet":                   stable,
		"supervised: good-file/quiet promote/quiet undo/quiet":        stable,
		"supervised: good-file/quiet lasting-fault/now promote/quiet": rejected,

		"supervised: good-file/quiet short-fault/quiet short-fault/quiet short-fault/quiet": soaking,
		"supervised: good-file/quiet crash-canary/now promote/quiet retry/quiet":            soaking,

		// The second undo brings back the release that the return has replaced.
		"supervised: good-file/quiet promote/quiet undo/quiet undo/quiet":                          soaking,
		"supervised: good-file/quiet promote/quiet undo/ready undo/quiet":                          soaking,
		"supervised: good-file/quiet promote/quiet undo/ready undo/quiet promote/quiet":            stable,
		"supervised: good-file/quiet promote/quiet undo/quiet undo/quiet promote/quiet undo/quiet": stable,
		// The return brings back an object that is down.
		"supervised: bad-file/quiet accept/quiet good-file/quiet fix-file/quiet promote/quiet undo/quiet": stable,
	} {
		for _, shape := range []string{"replicas=3 gate requests exposed ", "replicas=1 gate surge "} {
			for seed := range uint64(3) {
				s := play(t, shape+events, seed)
				assert.Equal(t, want, s.set.plan.State, "seed %d of %s", seed, shape+events)
				soaks := slices.ContainsFunc(s.existingPods(), gatewaypod.Soaks)
				assert.Equal(t, want == soaking, soaks, "seed %d of %s", seed, shape+events)
			}
		}
	}
}

func TestTheRecurringFailuresOfARequestAddUp(t *testing.T) {
	const events = "supervised: good-file/quiet recurring-fault/quiet"
	for seed := range uint64(3) {
		assert.Equal(t, datapower.ReasonRequestFailed, play(t, "replicas=2 gate requests "+events, seed).verdict.Reason)
	}
}

// In these histories, a plan could swing between two stages while a soaking canary is superseded.
func TestASupersededCanaryViolatesNoProperty(t *testing.T) {
	for _, text := range []string{
		"replicas=2 gate %s: ports=alias/quiet surge-value-on/briefly bad-ports=add/quiet",
		"replicas=1 gate %s: field=imagePullSecrets/ready outside-scale=4/briefly bad-file/quiet",
		"replicas=3 gate ordered requests %s: field=serviceAccountName/pod delete-statefulset/now field=debug/ready " +
			"field=topologySpreadConstraints/quiet",
	} {
		for seed := range uint64(8) {
			h, err := histories.Parse(fmt.Sprintf(text, []string{"soak", "supervised"}[seed/4]))
			require.NoError(t, err)
			require.Empty(t, run(t, h, seed).report(), "-first-seed=%d -history='%s'", seed, h)
		}
	}
}

// Drawn histories rarely have two undos in a row. So this test puts a return in front of each history that has a soak,
// and then brings the replaced release back while some of its gateways may still serve.
func TestAReleaseThatComesBackAfterAReturnViolatesNoProperty(t *testing.T) {
	for seed := *first; seed < *first+*count; seed++ {
		h := histories.Generate(seed)
		if !h.Shape.Soaks() {
			continue
		}
		waits := []histories.Wait{histories.UntilReady, histories.UntilQuiet}
		h.Events = slices.Insert(h.Events, 0,
			histories.Event{Kind: histories.GoodFile, Wait: histories.UntilQuiet},
			histories.Event{Kind: histories.Promote, Wait: histories.UntilQuiet},
			histories.Event{Kind: histories.Undo, Wait: waits[seed%2]},
			histories.Event{Kind: histories.Undo, Wait: histories.UntilReady})
		require.Empty(t, run(t, h, seed).report(), "-first-seed=%d -history='%s'", seed, h)
	}
}
