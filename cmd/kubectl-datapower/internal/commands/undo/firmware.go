// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"errors"
	"fmt"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

var errUnlicensed = errors.New("the earlier spec lacks the licence")

// withFirmwareOf returns a recorded spec with the exact version of the target's gateways, if the spec's own version
// may give another firmware now. It adds a note if the service then leaves its channel.
func (u *undo) withFirmwareOf(spec specFields, catalogue *config.Catalogue) (specFields, error) {
	target, err := spec.applyTo(u.Service)
	if err != nil || target.Spec.Image != "" {
		return spec, err
	}
	ran := u.target.firmware
	runs := ptr.Deref(u.Service.Status.Versions, v1beta3.Versions{}).Reconciled
	asked := target.Spec.Version
	license := target.Spec.License.License
	if ran != runs && catalogue.HoldsBack(runs, ran, license) {
		return nil, fmt.Errorf("%w of version %s", errUnlicensed, ran)
	}
	live := rolloutrecord.VersionChoice{Version: u.Service.Spec.Version, Firmware: runs}
	// This includes the stable revision. Once an upgrade without a gate has begun, the licence no longer holds it back.
	losesHold := ran != runs && catalogue.HoldsBack(ran, asked, license)
	record := ptr.Deref(u.Record, rolloutrecord.Record{})
	if !losesHold && !rolloutrecord.NeedsPin(record, u.target.Revision, ran, live) {
		return spec, nil
	}
	note := fmt.Sprintf("spec.version is set to %s, which is the firmware of %s.", ran, u.target.title)
	if !config.ExactVersion.MatchString(asked) {
		note += " The service no longer follows the channel " + asked + "."
	}
	u.notes = append(u.notes, cli.OneLine(note))
	target.Spec.Version = ran
	return fieldsOf(target.Spec)
}

// noteSitePart says that the chart values are no longer those of the target.
func (u *undo) noteSitePart() {
	if u.Record == nil || u.target.Site == "" || u.target.Site == u.Record.Desired.Site {
		return
	}
	note := "A site change stays: the chart values or the operator have changed since " + u.target.title + "."
	restored := u.after.Spec
	newest := rolloutrecord.VersionChoiceOf(u.Record.Desired)
	followsChannel := restored.Image == "" && !config.ExactVersion.MatchString(restored.Version)
	switch {
	case !followsChannel:
	case newest.Version != restored.Version: // The newest firmware says nothing about the restored channel.
		note += fmt.Sprintf(" That change may move the channel %s to another version.", restored.Version)
	case newest.Firmware != u.target.firmware:
		note += fmt.Sprintf(" That change may move the channel %s to version %s.", restored.Version, newest.Firmware)
	}
	u.notes = append(u.notes, cli.OneLine(note))
}
