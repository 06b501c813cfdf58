// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"strconv"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// files names the content of the ConfigMaps.
func (part usersPart) files() string {
	return fmt.Sprint(part.file, part.moved, "/", part.flaw, "/", part.response, part.hasIdleMistake)
}

// pruneCopies keeps the copies of ConfigMaps as the store does. A copy that is gone returns only with a deployment.
func (s *system) pruneCopies() {
	needed := map[string]bool{}
	for _, revision := range []*rolloutrecord.Revision{s.record.Stable, s.record.Previous} {
		if revision != nil {
			needed[s.inputsOf(*revision).files()] = true
		}
	}
	for _, p := range s.pods {
		if p != nil {
			needed[p.inputs.files()] = true
		}
	}
	maps.DeleteFunc(s.copies, func(files string, _ bool) bool { return !needed[files] })
	s.copies[s.deployed.inputs.files()] = true
}

// undo takes back the last edit, as --to-revision=previous does. The tests of going back judge the plain undo.
func (s *system) undo() {
	if !s.restoreRevision(s.previousTarget()) {
		s.checker.UndoRefused()
		return
	}
	s.announceInputs()
	s.checker.Undo()
}

// plainTarget returns the revision that a plain undo restores, or nil if the command fails.
func (s *system) plainTarget() *rolloutrecord.Revision {
	return s.ifRestorable(rolloutrecord.UndoTarget(s.record))
}

// previousTarget is [system.plainTarget] for --to-revision=previous. A begun return goes on.
func (s *system) previousTarget() *rolloutrecord.Revision {
	previous := s.record.Previous
	hasBegun := previous != nil && len(previous.Spec) > 0 && s.restored(*previous) == s.inputs.edited()
	if hasBegun && s.plainTarget() != nil && !s.namesAbsentInput && !s.inputLost {
		return previous
	}
	return cmp.Or(s.plainTarget(), s.ifRestorable(s.record.Previous))
}

// ifRestorable returns nil unless an undo to the target would change something. The files come only from the copies, so
// the undo must work after [histories.Prune] as it does before.
func (s *system) ifRestorable(target *rolloutrecord.Revision) *rolloutrecord.Revision {
	if target == nil || len(target.Spec) == 0 || !s.copies[s.inputsOf(*target).files()] {
		return nil
	}
	lacksInput := s.namesAbsentInput || s.inputLost
	if s.restored(*target) == s.inputs.edited() && !lacksInput {
		return nil
	}
	return target
}

// editable has the inputs that the user edits in the spec and in the ConfigMaps.
type editable struct {
	usersPart
	pin         int
	specVersion string
}

func (in inputs) edited() editable { return editable{in.usersPart, in.pin, in.specVersion} }

// restored returns the spec and the files after an undo.
func (s *system) restored(target rolloutrecord.Revision) editable {
	var spec v1beta3.DataPowerServiceSpec
	s.mustSucceed(json.Unmarshal(target.Spec, &spec))
	after := editable{usersPart: s.inputsOf(target).usersPart}
	after.pin, _ = strconv.Atoi(spec.Annotations[valuesAnnotation]) // No annotation means no pin.
	if target.Firmware() == "" {
		return after
	}
	after.specVersion = spec.Version
	live := rolloutrecord.VersionChoice{Version: s.inputs.specVersion, Firmware: s.record.Stable.Firmware()}
	if rolloutrecord.NeedsPin(s.record, target, target.Firmware(), live) {
		after.specVersion = target.Firmware()
	}
	return after
}

// restoreRevision restores the spec and the files of a revision. Secrets and chart values stay.
func (s *system) restoreRevision(target *rolloutrecord.Revision) bool {
	if target == nil {
		return false
	}
	after := s.restored(*target)
	s.inputs.usersPart, s.inputs.pin, s.inputs.specVersion = after.usersPart, after.pin, after.specVersion
	s.namesAbsentInput, s.inputLost = false, false
	s.asksForVersion = s.inputs.isUpgraded
	s.applyChartValues()
	return true
}
