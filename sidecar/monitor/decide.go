// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"slices"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// action is one thing that a reconcile can do.
type action struct {
	run   func(*request, context.Context) outcome
	isDue func(*observation) bool
	// waitsFor is what must have happened before the action runs.
	waitsFor precondition
	// duringPause says whether the action runs while the service has the annotation datapower.ibm.com/pause.
	duringPause bool
	// checksPods skips the action if the API server has other pods than the inspection saw. [owned.Deleter] makes the
	// same check before each deletion.
	checksPods bool
}

type precondition int

const (
	nothing   precondition = iota // The action runs at once.
	quietPods                     // No pod event has come for lifecycleDebounceMs.
	endOfWork                     // The pods are quiet, and no earlier action is unfinished.
)

// Values of the columns duringPause and checksPods.
const runs, stops, checked, unchecked = true, false, true, false

// beforeInspection are the actions that need no response from a gateway, in their order. So a gateway that hangs
// does not delay them.
var beforeInspection = []action{
	{(*request).openGates, hasStatefulSet, nothing, runs, unchecked},
	{(*request).showPodEvent, hasPodEvent, nothing, runs, unchecked},
	{(*request).beginWork, hasPodEvent, quietPods, runs, unchecked},
	{(*request).adoptLegacySettings, hasService, nothing, runs, unchecked},
}

// afterInspection are the actions on the gateways, in their order. Five of them delete pods: restartUnready,
// replaceHeld, replaceOutsiders, unblockUpdate and rollOut. After one deletion the pods have changed, so no second
// deletion follows.
var afterInspection = []action{
	{(*request).restartUnready, hasStatefulSet, nothing, stops, unchecked},
	{(*request).failOver, needsPromotion, nothing, stops, checked},
	{(*request).replaceHeld, hasHeldGateway, nothing, stops, unchecked},
	{(*request).drain, needsDrain, nothing, runs, unchecked},
	{(*request).finishResets, wasInspected, nothing, runs, unchecked},
	{(*request).beginResets, needsReset, quietPods, stops, checked},
	{(*request).replaceOutsiders, hasOutsiders, quietPods, stops, checked},
	{(*request).awaitPeerings, hasBusyPeering, nothing, runs, unchecked},
	{(*request).verify, hasStatefulSet, nothing, runs, unchecked},
	{(*request).unblockUpdate, isUpdatedByKubernetes, nothing, runs, unchecked}, // It deletes nothing during a pause.
	{(*request).rollOut, hasRollout, nothing, stops, unchecked},                 // It has its own rule for quiet pods.
	{(*request).conclude, wasInspected, endOfWork, runs, unchecked},
}

// afterReport has the action that must not delay the status.
var afterReport = []action{{(*request).identify, hasStatefulSet, endOfWork, runs, unchecked}}

func hasService(o *observation) bool            { return o.service != nil }
func hasStatefulSet(o *observation) bool        { return o.set != nil }
func hasPodEvent(o *observation) bool           { return !o.event.IsZero() }
func wasInspected(o *observation) bool          { return o.isInspected }
func needsPromotion(o *observation) bool        { return len(o.plan.Promote) > 0 }
func needsDrain(o *observation) bool            { return len(o.draining) > 0 }
func needsReset(o *observation) bool            { return len(o.plan.Begin)+len(o.plan.Rejoin) > 0 }
func hasOutsiders(o *observation) bool          { return len(o.plan.Replace) > 0 }
func hasBusyPeering(o *observation) bool        { return o.plan.Busy }
func hasRollout(o *observation) bool            { return o.rollout != nil }
func isUpdatedByKubernetes(o *observation) bool { return o.set != nil && !o.isOperated }

func hasHeldGateway(o *observation) bool {
	return o.found != nil && slices.ContainsFunc(o.found.Gateways, func(gw *peering.Gateway) bool { return gw.Held })
}

// decide returns the actions of a table that run now.
func decide(table []action, o *observation) []action {
	return slices.DeleteFunc(slices.Clone(table), func(a action) bool {
		isEarly, isPaused := a.waitsFor != nothing && o.untilQuiet > 0, o.isPaused && !a.duringPause
		return !a.isDue(o) || isEarly || isPaused
	})
}
