// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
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

// selection is the value of --to-revision. The zero value selects the revision before the newest change.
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

// findTarget returns the revision with a number of rollout history, or for 0 the revision before the last edit.
func (u *undo) findTarget(number int64) (undoTarget, error) {
	if number == 0 && u.Record != nil && !u.predatesRecord() {
		return u.targetInRecord()
	}
	for i := range u.Rollouts {
		if rollout := &u.Rollouts[i]; u.selects(number, rollout) {
			return u.targetOf(rolloutrecord.Revision{Name: rollout.Name}), nil
		}
	}
	if number != 0 {
		return undoTarget{}, fmt.Errorf("%w: there is no revision %d, see %s",
			ErrNoRevision, number, rolloutstate.Command("history", u.Service))
	}
	return undoTarget{}, fmt.Errorf("%w: no earlier revision is complete, and ConfigMap %s is missing or you may not "+
		"read it. Edit the DataPowerService, or choose a revision for --to-revision from %s",
		ErrNoRevision, rolloutrecord.RecordName(u.Service.Name), rolloutstate.Command("history", u.Service))
}

// renumbering says under which number rollout history will list the target. It is empty if no number changes.
func (u *undo) renumbering() string {
	isTarget := func(rollout v1beta1.DataPowerRollout) bool { return rollout.Name == u.target.Name }
	if slices.IndexFunc(u.Rollouts, isTarget) <= 0 { // The target has no number, or has the highest number.
		return ""
	}
	return ", which gets a new number in the history"
}

// awaitsOnlyLicense reports whether the last change is a version whose licence is not accepted. Such a change has no
// revision, so going back one revision would undo the good change before it.
func (u *undo) awaitsOnlyLicense() bool {
	stall, hasCandidate := u.Holds(datapower.ConditionStalled), u.Record != nil && u.Record.HasBegunChange()
	return stall != nil && stall.Reason == datapower.ReasonLicenseNotAccepted && !hasCandidate && !u.Undeployed()
}

// selects reports whether a rollout has the number. The number 0 selects complete rollouts before the last change.
func (u *undo) selects(number int64, rollout *v1beta1.DataPowerRollout) bool {
	if number != 0 {
		return rolloutstate.Number(rollout) == number
	}
	return rollout.Status.WorkComplete && (rollout != u.Current() || u.Undeployed())
}

// predatesRecord reports whether the last change was complete before the operator kept a record. The DataPowerRollouts
// then know better which revision came before.
func (u *undo) predatesRecord() bool {
	isRecovered := u.Record.Replaced == nil // A service that has only had renewals and site changes needs no Previous.
	if u.Record.Previous != nil {
		isRecovered = len(u.Record.Previous.Spec) == 0
	}
	hasEarlier := slices.ContainsFunc(u.Rollouts, func(rollout v1beta1.DataPowerRollout) bool {
		return rollout.Status.WorkComplete && rollout.Name != u.Record.Desired.Name
	})
	return isRecovered && hasEarlier && !u.Record.HasBegunChange() && !u.Undeployed()
}

func (u *undo) targetInRecord() (undoTarget, error) {
	earlier := rolloutrecord.BeforeLastEdit(*u.Record, u.Undeployed())
	if earlier == nil {
		return undoTarget{}, fmt.Errorf("%w: there is no revision with another spec or other ConfigMaps", ErrNoRevision)
	}
	return u.targetOf(*earlier), nil
}

// targetOf completes a revision, and names it as rollout history does.
func (u *undo) targetOf(known rolloutrecord.Revision) undoTarget {
	t := undoTarget{Revision: u.Complete(known), title: "the earlier revision"}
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
