// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func deleteCopies(t *testing.T, u *Terminal, of *rolloutrecord.Revision) {
	template, err := of.PodTemplate()
	require.NoError(t, err)
	for _, ref := range revision.SnapshotHolders(&template.Spec) {
		require.NoError(t, u.Objects.Delete(t.Context(), &corev1.ConfigMap{ObjectMeta: OwnedByService(ref.Name)}))
	}
}

func TestAnUndoThatCannotRestoreTheRevisionChangesNothingAndFails(t *testing.T) {
	const user = "users: [{name: eve, accessLevel: privileged, passwordSecret: pruned}]"
	for want, c := range map[string]struct {
		earlier string
		lose    func(*rolloutrecord.Revision)
		copies  bool
	}{
		"the inputs of the revision are not kept":      {"", func(*rolloutrecord.Revision) {}, false},
		"no record of the revision's spec":             {"", func(r *rolloutrecord.Revision) { r.Spec = nil }, true},
		"ConfigMap pruned (spec.extraExe[0])":          {"extraExe: [pruned]", func(*rolloutrecord.Revision) {}, true},
		"Secret pruned (spec.users[0].passwordSecret)": {user, func(*rolloutrecord.Revision) {}, true},
	} {
		shop := NewShop(t, c.earlier).Deploy(badImage).Promote()
		c.lose(shop.Record.Previous)
		u := shop.Terminal(newTerminal)
		if !c.copies {
			deleteCopies(t, u, shop.Record.Previous)
		}
		err := u.Run(toPrevious...)
		require.ErrorContains(t, err, want)
		require.ErrorContains(t, err, "nothing was changed")
		assert.Equal(t, SpecWith(t, badImage), ServiceOf(t, u).Spec)
		assert.Equal(t, ShopCommands(2), shopOf(t, u))
	}
}

func TestAnUndoNeedsNoCopiesOfConfigMapsThatHaveNotChanged(t *testing.T) {
	shop := NewShop(t).Deploy(badImage).Promote()
	same := map[string]string{"shop": "hash"}
	shop.Record.Previous.ConfigMaps, shop.Record.Desired.ConfigMaps = same, same
	u := shop.Terminal(newTerminal)
	deleteCopies(t, u, shop.Record.Previous)
	assertUndone(t, u)
}

func TestAnUndoCreatesAPrunedConfigMapAgain(t *testing.T) {
	u := NewShop(t).Deploy("domains: null").Promote().Terminal(newTerminal)
	require.NoError(t, u.Objects.Delete(t.Context(), &corev1.ConfigMap{ObjectMeta: OwnedByService("shop")}))
	assertUndone(t, u)
	assert.Equal(t, ShopCommands(1), shopOf(t, u))
}

func TestARestoredConfigMapStaysInItsProject(t *testing.T) {
	const pruned, present = "scripts-2222222222", "scripts-4444444444"
	shop := NewShop(t, "extraExe: ["+pruned+"]")
	parts, err := revision.Packer{Service: "gw"}.Snapshot(revision.Snapshot{
		ConfigMaps: map[string]map[string][]byte{pruned: {"a.sh": []byte("true")}},
	})
	require.NoError(t, err)
	template, err := shop.Record.Stable.PodTemplate()
	require.NoError(t, err)
	template.Spec.Volumes[0].Projected.Sources[0].ConfigMap.Name = parts[0].Name
	shop.Record.Stable.Template = MustJSON(t, template)
	kept := &corev1.ConfigMap{ObjectMeta: OwnedByService(parts[0].Name), BinaryData: parts[0].Data}
	successor := &corev1.ConfigMap{ObjectMeta: OwnedByService(present)}
	successor.Labels = map[string]string{domainfiles.Label: "shop", "other": "label"}
	successor.Annotations = map[string]string{"other": "annotation", corev1.LastAppliedConfigAnnotation: present}

	u := shop.Deploy("extraExe: ["+present+"]").Promote().Terminal(newTerminal, kept, successor)
	require.NoError(t, u.Run(toPrevious...))
	restored := &corev1.ConfigMap{}
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: pruned}, restored))
	assert.Equal(t, successor.Labels, restored.Labels)
	assert.Equal(t, "annotation", restored.Annotations["other"])
	assert.NotContains(t, restored.Annotations[corev1.LastAppliedConfigAnnotation], present)
}

func TestThereIsNothingToUndoAfterOnlyRenewals(t *testing.T) {
	shop := NewShop(t).Deploy().Promote()
	shop.Record.Previous, shop.Record.Replaced = nil, shop.Record.Previous
	u := shop.Terminal(newTerminal, Rollout(1, true), Rollout(2, true))
	assert.ErrorIs(t, u.Run(toPrevious...), ErrNoRevision)
}
