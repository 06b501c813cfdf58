// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"cmp"

	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// UndoTarget returns the revision before the newest change, which a plain rollout undo restores. It returns nil if
// there is no such revision, or if the newest change is no edit. isUndeployed is true if the operator has refused the
// last change, or has not seen it yet.
func UndoTarget(r Record, isUndeployed bool) *Revision {
	if !isUndeployed && EndsWithoutEdit(r) {
		return nil
	}
	return BeforeLastEdit(r, isUndeployed)
}

// BeforeLastEdit returns the revision before the last edit of the spec or of a ConfigMap, or nil.
func BeforeLastEdit(r Record, isUndeployed bool) *Revision {
	if isUndeployed || hasBegunEdit(r) {
		return cmp.Or(r.Stable, &r.Desired) // Stable is nil until a first gateway has become ready.
	}
	return r.Previous
}

// EndsWithoutEdit reports whether the newest change of the record is only a renewal or a site change. A restart and a
// waiting site change do not count as changes.
func EndsWithoutEdit(r Record) bool {
	if hasBegunTemplate(r) {
		return !hasBegunEdit(r)
	}
	return r.Replaced != nil
}

// CauseWithoutEdit returns the cause of the change that [EndsWithoutEdit] has found. The result is empty if a later
// event has overwritten that cause: a restart, a waiting site change, or an edit that was taken back.
func CauseWithoutEdit(r Record) string {
	isOverwritten := r.HasCandidate() || r.HasEdit || r.Cause == rolloutstate.RestartCause
	if isOverwritten && !hasBegunTemplate(r) {
		return ""
	}
	return rolloutstate.CleanCause(r.Cause)
}

// wayBackOf says how the user can take back the change that a rollout carries out.
func wayBackOf(r Record) rolloutstate.WayBack {
	target := UndoTarget(r, false)
	isBegunRestart := r.HasBegunChange() && !hasBegunTemplate(r)
	isPromotedRestart := !r.HasCandidate() && r.Cause == rolloutstate.RestartCause
	switch {
	case isBegunRestart, isPromotedRestart, r.Stable == nil:
		return rolloutstate.NoWayBack
	case target != nil && len(target.Spec) > 0:
		return rolloutstate.ByUndo
	case !EndsWithoutEdit(r):
		return rolloutstate.NoWayBack
	case !hasBegunTemplate(r): // The record does not say what a finished change consisted of.
		return rolloutstate.BySecretsOrSite
	}
	isRenewal := len(changedInputs(*r.Stable, r.Desired, revision.Secret)) > 0
	switch {
	case isRenewal && r.HasSitePart():
		return rolloutstate.BySecretsOrSite
	case isRenewal:
		return rolloutstate.BySecrets
	case r.HasSitePart():
		return rolloutstate.BySite
	}
	return rolloutstate.NoWayBack
}

// VersionChoice is a value of spec.version, and the firmware that the gateways have got for that value.
type VersionChoice struct{ Version, Firmware string }

// VersionChoiceOf returns the spec.version and the firmware of a revision.
func VersionChoiceOf(r Revision) VersionChoice {
	return VersionChoice{Version: ownSpec(r).Version, Firmware: r.Firmware()}
}

// NeedsPin reports whether an undo must write the exact version of its target, because the target's own spec.version
// may give another firmware now. firmware is the target's, and live describes the service. The record may be empty.
//
// The function uses no catalogue, because a tenant cannot read that of the site. The stable revision needs no pin: if
// its channel has moved, that is a site change, which waits for its turn.
func NeedsPin(r Record, target Revision, firmware string, live VersionChoice) bool {
	restored := ownSpec(target)
	isStable := r.Stable != nil && r.Stable.Hash == target.Hash
	canPin := restored.Image == "" && firmware != ""
	if isStable || !canPin || restored.Version == firmware {
		return false
	}
	desired := VersionChoiceOf(r.Desired)
	if desired.Version == restored.Version && desired.Firmware != "" {
		return desired.Firmware != firmware
	}
	return live != VersionChoice{Version: restored.Version, Firmware: firmware}
}

// KeptForUndo returns the revision whose ConfigMaps stay although no pod needs them, or nil. During an unfinished
// edit the result is nil, because an undo then returns to the stable revision.
func KeptForUndo(r Record) *Revision {
	if hasBegunEdit(r) {
		return nil
	}
	return r.Previous
}

// hasBegunTemplate reports whether the record has a begun change that is more than a restart.
func hasBegunTemplate(r Record) bool { return r.HasBegunChange() && r.Desired.Hash != r.Stable.Hash }

func hasBegunEdit(r Record) bool { return r.HasBegunChange() && isUndoable(*r.Stable, r.Desired) }

// isUndoable reports whether two revisions may differ in something that an undo restores. It is false for a restart, a
// renewal and a site change.
func isUndoable(before, after Revision) bool {
	if before.Hash == after.Hash {
		return false
	}
	return !haveSpecs(before, after) || podFieldsDiffer(before, after) || configMapsDiffer(before, after)
}

// retireStable remembers the stable revision before a promotion replaces it.
func retireStable(r Record) Record {
	switch {
	case r.Stable == nil:
	case r.Stable.Hash == r.Desired.Hash: // kubectl rollout restart renames a template without changing it.
	case isUndoable(*r.Stable, r.Desired):
		r.Previous = r.Stable
		r.Replaced = nil
	default:
		r.Replaced = &Revision{Name: r.Stable.Name, Hash: r.Stable.Hash, Support: r.Stable.Support}
	}
	return r
}

// wasStable reports whether the last promotion has replaced the revision of this name.
func wasStable(r Record, name string) bool {
	replaced := cmp.Or(r.Replaced, r.Previous)
	return replaced != nil && replaced.Name == name
}
