// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// change is a step of the gateways from some inputs to others.
type change struct {
	before inputs
	// mustGoBack is true if the change has other files, other pod fields or another exact version.
	mustGoBack bool
	// mayBeEdit is true also if the change may come from a pinned chart value, which the pods do not show.
	mayBeEdit    bool
	isUnfinished bool
}

// witness learns the changes from the pods and from the user's inputs. It never reads the record.
type witness struct {
	*system
	running inputs
	// finished has the changes that have reached all gateways, the oldest first.
	finished []change
}

// changeToInputs describes the step from the running gateways to the present inputs.
func (w *witness) changeToInputs() change {
	wanted := w.inputs
	isUpgrade := wanted.specVersion != channel && wanted.firmware != w.running.firmware
	isEdit := wanted.usersPart != w.running.usersPart || isUpgrade
	pinsValue := wanted.pin != 0 && wanted.pin != w.running.values
	return change{before: w.running, mustGoBack: isEdit, mayBeEdit: isEdit || pinsValue}
}

// settle waits for a rest, and notes the change if the gateways have got other inputs.
func (w *witness) settle() {
	require.True(w.t, w.await(histories.UntilQuiet), "the system comes to no rest")
	if now := w.pods[0].inputs; now != w.running {
		w.finished = append(w.finished, w.changeToInputs())
		w.running = now
	}
}

// judgeAdvice checks that the advice after a rejection follows the cause, and that its command would succeed.
func (w *witness) judgeAdvice() string {
	plan := w.set.plan
	if !plan.Verdict.Rejected() {
		return ""
	}
	service := &metav1.ObjectMeta{Namespace: w.namespace, Name: "gw"}
	advice := plan.Advice(plan.Verdict, service)
	advises := func(verb string) bool { return strings.Contains(advice, rolloutstate.Command(verb, service)) }
	renewed := w.running
	renewed.renewal, renewed.hasBadSecret = w.inputs.renewal, w.inputs.hasBadSecret
	switch {
	case advises("undo") && w.plainTarget() == nil, !advises("undo") && w.changeToInputs().mustGoBack:
		return "the advice disagrees with the undo: " + advice
	case advises("retry") && plan.State != rolloutstate.Rejected:
		return "the advised retry would fail: " + advice
	case renewed == w.inputs.rendered() && !strings.Contains(advice, "restore the earlier content of Secret tls"):
		return "the advice does not name the Secret: " + advice
	}
	return ""
}

// judgeUndo runs a plain undo twice, or else the command with --to-revision=previous. isAtRest is false if the last
// change may be stable although it has not reached all gateways.
func (w *witness) judgeUndo(isAtRest bool) (outcome, fault string) {
	unfinished := w.changeToInputs()
	unfinished.isUnfinished = true
	target := w.plainTarget()
	switch {
	case target == nil && isAtRest && unfinished.mustGoBack:
		return "", "the undo of an edit that is not stable fails"
	case target == nil && unfinished.mayBeEdit:
		return w.judgePrevious(append(w.finished, unfinished))
	case target == nil:
		return w.judgePrevious(w.finished)
	case w.inputsOf(*target).usersPart != w.running.usersPart:
		return "", "a plain undo takes back a stable edit"
	}
	w.restoreRevision(target)
	if w.plainTarget() != nil {
		return "", "a second plain undo changes something"
	}
	w.await(histories.UntilQuiet)
	isPromoted := w.pods[0].inputs != w.running // A renewal or a site change may have waited behind the edit.
	if w.plainTarget() != nil && !isPromoted {
		return "", "a later plain undo changes something"
	}
	if fault := w.judgeResult(target, unfinished); fault != "" || !isAtRest {
		return "undone", fault
	}
	_, fault = w.judgePrevious(w.finished)
	return "undone", fault
}

