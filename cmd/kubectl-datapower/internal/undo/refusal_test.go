// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/plugintest"
)

const (
	edit    = "image: edited"
	renewal = "Secret shop-tls"
)

// renewing returns a service that has finished one edit, and has begun a renewal.
func renewing(t *testing.T) *RecordedShop {
	shop := NewShop(t).Deploy(edit).Promote()
	shop.Record.Desired.Name, shop.Record.Desired.Hash, shop.Record.Cause = "gw-renewed", "renewed", renewal
	return shop
}

// renewed returns a service that has finished one edit, and then a renewal.
func renewed(t *testing.T, change func(*rolloutrecord.Record)) *RecordedShop {
	shop := renewing(t)
	r := &shop.Record
	r.Replaced = &rolloutrecord.Revision{Name: r.Stable.Name, Hash: r.Stable.Hash}
	r.Stable = new(r.Desired)
	change(r)
	return shop
}

func TestAPlainUndoRefusesToSkipARenewalAndPrintsACommandThatWorks(t *testing.T) {
	printed := regexp.MustCompile(`run kubectl datapower (rollout undo gw) -n prod (--to-revision=previous)$`)
	for name, c := range map[string]struct {
		shop  *RecordedShop
		cause string
	}{
		"begun":    {renewing(t), ": " + renewal},
		"rejected": {renewing(t).Reject(), ": " + renewal},
		"finished": {renewed(t, func(*rolloutrecord.Record) {}), ": " + renewal},
		"then a restart": {
			renewed(t, func(r *rolloutrecord.Record) { r.Cause = rolloutstate.RestartCause }), "",
		},
		"then a waiting site change": {renewed(t, func(r *rolloutrecord.Record) {
			r.Desired.Name, r.Desired.Hash, r.Place = "", "site", rolloutstate.PlaceAwaited
			r.Cause = "chart values or operator"
		}), ""},
		"then an edit that was taken back": {
			renewed(t, func(r *rolloutrecord.Record) { r.Cause, r.HasEdit = "revert of spec.env", true }), "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := c.shop.Terminal(newTerminal)
			err := u.Run("rollout", "undo", "gw", "--yes")
			require.ErrorContains(t, err, "the newest change is a renewal or a site change"+c.cause+"\n")
			assert.Contains(t, err.Error(), "restore the earlier content of the Secret")
			assert.Equal(t, SpecWith(t, edit), ServiceOf(t, u).Spec)
			assert.Equal(t, ShopCommands(2), shopOf(t, u))

			command := printed.FindStringSubmatch(err.Error())
			require.NotNil(t, command, err)
			require.NoError(t, u.Run(append(strings.Fields(command[1]), command[2], "--yes")...))
			assert.Equal(t, SpecWith(t), ServiceOf(t, u).Spec)
			assert.Equal(t, ShopCommands(1), shopOf(t, u))
		})
	}
}

func TestARefusalPrintsNoCommandThatWouldFail(t *testing.T) {
	for name, change := range map[string]func(*rolloutrecord.Record){
		"nothing was edited": func(r *rolloutrecord.Record) { r.Previous = nil },
		"the spec is lost":   func(r *rolloutrecord.Record) { r.Previous.Spec = nil },
		"a Secret is gone": func(r *rolloutrecord.Record) {
			r.Previous.Spec = MustJSON(t, SpecWith(t, "users: [{name: a, accessLevel: privileged, passwordSecret: a}]"))
		},
	} {
		u := renewed(t, change).Terminal(newTerminal)
		err := u.Run("rollout", "undo", "gw", "--yes")
		require.ErrorContains(t, err, renewal, name)
		assert.NotContains(t, err.Error(), "kubectl", name)
		assert.Error(t, u.Run("rollout", "undo", "gw", "--yes", "--to-revision=previous"), name)
	}
}

func TestAPlainUndoRefusesToSkipARenewalThatTheOperatorHasNotSeen(t *testing.T) {
	secret := &corev1.Secret{ObjectMeta: OwnedByService("shop-tls")}
	u := NewShop(t).Deploy(edit).Promote().Terminal(newTerminal, secret)
	observe := func(version string) {
		service := ServiceOf(t, u)
		service.Status.ObservedVersions = map[string]string{"Secret/shop-tls": version}
		require.NoError(t, u.Objects.Update(t.Context(), service))
	}
	observe("earlier")
	require.ErrorContains(t, u.Run("rollout", "undo", "gw", "--yes"), "a renewal or a site change: "+renewal)
	observe(secret.ResourceVersion)
	assertUndone(t, u)
}

func TestAnUnknownValueOfToRevisionChangesNothing(t *testing.T) {
	u := NewShop(t).Deploy(edit).Terminal(newTerminal)
	require.ErrorContains(t, u.Run("rollout", "undo", "gw", "--yes", "--to-revision=last"), "or the word previous")
	assert.Equal(t, SpecWith(t, edit), ServiceOf(t, u).Spec)
}
