// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

func TestTheStableRevisionIsAFallbackOnlyForAnUnwrittenOrUntriedCandidate(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*fixture)
		images  []string
	}{
		"no candidate":           {func(*fixture) {}, []string{"old"}},
		"an untried candidate":   {func(f *fixture) { f.deploy("new") }, []string{"new", "old"}},
		"a rejected candidate":   {func(f *fixture) { f.rejectCanary(); f.advance() }, []string{"new"}},
		"a promoted candidate":   {func(f *fixture) { f.passCanary(); f.advance() }, []string{"new"}},
		"no gate":                {func(f *fixture) { f.services.gate = nil; f.deploy("new") }, []string{"new"}},
		"an unwritten candidate": {func(f *fixture) { f.record("new") }, []string{"old"}},
		"an unwritten status":    {func(f *fixture) { f.write(f.record("new")) }, []string{"new", "old"}},
		"a lost record":          {(*fixture).loseRecord, nil},
		"a record from an older backup": {func(f *fixture) {
			backup := &corev1.ConfigMap{}
			require.NoError(f.t, f.server.Get(f.t.Context(), recordKey(f.in.Resource), backup))
			f.passCanary()
			f.advance()
			f.put(backup)
			f.restart()
		}, nil},
		"a StatefulSet of an earlier operator": {func(f *fixture) {
			f.editSet(func(set *appsv1.StatefulSet) { set.Annotations = nil })
			f.restart()
		}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			c.prepare(f)
			revisions, err := f.stager.Recorded(t.Context(), f.in)
			require.NoError(t, err)
			var images []string
			for _, revision := range revisions {
				template, err := revision.PodTemplate()
				require.NoError(t, err)
				images = append(images, template.Spec.Containers[0].Image)
			}
			assert.Equal(t, c.images, images)
		})
	}
}
