// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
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

func TestAPlainUndoLeavesAStableEditAndPrintsACommandThatWorks(t *testing.T) {
	printed := regexp.MustCompile(
		`has changed (.*)\. To take that edit back, run\n  kubectl datapower (.*) -n prod (.*)$`)
	stable := func() *RecordedShop { return NewShop(t).Deploy(edit).Promote() }
	refusedRenewal := stable().Refuse(datapower.ReasonReferenceUnusable, "Secret shop-tls has no key", edit)
	for name, shop := range map[string]*RecordedShop{
		"no later change": stable(), "a begun renewal": renewing(t), "a rejected renewal": renewing(t).Reject(),
		"a finished renewal": renewed(t, func(*rolloutrecord.Record) {}), "a refused renewal": refusedRenewal,
	} {
		t.Run(name, func(t *testing.T) {
			u := shop.Terminal(newTerminal)
			err := u.Run("rollout", "undo", "gw", "--yes")
			require.ErrorIs(t, err, ErrNoRevision)
			assert.Equal(t, SpecWith(t, edit), ServiceOf(t, u).Spec)
			assert.Equal(t, ShopCommands(2), shopOf(t, u))

			advice := printed.FindStringSubmatch(err.Error())
			require.NotNil(t, advice, err)
			assert.Contains(t, advice[1], "spec.image")
			require.NoError(t, u.Run(append(strings.Fields(advice[2]), advice[3], "--yes")...))
			assert.Equal(t, SpecWith(t), ServiceOf(t, u).Spec)
			assert.Equal(t, ShopCommands(1), shopOf(t, u))
		})
	}
}

func TestASecondPlainUndoChangesNothing(t *testing.T) {
	stable := func() *RecordedShop { return NewShop(t).Deploy(edit).Promote() }
	for name, shop := range map[string]*RecordedShop{
		"rejected": stable().Deploy(badImage).Reject(), "not seen": stable().EditConfigMap(),
		"refused expose": stable().Refuse("UpgradeError", "no", edit, exposed),
	} {
		u := shop.Terminal(newTerminal)
		for _, want := range []error{nil, ErrNoRevision} {
			require.ErrorIs(t, u.Run("rollout", "undo", "gw", "--yes"), want, name)
			assert.Equal(t, SpecWith(t, edit), ServiceOf(t, u).Spec, name)
			assert.Equal(t, ShopCommands(2), shopOf(t, u), name)
		}
	}
}

func TestAnUndoFailsIfTheServiceChangesAfterTheDiff(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*v1beta3.DataPowerService)
		want   error
		shop   int
	}{
		"an edit":         {func(s *v1beta3.DataPowerService) { s.Generation++ }, errEditedMeanwhile, 2},
		"another service": {func(s *v1beta3.DataPowerService) { s.UID = "other" }, errEditedMeanwhile, 2},
		"a label":         {func(s *v1beta3.DataPowerService) { s.Labels = map[string]string{"a": "b"} }, nil, 1},
	} {
		u := NewShop(t).Deploy(badImage).Reject().Terminal(newTerminal)
		clients := cli.Clients{Objects: u.Objects, Discovery: Discovery(), Namespace: "prod"}
		planned, err := planUndo(t.Context(), clients, "gw", selection{})
		require.NoError(t, err)
		service := ServiceOf(t, u)
		c.change(service)
		require.NoError(t, u.Objects.Update(t.Context(), service))
		require.ErrorIs(t, planned.carryOut(t.Context(), clients), c.want, name)
		assert.Equal(t, ShopCommands(c.shop), shopOf(t, u), name)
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
		require.ErrorIs(t, err, ErrNoRevision, name)
		assert.NotContains(t, err.Error(), "kubectl", name)
		assert.Error(t, u.Run("rollout", "undo", "gw", "--yes", "--to-revision=previous"), name)
	}
}

func TestAnUnknownValueOfToRevisionChangesNothing(t *testing.T) {
	u := NewShop(t).Deploy(edit).Terminal(newTerminal)
	require.ErrorContains(t, u.Run("rollout", "undo", "gw", "--yes", "--to-revision=last"), "or the word previous")
	assert.Equal(t, SpecWith(t, edit), ServiceOf(t, u).Spec)
}
