// SPDX-License-Identifier: Apache-2.0

// Package rolloutrecord is the state machine of a rollout. The package rolloutstate explains the terms and the
// protocol. All transitions are pure, and return a changed copy of the record. recordfile.go has the stored form.
//
// The helm-operator, the previews of the plugin and the model test all take these steps:
//
//  1. Read the record and an [Observation]. [MoveTo], [Sanitize] and [DropStale] prepare a stored record, and
//     [Recover] completes a lost one.
//  2. Call [Next], with the [Change] if the chart has rendered one.
//  3. Get the [Answers] that depend on the result of step 2. For example, ask for a place if [MayTakePlace] is true.
//  4. Call [Conclude], which returns the record to save and the plan to write.
//
// This file has all transitions in their order. A new transition is a function from a record to a record. It gets a
// line in observe if it reacts to pods or verdicts, in applyChange if it reacts to a new revision or policy, and in
// [Conclude] if it needs an answer of step 3. Only what must precede or follow all of these stands in [Next] itself.
package rolloutrecord

import (
	"encoding/json"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// Change is the result of rendering the chart.
type Change struct {
	Revision Revision
	Policy   rolloutstate.Policy
	// Namespace, Inputs and StatefulSet become the fields of the [Record] with these names.
	Namespace   string
	Inputs      string
	StatefulSet json.RawMessage
	// IsMonitored becomes [Record.IsMonitored].
	IsMonitored bool
	// PreviousReplicas is [Observation.Replicas] without the change.
	PreviousReplicas int32
}

// Answers are the facts that the caller finds out between [Next] and [Conclude].
type Answers struct {
	// IsStableUnusable is true if a new StatefulSet could start no pod of the stable revision, because a volume or a
	// stored file is gone.
	IsStableUnusable bool
	// IsPlaceGranted is true if the service may begin its site change.
	IsPlaceGranted bool
}

// Next returns the record after an observation and a change, which may be nil.
func Next(r Record, o Observation, change *Change) Record {
	previousNeeds := r.Desired.Needs()
	r = releaseHeldBack(r, o)
	r = learnPeerings(r, o)
	if change != nil {
		// A promotion or a rejection belongs to the revision that was desired until now, so it precedes the change.
		r = follow(r, o.withReplicas(change.PreviousReplicas))
		r = applyChange(r, o, *change)
	}
	r = follow(r, o) // The pods may already run the new revision.
	r = retry(r, o)  // A retry ends the newest rejection, so it follows all observations.
	r = correctSupport(r, o, previousNeeds)
	return r
}

// Conclude returns the record to save, and the plan for the StatefulSet.
func Conclude(r Record, o Observation, answers Answers) (Record, rolloutstate.Plan) {
	r = dropUnusableStable(r, answers)
	r = takePlace(r, answers)
	r = choosePorts(r, o)
	return r, Decide(r, o)
}

// applyChange has the transitions for a newly rendered revision.
func applyChange(before Record, o Observation, change Change) Record {
	r := noteRendering(before, change)
	r = desire(r, change.Revision, change.Policy)
	r = updateStable(r, before)
	r = noteCause(r, before)
	r = keepRejection(r, before, o)
	r = keepSoak(r, before)
	r = queue(r, before, o)
	r = keepSupport(r, before, o)
	return r
}

// follow applies an observation, and keeps what the pods of a revision need if that revision leaves the record.
func follow(before Record, o Observation) Record {
	r := observe(before, o)
	r = keepSupport(r, before, o)
	return r
}

// observe has the transitions for the state of the StatefulSet, the pods and the rollout gate.
func observe(before Record, o Observation) Record {
	r := learnNames(before, o.Set)
	r = explainRestart(r, before, o)
	r = refreshStable(r)
	r = forgetTrial(r, o)
	r = abort(r, o)
	r = promote(r, o)
	r = noteSoak(r, o)
	r = followCanary(r, o)
	r = giveUpGroups(r, o)
	r = awaitObstacle(r, o)
	r = leavePlace(r, o)
	return r
}
