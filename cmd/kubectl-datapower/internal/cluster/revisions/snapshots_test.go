// SPDX-License-Identifier: Apache-2.0

package revisions

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

var newTerminal = WithCluster(cli.Scheme, nil)

func TestUndoChangesOnlyKeysThatTheServiceUsesAndTheSnapshotKnows(t *testing.T) {
	const variables = `env:
- {name: A, valueFrom: {configMapKeyRef: {name: site, key: a}}}
- {name: B, valueFrom: {configMapKeyRef: {name: site, key: b, optional: true}}}`
	const files = "extraExe: [site]"
	type data = map[string]string
	old := []byte("old")
	whole := revision.Snapshot{ConfigMaps: map[string]map[string][]byte{"site": {"a": old, "theirs": old, "gone": old}}}
	partial := revision.Snapshot{
		ConfigMaps: map[string]map[string][]byte{"site": {"a": old}}, Keys: map[string][]string{"site": {"a", "b"}},
	}
	edited := data{"a": "new", "b": "new", "theirs": "new"}
	for name, c := range map[string]struct {
		spec       string
		snapshot   revision.Snapshot
		live, want data
	}{
		"a shared ConfigMap":       {variables, partial, edited, data{"a": "old", "theirs": "new"}},
		"a snapshot of ef18fa1":    {variables, whole, edited, data{"a": "old", "theirs": "new"}},
		"only others have changed": {variables, whole, data{"a": "old", "theirs": "new"}, nil},
		"all keys are used":        {files, whole, edited, data{"a": "old", "theirs": "old", "gone": "old"}},
		"more keys are used now":   {files, partial, edited, data{"a": "old", "theirs": "new"}},
	} {
		t.Run(name, func(t *testing.T) {
			site, s := &corev1.ConfigMap{ObjectMeta: OwnedByService("site"), Data: c.live}, Service()
			s.Spec = SpecWith(t, c.spec)
			objects := fake.NewFakeClient(site)
			restores, err := RestoresOf(t.Context(), cli.Clients{Objects: objects, Namespace: "prod"}, s, &c.snapshot)
			require.NoError(t, err)
			if c.want == nil {
				assert.Empty(t, restores)
				return
			}
			require.Len(t, restores, 1)
			require.NoError(t, restores[0].Write(t.Context(), objects))
			after := &corev1.ConfigMap{}
			require.NoError(t, objects.Get(t.Context(), client.ObjectKeyFromObject(site), after))
			assert.Equal(t, c.want, after.Data)
		})
	}
}

func TestRolloutStatusComparesConfigMapsWithTheDesiredRevision(t *testing.T) {
	for shop, waits := range map[*RecordedShop]bool{NewShop(t).Deploy(): false, NewShop(t).EditConfigMap(): true} {
		u := shop.Terminal(newTerminal)
		c := cli.Clients{Objects: u.Objects, Namespace: "prod"}
		r, err := Read(t.Context(), c, "gw")
		require.NoError(t, err)
		plan := rolloutstate.Plan{
			Stage: rolloutstate.UseStable, Hash: "1", Stable: "gw-1", Desired: shop.Record.Desired.Name,
		}
		r.Set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(MustJSON(t, plan))}
		edited, err := r.Edited(t.Context(), c)
		require.NoError(t, err)
		assert.Equal(t, waits, edited)
	}
}
