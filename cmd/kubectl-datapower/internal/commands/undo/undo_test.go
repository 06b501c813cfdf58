// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func shopOf(t *testing.T, u *Terminal) string {
	shop := &corev1.ConfigMap{}
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: "shop"}, shop))
	return shop.Data["shop.cfg"]
}

func TestUndoRestoresConfigMapsWithoutARecord(t *testing.T) {
	for name, c := range map[string]struct{ live, want int }{
		"rolled out": {2, 1}, "not applied": {3, 2}, "deleted": {0, 2},
	} {
		t.Run(name, func(t *testing.T) {
			u := TwoRevisions(t, newTerminal, c.live)
			require.NoError(t, u.Run(toPrevious...))
			assert.Equal(t, ShopCommands(c.want), shopOf(t, u))
			assert.NotContains(t, u.Out.String(), "foreign", "the spec does not name it")
		})
	}
}

func TestUndoShowsContentAndLeavesSecrets(t *testing.T) {
	u := TwoRevisions(t, newTerminal, 2)
	require.ErrorIs(t, u.Run("rollout", "undo", "gw", rolloutstate.ToPrevious), cli.ErrNotConfirmed)
	assert.Contains(t, u.Out.String(),
		"+++ revision 1/ConfigMap/shop/shop.cfg\n@@ -1,2 +1,2 @@\n-port 2\n+port 1\n password \"<removed>\"\n")
	assert.Contains(t, u.Problem.String(), "Each Secret keeps its present content.\n")
	assert.Equal(t, ShopCommands(2), shopOf(t, u))
}

func TestUndoGoesBackToTheLastRevisionThatWorked(t *testing.T) {
	newer := Running(3, "True") // an edit that the operator has not applied
	newer.Generation = 7
	const onDelete = appsv1.OnDeleteStatefulSetStrategyType
	history := []client.Object{Rollout(1, true), Rollout(2, true), Rollout(3, false), Forged()}
	for name, c := range map[string]struct {
		objects []client.Object
		args    []string
		want    string
		err     error
	}{
		"from one that does not": {
			append(history, Running(3, "False"), StatefulSet("gw-3", onDelete)), nil, "image:2", nil,
		},
		"from one that works, too": {
			append(history[:2:2], Running(2, "True"), StatefulSet("gw-2", onDelete)),
			[]string{rolloutstate.ToPrevious}, "image:1", nil,
		},
		"but only on request": {
			append(history[:2:2], Running(2, "True"), StatefulSet("gw-2", onDelete)), nil, "image:2", ErrNoRevision,
		},
		"from one that has not begun": {
			append(history[:2:2], newer, StatefulSet("gw-2", onDelete)), nil, "image:2", nil,
		},
		"or to another one": {
			append(history, Running(2, "True")), []string{"--to-revision", "3"}, "image:3", nil,
		},
		"but not to one of another object": {
			append(history, Running(2, "True")), []string{"--to-revision", "99"}, "image:2", ErrNoRevision,
		},
		"if there is one": {
			append(history[:1:1], Running(1, "True"), StatefulSet("gw-1", onDelete)), nil, "image:1", ErrNoRevision,
		},
		"if it differs": {
			append(history, Running(2, "True")), []string{"--to-revision", "2"}, "image:2", ErrNoRevision,
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := newTerminal(t, c.objects...)
			assert.ErrorIs(t, u.Run(append([]string{"rollout", "undo", "gw", "--yes"}, c.args...)...), c.err)
			spec := ServiceOf(t, u).Spec
			assert.Equal(t, c.want, spec.Image)
			assert.EqualValues(t, 2, *spec.Replicas)
		})
	}
}

func TestUndoShowsTheDifferenceAndAsks(t *testing.T) {
	u := newTerminal(t, Running(2, "True"), Rollout(1, true))
	assert.ErrorIs(t, u.Run("rollout", "undo", "gw", rolloutstate.ToPrevious), cli.ErrNotConfirmed)
	assert.Equal(t, "image:2", ServiceOf(t, u).Spec.Image)
	Golden(t, "rollout-undo.txt", u.Out.String())
}

func TestUndoWarnsThatFluxRepeatsTheChange(t *testing.T) {
	u := TwoRevisions(t, newTerminal, 2)
	require.ErrorIs(t, u.Run("rollout", "undo", "gw", rolloutstate.ToPrevious), cli.ErrNotConfirmed)
	assert.NotContains(t, u.Problem.String(), "Flux")

	labels := []byte(`{"metadata":{"labels":{"kustomize.toolkit.fluxcd.io/name":"apps"}}}`)
	require.NoError(t, u.Objects.Patch(t.Context(), Service(), client.RawPatch("application/merge-patch+json", labels)))
	require.ErrorIs(t, u.Run("rollout", "undo", "gw", rolloutstate.ToPrevious), cli.ErrNotConfirmed)
	assert.Contains(t, u.Problem.String(), "Revert the commit")
}

func TestUndoWarnsThatArgoCDManagesTheService(t *testing.T) {
	u := TwoRevisions(t, newTerminal, 2)
	require.ErrorIs(t, u.Run("rollout", "undo", "gw", rolloutstate.ToPrevious), cli.ErrNotConfirmed)
	assert.NotContains(t, u.Problem.String(), "Argo CD")

	tracked := []byte(`{"metadata":{"annotations":{"argocd.argoproj.io/tracking-id":"shop:x"}}}`)
	patch := client.RawPatch("application/merge-patch+json", tracked)
	require.NoError(t, u.Objects.Patch(t.Context(), Service(), patch))
	require.ErrorIs(t, u.Run("rollout", "undo", "gw", rolloutstate.ToPrevious), cli.ErrNotConfirmed)
	assert.Contains(t, u.Problem.String(), "Argo CD manages this service")
}
