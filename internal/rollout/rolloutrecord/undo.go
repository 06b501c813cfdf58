// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"cmp"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// UndoTarget returns the revision that a plain rollout undo restores, which is the stable one. Until a first gateway
// has become ready, only an edit that the operator has not deployed can be taken back.
func UndoTarget(r Record) *Revision { return cmp.Or(r.Stable, &r.Desired) }

// wayBackOf says how the user can take back the change that a rollout carries out.
func wayBackOf(r Record) rolloutstate.WayBack {
	isPromotedRestart := !r.HasCandidate() && r.Cause == rolloutstate.RestartCause
	switch {
	case r.Stable == nil, isPromotedRestart:
		return rolloutstate.NoWayBack
	case r.HasBegunChange():
		return wayBackOfCandidate(r)
	case r.Replaced != nil: // The record does not say what a finished change consisted of.
		return rolloutstate.BySecretsOrSite
	case r.Previous != nil && len(r.Previous.Spec) > 0:
		return rolloutstate.ByPrevious
	}
	return rolloutstate.NoWayBack
}

func wayBackOfCandidate(r Record) rolloutstate.WayBack {
	isRestart := r.Desired.Hash == r.Stable.Hash
	isRenewal := len(changedInputs(*r.Stable, r.Desired, revision.Secret)) > 0
	switch {
	case isRestart, len(r.Stable.Spec) == 0:
		return rolloutstate.NoWayBack
	case hasUserEdit(*r.Stable, r.Desired):
		return rolloutstate.ByUndo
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

// hasUserEdit reports whether two revisions may differ in something that an undo restores. It is false for a restart, a
// renewal and a site change.
func hasUserEdit(before, after Revision) bool {
	if before.Hash == after.Hash {
		return false
	}
	return !haveSpecs(before, after) || podFieldsDiffer(before, after) || configMapsDiffer(before, after)
}

// returnsToPrevious reports whether the desired revision has the pod fields and the ConfigMaps of the previous one.
func returnsToPrevious(r Record) bool { return r.Previous != nil && restores(*r.Previous, r.Desired) }

// restores reports whether a target has the pod fields and the ConfigMaps of an earlier revision. An undo may have
// written the exact version for a channel, and a revert may have removed a default that the webhook had written.
func restores(earlier, target Revision) bool {
	if !haveSpecs(earlier, target) || configMapsDiffer(earlier, target) {
		return false
	}
	hasSameVersion := haveSameFirmware(earlier, target) || ownSpec(target).Version == earlier.Firmware()
	differs := func(field string) bool {
		if field == "version" {
			return !hasSameVersion
		}
		return !spellsOutDefault(field, earlier, target) && !spellsOutDefault(field, target, earlier)
	}
	return earlier.Hash == target.Hash || !slices.ContainsFunc(editedFields(earlier, target), differs)
}

// retireStable remembers the stable revision before a promotion replaces it.
func retireStable(r Record) Record {
	switch {
	case r.Stable == nil:
	case r.Stable.Hash == r.Desired.Hash: // kubectl rollout restart renames a template without changing it.
	case hasUserEdit(*r.Stable, r.Desired):
		r.PreviousMark = markOfStable(r)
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
