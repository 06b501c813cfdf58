// SPDX-License-Identifier: Apache-2.0

//go:build slow

package undo

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func setFirmware(t *testing.T, revision *rolloutrecord.Revision, firmware string) {
	template, err := revision.PodTemplate()
	require.NoError(t, err)
	template.Labels = map[string]string{datapower.VersionLabel: firmware}
	revision.Template = MustJSON(t, template)
}

func TestAnUndoWritesTheExactVersionIfTheChannelMayGiveAnotherFirmware(t *testing.T) {
	const (
		old, moved = "10.6.0.10", "10.6.0.11"
		pinned     = "version: " + old
	)
	for name, c := range map[string]struct {
		first, second, firmware string
		isFinished              bool
		want, note              string
	}{
		"the channel is unchanged":  {"", "", old, true, "", ""},
		"the channel has moved":     {"", "", moved, true, pinned, "no longer follows the channel channel-of-the-site"},
		"a new firmware was pinned": {"", "version: " + moved, moved, true, pinned, "no longer follows"},
		"the channel is unknown":    {"", pinned, old, true, pinned, "no longer follows"},
		"the target is stable":      {"", "version: " + moved, moved, false, "", "may move the channel"},
		"the target has an image":   {edit, "", moved, true, edit, ""},
		"the target is exact":       {pinned, "", moved, true, pinned, ""},
	} {
		t.Run(name, func(t *testing.T) {
			shop := NewShop(t, c.first)
			setFirmware(t, shop.Record.Stable, old)
			shop.Record.Stable.Site = "old"
			shop.Deploy(c.second)
			setFirmware(t, &shop.Record.Desired, c.firmware)
			shop.Record.Desired.Site = "new"
			if c.isFinished {
				shop.Promote()
			}
			u := shop.Terminal(newTerminal)
			assertUndone(t, u, c.want)
			assert.Contains(t, u.Problem.String(), "A site change stays")
			assert.Contains(t, u.Problem.String(), c.note)
			assert.Equal(t, c.note != "", strings.Contains(u.Problem.String(), "channel"), u.Problem.String())
		})
	}
}

func TestANumberedRevisionOutsideTheRecordGetsTheFirmwareOfItsRollout(t *testing.T) {
	first := Rollout(1, true)
	first.Labels[datapower.VersionLabel] = "10.6.0.10"
	first.Annotations[datapower.ServiceSpecAnnotation] = string(MustJSON(t, SpecWith(t, "domains: null")))
	shop := NewShop(t).Deploy().Promote().Deploy().Promote()
	setFirmware(t, &shop.Record.Desired, "10.6.0.11")
	u := shop.Terminal(newTerminal, first)
	require.NoError(t, u.Run("rollout", "undo", "gw", "--yes", "--to-revision=1"))
	assert.Equal(t, "10.6.0.10", ServiceOf(t, u).Spec.Version)
}

func TestAnUndoKeepsTheFirmwareThatAMissingLicenceHadKeptFromTheStableRevision(t *testing.T) {
	const old, upgraded = "license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}",
		"license: {accept: true, use: nonproduction, license: L-MBWD-G64ATA}"
	shop := NewShop(t, old, "version: 11.0.0.3")
	setFirmware(t, shop.Record.Stable, "10.6.0.11")
	u := shop.Deploy(upgraded, "version: 11.0.0.3").Terminal(newTerminal)
	service := ServiceOf(t, u)
	service.Status.Versions = &v1beta3.Versions{Reconciled: "11.0.0.3"}
	require.NoError(t, u.Objects.Update(t.Context(), service))
	assertUndone(t, u, old, "version: 10.6.0.11")
}

func TestAnUndoNamesTheFirmwareOfAChannelOnlyIfTheDesiredRevisionFollowsThatChannel(t *testing.T) {
	const firmware = "10.6.0.11"
	for edit, isKnown := range map[string]bool{"": true, "version: " + firmware: false} {
		shop := NewShop(t)
		setFirmware(t, shop.Record.Stable, "10.6.0.10")
		shop.Record.Stable.Site = "old"
		shop.Deploy(edit)
		setFirmware(t, &shop.Record.Desired, firmware)
		shop.Record.Desired.Site = "new"
		u := shop.Terminal(newTerminal)
		assertUndone(t, u)
		assert.Contains(t, u.Problem.String(), "may move the channel")
		assert.Equal(t, isKnown, strings.Contains(u.Problem.String(), firmware), u.Problem.String())
	}
}
