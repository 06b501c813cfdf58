// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// Mark says what has replaced the previous revision. The records of 0.8.0 and earlier releases have no mark, and an
// unknown value counts as no mark.
type Mark string

// The marks.
const (
	// MarkWayBack means that an ordinary edit has replaced the revision. Going to that revision is a return.
	MarkWayBack Mark = "WayBack"
	// MarkTakenBack means that a return has replaced the revision, so the revision is probably a bad one.
	MarkTakenBack Mark = "TakenBack"
)

// IsReturn reports whether a change to the target is a return, which never soaks. That is the case if the target has
// the pod fields and the ConfigMaps of the previous revision, and that revision is marked as a way back.
//
// The result is false for the stable revision, which needs no trial. Any other target is an ordinary edit.
func (r Record) IsReturn(target Revision) bool {
	if r.Stable == nil || r.Previous == nil || r.PreviousMark != MarkWayBack {
		return false
	}
	return hasUserEdit(*r.Stable, target) && restores(*r.Previous, target)
}

// isReturning reports whether the candidate is a return.
func isReturning(r Record) bool { return r.HasCandidate() && r.IsReturn(r.Desired) }

// markOfStable returns the mark that the stable revision gets when the candidate's edit replaces that revision.
func markOfStable(r Record) Mark {
	if isReturning(r) {
		return MarkTakenBack
	}
	return MarkWayBack
}

// toleratesObjectsDown reports whether the candidate is a return that brings back only what has served before. The
// objects that are down on its canary were then probably down at that time too.
func toleratesObjectsDown(r Record) bool {
	if r.Policy.Gate == nil || !isReturning(r) {
		return false
	}
	hasSameSecrets := len(changedInputs(*r.Previous, r.Desired, revision.Secret)) == 0
	isUntried := r.HasSitePart() || r.Previous.Firmware() != r.Desired.Firmware()
	return hasSameSecrets && !isUntried && len(addedMistakes(r)) == 0
}

// advisedWayBack is [wayBackOf], but it advises the undo of a return only if that return has caused an outage.
func advisedWayBack(r Record, o Observation) rolloutstate.WayBack {
	wayBack := wayBackOf(r)
	isOnTrial := wayBack == rolloutstate.ByUndo && isReturning(r)
	isFinished := wayBack == rolloutstate.ByPrevious && r.PreviousMark == MarkTakenBack
	undoesReturn := isOnTrial || isFinished
	if undoesReturn && !hasLeftNoGateway(r, o) {
		return rolloutstate.AfterReturn
	}
	return wayBack
}

// hasLeftNoGateway reports whether the desired revision can be the cause of an outage. That revision does not explain
// a gateway of another revision that is down.
func hasLeftNoGateway(r Record, o Observation) bool {
	isDown := o.Replicas > 0 && !slices.ContainsFunc(o.Pods, rolloutstate.Pod.Serves)
	return isDown && !o.anyOutdated(r.Desired.Name)
}
