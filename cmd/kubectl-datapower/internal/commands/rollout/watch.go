// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

const (
	// watchInterval is the time between two requests of rollout status --watch.
	watchInterval = 2 * time.Second
	// stoppedReadings in a row end a watch, unless the status provably describes the present inputs. Just after a
	// correction, the status still shows the failure.
	stoppedReadings = 8
)

// watcher has what a command remembers between its readings of a rollout.
type watcher struct {
	statusFlags
	options cli.Options
	clients cli.Clients
	name    string

	last     reading
	steps    stepPrinter
	failures outage
	trial    trial
	watched  check
	// stopped counts the readings since the last one that was in progress.
	stopped int
}

// followRollout prints one line for each step while it waits. It then prints the last progress in full, and returns
// that progress.
func followRollout(ctx context.Context, o cli.Options, c cli.Clients, name string, f statusFlags) (reading, error) {
	w := &watcher{statusFlags: f, options: o, clients: c, name: name, steps: stepPrinter{out: o.Out}}
	err := wait.PollUntilContextCancel(ctx, watchInterval, true, w.poll)
	if w.last.Service == nil {
		return w.last, err
	}
	if hasTimedOut(ctx) {
		err = cmp.Or(w.failures.last, err)
	}
	w.steps.finish()
	writeProgress(o.Out, w.last.Revisions, w.last.progress)
	return w.last, err
}

// poll makes one reading, and reports whether the command is done.
func (w *watcher) poll(ctx context.Context) (bool, error) {
	next, err := w.read(ctx)
	if err != nil && (w.last.Service == nil || ctx.Err() != nil) { // A wrong kubeconfig fails at once.
		return false, err
	}
	if err != nil {
		w.last.isOutdated = true
		return false, w.failures.endure(err, time.Now(), w.options.ErrOut)
	}
	w.note(next)
	if w.deployment.awaitsApproval(next) {
		w.last.state = stateInProgress // The soak does not wait for a person, and so is no result of this command.
		return false, w.deployment.approve(ctx, w.options, w.clients, next.Revisions)
	}
	isFinal := next.hasEnded() || next.rejects(w.watched) || next.hasVerdict()
	isDone := !w.watch || isFinal || w.stopped == stoppedReadings
	if !isDone {
		w.steps.observe(next)
	}
	return isDone, nil
}

func (w *watcher) read(ctx context.Context) (reading, error) {
	limited, cancel := context.WithTimeout(ctx, readingTimeout)
	defer cancel()
	found, err := revisions.Read(limited, w.clients, w.name)
	if err != nil {
		return reading{}, err
	}
	// Only the deadline of the command limits a soak.
	r := reading{Revisions: found, progress: withLongSoak(ctx, found, progressOf(found))}
	if w.ignoreSiteChange && r.awaitsOnlySite {
		r.progress = completed(found)
	}
	r.progress, err = withUnseenChanges(limited, w.clients, found, r.progress)
	if err != nil || !w.watch {
		return r, err
	}
	r.progress, err = w.trial.observe(limited, w.clients, r)
	return r, err
}

// note remembers a successful reading.
func (w *watcher) note(r reading) {
	w.last = r
	w.budget.suspend(isSoaking(r.Revisions, time.Now()))
	w.failures = outage{}
	w.stopped++
	if r.state == stateInProgress {
		w.stopped = 0
	}
	if plan := rolloutstate.PlanOf(r.Set); plan.State == rolloutstate.Verifying {
		w.watched = checkOf(plan)
	}
}

// reading is the progress of a rollout, and the objects from which the progress follows.
type reading struct {
	revisions.Revisions
	progress
	// isOutdated is true if a later reading has failed.
	isOutdated bool
}

// hasEnded reports whether the state alone ends a watch.
func (r reading) hasEnded() bool {
	switch r.state {
	case stateComplete, statePartial, stateSoaking, stateTakenBack:
		return true
	default:
		return false
	}
}

// check identifies one check of a revision by the rollout gate.
type check struct{ revision, retry string }

func checkOf(plan rolloutstate.Plan) check { return check{plan.Desired, plan.Policy.Retry} }

// rejects reports whether the rollout is stopped by the result of a check. If the command has watched that check, the
// rejection cannot be left over from an earlier change.
func (r reading) rejects(watched check) bool {
	plan := rolloutstate.PlanOf(r.Set)
	isRejected := r.state == stateStopped && plan.State == rolloutstate.Rejected && r.stopName == plan.Verdict.Reason
	return isRejected && watched.revision != "" && watched == checkOf(plan)
}

// hasVerdict reports whether the operator has blocked or rejected exactly the present spec, annotations and inputs.
// Other stops can be left over from the pods of an earlier change.
func (r reading) hasVerdict() bool {
	plan := rolloutstate.PlanOf(r.Set)
	verdict := cmp.Or(plan.Verdict, plan.Obstacle)
	isStoppedByVerdict := r.state == stateStopped && verdict.Rejected() && r.stopName == verdict.Reason
	return isStoppedByVerdict && r.isCurrent
}
