// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// undoTarget is the revision that rollout undo goes back to. Its Template is empty if only a DataPowerRollout is known.
type undoTarget struct {
	rolloutrecord.Revision
	title string
	// firmware is the exact version of the revision's gateways, or empty if that version is unknown.
	firmware string
}

// previous is the value of --to-revision that selects the revision before the last edit.
const previous = "previous"

var errNoSelection = errors.New("use a revision number from rollout history, or the word " + previous)

// selection is the value of --to-revision. The zero value selects the stable revision.
type selection struct {
	number     int64
	isPrevious bool
}

// Set implements pflag.Value.
func (s *selection) Set(value string) error {
	number, err := strconv.ParseInt(value, 0, 64)
	if err != nil && value != previous {
		return errNoSelection
	}
	*s = selection{number: number, isPrevious: value == previous}
	return nil
}

// String implements pflag.Value.
func (s *selection) String() string {
	if s.isPrevious {
		return previous
	}
	return strconv.FormatInt(s.number, 10)
}

// Type implements pflag.Value.
func (*selection) Type() string { return "revision" }

// numberedTarget returns the revision with a number of rollout history.
func (u *undo) numberedTarget(number int64) (undoTarget, error) {
	for _, rollout := range u.Rollouts {
		if rolloutstate.Number(&rollout) == number {
			return u.targetOf(rolloutrecord.Revision{Name: rollout.Name}), nil
		}
	}
	return undoTarget{}, fmt.Errorf("%w: there is no revision %d, see %s",
		ErrNoRevision, number, rolloutstate.Command("history", u.Service))
}

// stableTarget returns the revision that a plain undo restores. Without the record, the plan or the rollouts name it.
func (u *undo) stableTarget() (undoTarget, error) {
	if u.Record != nil {
		return u.targetOf(*rolloutrecord.UndoTarget(*u.Record)), nil
	}
	name := cmp.Or(rolloutstate.PlanOf(u.Set).Stable, u.newestCompleteExcept(""))
	if u.ByKubernetes() { // Such a service gets no rollouts, so those that exist may be old.
		name = cmp.Or(u.Set.Status.CurrentRevision, name)
	}
	if name == "" {
		return undoTarget{}, fmt.Errorf("%w: no revision is complete, and ConfigMap %s is missing or you may not "+
			"read it. Edit the DataPowerService, or choose a revision for --to-revision from %s",
			ErrNoRevision, revision.RecordName(u.Service.Name), rolloutstate.Command("history", u.Service))
	}
	return u.targetOf(rolloutrecord.Revision{Name: name}), nil
}

// previousTarget returns the revision that was stable before the last edit.
func (u *undo) previousTarget() (undoTarget, error) {
	stable, err := u.stableTarget()
	if err != nil {
		return stable, err
	}
	record := ptr.Deref(u.Record, rolloutrecord.Record{})
	earlier := record.Previous
	// The rollouts know better if the last edit was complete before the operator kept a record.
	predatesRecord := record.Replaced == nil
	if earlier != nil {
		predatesRecord = len(earlier.Spec) == 0
	}
	if name := u.newestCompleteExcept(stable.Name); predatesRecord && name != "" {
		earlier = &rolloutrecord.Revision{Name: name}
	}
	if earlier == nil {
		return undoTarget{}, fmt.Errorf("%w: there is no revision with another spec or other ConfigMaps", ErrNoRevision)
	}
	return u.targetOf(*earlier), nil
}

// newestCompleteExcept returns the name of the newest complete rollout that has another name, or "".
func (u *undo) newestCompleteExcept(name string) string {
	for _, rollout := range u.Rollouts {
		if rollout.Status.WorkComplete && rollout.Name != name {
			return rollout.Name
		}
	}
	return ""
}

// renumbering says under which number rollout history will list the target. It is empty if no number changes.
func (u *undo) renumbering() string {
	isTarget := func(rollout v1beta1.DataPowerRollout) bool { return rollout.Name == u.target.Name }
	if slices.IndexFunc(u.Rollouts, isTarget) <= 0 { // The target has no number, or has the highest number.
		return ""
	}
	return ", which gets a new number in the history"
}

// targetOf completes a revision, and names it as rollout history does.
func (u *undo) targetOf(known rolloutrecord.Revision) undoTarget {
	t := undoTarget{Revision: u.Complete(known), title: "the recorded revision"}
	t.firmware = t.Firmware()
	if known.Name == "" {
		return t
	}
	t.title = "revision " + known.Name
	for _, rollout := range u.Rollouts {
		if rollout.Name == known.Name {
			t.title = fmt.Sprintf("revision %d", rolloutstate.Number(&rollout))
			t.firmware = cmp.Or(t.firmware, rollout.Labels[datapower.VersionLabel])
		}
	}
	return t
}

// noteSoak says that the gateways do not all go back at once, which a person in an emergency has to know.
func (u *undo) noteSoak() {
	if u.Record == nil || u.Record.Stable == nil || !u.Record.Policy.AsksForSoak() {
		return
	}
	if u.target.Hash == u.Record.Stable.Hash || u.Record.IsReturn(u.target.Revision) {
		return
	}
	soaks := "soaks"
	if u.target.Hash == "" { // The record lacks the target, which may differ from a recorded revision only in a Secret.
		soaks = "may soak"
	}
	u.notes = append(u.notes, fmt.Sprintf("This undo %s like an edit, because the operator has not marked %s as the "+
		"way back. To get the command that promotes it, run %s --timeout=10m",
		soaks, u.target.title, rolloutstate.Command("status", u.Service)))
}

// The consequences of an undo for the gateways. Each one completes the sentence "This changes the spec, and ...".
const (
	replacesGateways = "replaces gateways"
	replacesNone     = "replaces no gateway"
	replacesUpdated  = "replaces only the gateways that already run a later revision"
	mayReplace       = "may replace gateways"
	// butSiteChange follows replacesNone or replacesUpdated.
	butSiteChange = ", but a pending site change replaces all gateways when its turn comes"
)

// consequence says whether gateways are replaced. exact is true if the undo restores all inputs of the target.
func (u *undo) consequence(t undoTarget, exact bool) string {
	noGateways := u.Set.Spec.Replicas != nil && *u.Set.Spec.Replicas == 0
	switch {
	case noGateways:
		return replacesNone
	case u.Record == nil || u.Record.Stable == nil:
		return mayReplace
	}
	accepted := rolloutstate.Accepted(u.Service, u.Record.Desired.Name)
	rejected := u.Record.Rejection.Rejected() && !accepted
	replaced := replacesNone
	if u.Record.HasBegunChange() && !rejected {
		replaced = replacesUpdated
	}
	switch {
	case t.Hash != u.Record.Stable.Hash && t.Hash != u.Record.Desired.Hash:
		return replacesGateways
	case t.Hash != u.Record.Stable.Hash || !exact:
		return mayReplace
	case !u.Record.HasSitePart():
		return replaced
	}
	restored := t.Revision
	restored.Spec, _ = json.Marshal(u.stored.Spec) // Every spec can be encoded.
	if u.Record.Place != rolloutstate.PlaceHeld && rolloutrecord.SameUsersPart(t.Revision, restored) {
		return replaced + butSiteChange
	}
	return mayReplace
}