// judgePrevious runs the command with --to-revision=previous after some changes, the oldest first.
func (w *witness) judgePrevious(changes []change) (outcome, fault string) {
	target := w.previousTarget()
	for _, last := range slices.Backward(changes) {
		switch {
		case !last.mayBeEdit:
		case target != nil:
			return "previous", w.judgeResult(target, last)
		case last.mustGoBack:
			return "", "no command returns to the revision before the last edit"
		default:
			return "refused", ""
		}
	}
	if target != nil {
		return "", "the refusal offers an undo, although nothing was edited"
	}
	return "refused", ""
}

// repeatsUndo runs --to-revision=previous again after a drawn time, unless the return to the target is stable by then.
func (w *witness) repeatsUndo(target *rolloutrecord.Revision) bool {
	waits := []histories.Wait{histories.NoWait, histories.Briefly, histories.UntilPod}
	w.await(waits[w.random.IntN(len(waits))])
	isReturning := w.record.Previous != nil && w.record.Previous.Hash == target.Hash
	return isReturning && w.restoreRevision(w.previousTarget())
}

// judgeResult restores the target, ends all faults and holds, and compares the gateways with those before a change.
func (w *witness) judgeResult(target *rolloutrecord.Revision, undone change) string {
	w.restoreRevision(target)
	if w.repeatsUndo(target) && w.inputs.edited() != w.restored(*target) {
		return "a repeated undo cancels its own return"
	}
	w.active = w.now
	w.await(histories.UntilQuiet)
	if w.set.plan.State == rolloutstate.Blocked {
		return "the undo is blocked: " + w.set.plan.Verdict.Message
	}
	w.changeRelease(renew) // This corrects a bad Secret.
	for _, kind := range []histories.Kind{histories.FixValues, histories.Resume, histories.Retry} {
		w.carryOut(histories.Event{Kind: kind})
		w.await(histories.UntilQuiet)
	}
	// The site's move of the channel stays if the unfinished change had only taken that move with it.
	keepsSiteChange := undone.isUnfinished && w.inputs.specVersion == channel
	for _, p := range w.pods[:w.replicas] {
		hasFirmware := p.inputs.firmware == undone.before.firmware || keepsSiteChange
		if p.inputs.usersPart != undone.before.usersPart || !hasFirmware {
			return fmt.Sprintf("pod %s ends with %+v instead of %+v", p.Name, p.inputs, undone.before)
		}
	}
	return ""
}

// goBack carries out the changes of a history, and then an undo. It returns the outcome of the undo, or a fault.
func goBack(t *testing.T, h histories.History, seed uint64) (outcome, fault string) {
	w := &witness{system: newSystem(t, h.Shape, seed)}
	w.inputs.specVersion, w.inputs.channel = channel, "10.6.0.0"
	w.inputs.hasIdleMistake = seed%3 > 0
	w.applyChartValues()
	w.running = w.inputs.rendered()
	w.settle()
	for _, event := range h.Events {
		w.changeRelease(event.Kind)
		w.carryOut(event)
		if event.Wait != histories.UntilQuiet {
			w.await(event.Wait)
			return w.judgeUndo(false)
		}
		w.settle()
		if fault := w.judgeAdvice(); fault != "" {
			return "", fault
		}
	}
	return w.judgeUndo(true)
}

// This test explores a quick sample, unless the flags choose other histories.
func TestAPlainUndoOnlyReturnsToTheStableRevision(t *testing.T) {
	exploreGoingBack(t, *first, *count)
}

func exploreGoingBack(t *testing.T, firstSeed, seeds uint64) {
	outcomes := map[string]int{}
	for seed := firstSeed; seed < firstSeed+seeds; seed++ {
		h := drawChanges(seed)
		outcome, fault := goBack(t, h, seed)
		require.Empty(t, fault, "seed %d: %s", seed, h)
		outcomes[outcome]++
	}
	const sample, kindsOfOutcome = 100, 3
	if seeds >= sample {
		require.Len(t, outcomes, kindsOfOutcome, "the histories must reach each outcome")
	}
}
