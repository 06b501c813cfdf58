// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// These durations are measured on the world's clock, except for the gate's timeout.
const (
	// grace is how long the operator may take to act on something. A service is quiet after so long without activity.
	grace = 4 * time.Second
	// gateTimeout is longer than the grace, so that an event can meet a candidate that is being verified.
	gateTimeout = 8 * time.Second
	// patience is how long nothing must happen before the test believes that the operator is stuck.
	patience = 40 * time.Second
	// admissionWait is how long the sidecar keeps a new gateway waiting for the primary of a peering.
	admissionWait = time.Minute
	// betweenEdits lets the operator see the first of two edits that belong together.
	betweenEdits = 2 * tick
	// longestWait ends a wait during which the activity never stops.
	longestWait = 2 * time.Minute
)

// run is one history while it runs. Only the goroutine of its subtest uses it.
type run struct {
	*env.Env
	world   *world
	history histories.History
	checker *histories.Checker
	began   time.Duration
	// trace tells a reader of a failure what has happened.
	trace []string

	programs map[string]*program
	// disturbed is true from disturbedAt until both programs are ready again.
	disturbed   bool
	disturbedAt time.Duration

	// events counts the events so far.
	events int
	// files is the content of the ConfigMap shop, also while the ConfigMap is deleted.
	files map[string]string
	// site has the chart values.
	site histories.Site
	// nodePortBase plus a [histories.Port.NodePort] is the real node port.
	nodePortBase int
	// lacksRoom is true while a quota limits the number of pods. room is that number.
	lacksRoom bool
	room      int
	// unsettled has the versions that were desired since the operator was last at rest with valid inputs.
	unsettled     []histories.Version
	exposeGuarded bool
	// wishes and setReplicas, the number in the StatefulSet, decide how many pods the service must have.
	wishes      wishes
	setReplicas int
	// outage is nil unless a webhook hinders the operator.
	outage *outage
	// sawPolicy means that the service has had a NetworkPolicy.
	sawPolicy bool
	// inputsInvalid is the result of [run.invalid] after the last event.
	inputsInvalid bool
	// generationOfMove is the generation of the service that [run.awaitMove] waits for, or 0.
	generationOfMove int64
	// lastDoor is the description of the front door that the trace got last.
	lastDoor string

	pods *podWatch
	// filesOfPods has the files of the ConfigMap shop for each set of objects that a pod mounts.
	filesOfPods map[string]map[string]string
	// writes is how many of the operator's writes in this namespace have been seen.
	writes int
	// lastActivity is the time of the last event, write of the operator or change of a pod.
	lastActivity, lastPodChange time.Duration
}

// play runs a history until its end or its first violation. The caller decides whether a violation fails the test.
func (w *world) play(t *testing.T, h histories.History) (found []histories.Violation, trace []string) {
	r := &run{
		Env: w.env.With(t), world: w, history: h, checker: histories.NewChecker(h.Shape, grace), began: w.now(),
		programs: map[string]*program{}, filesOfPods: map[string]map[string]string{}, site: h.Shape.FirstSite(),
	}
	r.checker.LintFindsFlaws()
	r.checker.SoakLasts(soakTime)
	if h.Shape.NodePorts {
		r.nodePortBase = w.reserveNodePorts()
	}
	r.enterNamespace()
	defer r.leaveNamespace()
	r.play()
	return r.checker.Violations(), r.trace
}

func (r *run) play() {
	r.install()
	r.readWishes()
	r.startOperator()
	r.correctWrongStart()
	r.waitFor(func() bool { return r.checker.Converged() || r.idleFor(patience) })
	if r.failed() {
		return
	}
	require.True(r, r.checker.Converged(), "the service of the history %s did not start: %q", r.history, r.trace)
	if r.history.Shape.Gate {
		settings := gateOf(r.history.Shape) // See firstGate.
		r.Patch("dp/gw", toJSON(map[string]any{"spec": map[string]any{"rolloutGate": settings}}))
		r.readWishes()
	}
	r.wait(histories.UntilQuiet)
	require.Positive(r, r.writes, "the audit log shows no write of the operator, so the test cannot judge the operator")
	require.Equal(r, r.history.Shape.Restricted, r.sawPolicy, "only a restricted service has a NetworkPolicy")
	for _, event := range r.history.Events {
		if r.failed() {
			return
		}
		r.act(event)
		r.wait(event.Wait)
		r.startOperator()
	}
	if !r.failed() {
		r.recover()
	}
}

