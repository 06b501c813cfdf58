// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/internal/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/internal/histories"
)

// change is a step of the gateways from some inputs to others.
type change struct {
	before inputs
	// mustGoBack is true if the change has other files, other pod fields or another exact version, and if the operator
	// must still have the copies of the earlier files.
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
	if w.changeToInputs().mayBeEdit { // An unfinished edit takes the room of the earlier copies.
		for i := range w.finished {
			w.finished[i].mustGoBack = false
		}
	}
}

// changes returns all changes, the newest first. A waiting site change is none.
func (w *witness) changes() []change {
	all := slices.Clone(w.finished)
	next := w.changeToInputs()
	next.isUnfinished = true
	isRenewal := w.inputs.renewal != w.running.renewal
	hasBegunSiteChange := w.set.plan.Verdict.Rejected() && w.inputs.rendered() != w.running
	if next.mayBeEdit || isRenewal || hasBegunSiteChange {
		all = append(all, next)
	}
	slices.Reverse(all)
	return all
}

// changesSomething reports whether an undo to the target would succeed. The plugin fails if nothing would change.
func (w *witness) changesSomething(target *rolloutrecord.Revision) bool {
	return target != nil && w.restored(*target) != w.inputs.edited()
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
	case advises("undo") != w.changesSomething(w.undoTarget(rolloutrecord.UndoTarget)):
		return "the advice disagrees with the undo: " + advice
	case advises("retry") && plan.State != rolloutstate.Rejected:
		return "the advised retry would fail: " + advice
	case renewed == w.inputs.rendered() && !strings.Contains(advice, "restore the earlier content of Secret tls"):
		return "the advice does not name the Secret: " + advice
	}
	return ""
}

// judgeUndo runs a plain undo. After a refusal, it runs the command with --to-revision=previous.
func (w *witness) judgeUndo() (outcome, fault string) {
	changes := w.changes()
	if target := w.undoTarget(rolloutrecord.UndoTarget); w.changesSomething(target) {
		if len(changes) == 0 {
			return "", "the undo succeeds, although nothing has changed"
		}
		return "undone", w.judgeResult(target, changes[0])
	}
	at := slices.IndexFunc(changes, func(c change) bool { return c.mayBeEdit })
	target := w.undoTarget(rolloutrecord.BeforeLastEdit)
	switch {
	case at == 0 && changes[0].mustGoBack:
		return "", "the undo of an edit fails"
	case at > 0 && changes[at].mustGoBack && !w.changesSomething(target):
		return "", "the refusal offers no way to the revision before the last edit"
	case !w.changesSomething(target):
		return "refused", ""
	case at < 0:
		return "", "the refusal offers an undo, although nothing was edited"
	}
	return "previous", w.judgeResult(target, changes[at])
}

// judgeResult restores the target, ends all faults and holds, and compares the gateways with those before a change.
func (w *witness) judgeResult(target *rolloutrecord.Revision, undone change) string {
	w.restoreRevision(target)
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
	w.applyChartValues()
	w.running = w.inputs.rendered()
	w.settle()
	for _, event := range h.Events {
		w.changeRelease(event.Kind)
		w.carryOut(event)
		if event.Wait != histories.UntilQuiet {
			w.await(event.Wait)
			break
		}
		w.settle()
		if fault := w.judgeAdvice(); fault != "" {
			return "", fault
		}
	}
	return w.judgeUndo()
}

// This test explores a quick sample, unless the flags choose other histories.
func TestAnUndoTakesBackTheNewestChangeOrChangesNothing(t *testing.T) {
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
