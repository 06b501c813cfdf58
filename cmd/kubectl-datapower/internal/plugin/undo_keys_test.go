// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/internal/revision"
)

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
			site, s := &corev1.ConfigMap{ObjectMeta: ownedByService("site"), Data: c.live}, service()
			s.Spec = specWith(t, c.spec)
			objects := fake.NewFakeClient(site)
			restores, err := restoresOf(t.Context(), Clients{Objects: objects, Namespace: "prod"}, s, &c.snapshot)
			require.NoError(t, err)
			if c.want == nil {
				assert.Empty(t, restores)
				return
			}
			require.Len(t, restores, 1)
			require.NoError(t, restores[0].write(t.Context(), objects))
			after := &corev1.ConfigMap{}
			require.NoError(t, objects.Get(t.Context(), client.ObjectKeyFromObject(site), after))
			assert.Equal(t, c.want, after.Data)
		})
	}
}