// recover ends all faults, and checks that the service reaches the desired version and becomes quiet.
func (r *run) recover() {
	if r.invalid() || r.wishes.leftToOthers {
		// A correction would hide an operation that has had no effect.
		r.waitFor(func() bool { return !r.disturbed && !r.checker.Suspects() })
	}
	for _, event := range histories.Recovery() {
		if r.history.Needs(event.Kind) && !r.failed() {
			r.act(event)
			r.observe()
		}
	}
	r.removeAbandonedEntries()
	if r.history.MayNeedRetry() {
		r.waitFor(func() bool { return r.quiet() && (r.checker.Converged() || r.explained()) })
		if r.service().Status.RolloutState == "Rejected" {
			r.act(histories.Event{Kind: r.checker.Remedy(), Wait: histories.NoWait})
		}
	}
	r.finishSoaks()
	limit := patience
	if r.history.Shape.Peering {
		limit += admissionWait
	}
	r.waitFor(func() bool {
		return (r.checker.Converged() && r.idleFor(grace) && !r.checker.Suspects()) || r.idleFor(limit)
	})
	if r.failed() {
		return
	}
	var lastWrites []string
	if writes, _ := r.world.audit.of(r, r.Namespace); !r.idleFor(grace) {
		for _, write := range writes[max(len(writes)-5, 0):] {
			lastWrites = append(lastWrites, write.Verb+" "+write.RequestURI)
		}
	}
	r.checker.End(r.inspect(), lastWrites)
}

func (r *run) wait(wait histories.Wait) {
	begin := r.world.now()
	r.waitFor(func() bool {
		exists, ready := r.checker.HasDesiredPod()
		switch wait {
		case histories.NoWait:
			return true
		case histories.Briefly:
			return r.world.now()-begin >= time.Second
		case histories.UntilPod:
			// The checker judges what meets an unready pod only after the grace. Briefly covers the time before.
			return ready || (exists && r.world.now()-r.lastPodChange >= grace) || r.quiet()
		case histories.UntilReady:
			return ready || r.quiet()
		default:
			return r.quiet()
		}
	})
	if wait != histories.UntilQuiet || r.disturbed || r.outage != nil || r.failed() {
		return
	}
	r.waitFor(func() bool {
		hasReason := r.quiet() && (r.checker.AwaitsOnlyPlace() || r.explained())
		return r.checker.Converged() || r.idleFor(patience) || hasReason
	})
	if r.idleFor(grace) {
		r.checker.AtRest(r.inspect())
	}
}

// pass observes for a time.
func (r *run) pass(d time.Duration) {
	begin := r.world.now()
	r.waitFor(func() bool { return r.world.now()-begin >= d })
}

// quiet reports whether nothing has happened for a while, and no verdict of the gate or the checker is due.
func (r *run) quiet() bool {
	verdictIsDue := r.pods.hasUnreadyPod() && r.world.now()-r.lastPodChange < gateTimeout+grace
	starting := r.disturbed && len(r.programs) == 2
	return r.idleFor(grace) && !verdictIsDue && !starting && !r.checker.Suspects() && !r.soakEndsByItself()
}

func (r *run) idleFor(d time.Duration) bool { return r.world.now()-r.lastActivity >= d }

func (r *run) failed() bool { return len(r.checker.Violations()) > 0 }

// waitFor observes until a condition holds, a property is violated or the longest wait is over.
func (r *run) waitFor(done func() bool) {
	for begin := r.world.now(); r.world.now()-begin < longestWait; time.Sleep(tick / 2) {
		if r.observe(); r.failed() || done() {
			return
		}
	}
}

func (r *run) observe() {
	r.observePods()
	r.observeOperator()
	if writes, _ := r.world.audit.of(r, r.Namespace); len(writes) != r.writes {
		r.writes, r.lastActivity = len(writes), r.world.now()
	}
	r.checker.Advance(r.world.now())
	r.observeAsClient()
}

func (r *run) enterNamespace() {
	r.Env = r.At(fmt.Sprint("history-", r.world.namespaces.Add(1)))
	require.NoError(r, r.Kube.Create(r.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: r.Namespace}}))
	r.pods, r.writes = r.watchPods(), 0
	r.note("the namespace is %s", r.Namespace)
}

// leaveNamespace stops the operator and the simulated gateways. The namespace stays, because its deletion would cost
// the API server about a hundred requests.
func (r *run) leaveNamespace() {
	r.pods.stop()
	if r.outage != nil {
		r.removeWebhook()
		r.outage = nil
	}
	for name := range r.programs {
		r.kill(name)
	}
	r.remove(&appsv1.StatefulSet{}, "gw")
	r.remove(&corev1.Service{}, "gw") // Its node ports become free.
	r.room = 0
	require.NoError(r, r.Kube.DeleteAllOf(r.Context(), &corev1.Pod{}, client.InNamespace(r.Namespace)))
}

func (r *run) note(format string, args ...any) { r.noteAt(r.world.now(), format, args...) }

func (r *run) noteAt(at time.Duration, format string, args ...any) {
	r.trace = append(r.trace, fmt.Sprintf("%5.1fs ", (at-r.began).Seconds())+fmt.Sprintf(format, args...))
}
