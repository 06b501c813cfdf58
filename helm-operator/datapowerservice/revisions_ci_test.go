//go:build slow

package datapowerservice_test

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// requireFilesAsAtTheStart checks that no revision in use has changed. It returns the files of those revisions.
func (n *namespace) requireFilesAsAtTheStart(step int) files {
	used := files{}
	for name := range sets.New(n.pods[0], n.pods[1], n.status.CurrentRevision, n.status.UpdateRevision).Delete("") {
		require.Equal(n, n.started[name], n.mounted(name), "step %d", step)
		maps.Copy(used, n.started[name])
	}
	return used
}

func TestInAnyHistoryAPodKeepsItsFilesAndNoSecretOutlivesItsUse(t *testing.T) {
	rollouts := int64(0)
	for seed := range uint64(8) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			n, random := newNamespace(t), rand.New(rand.NewPCG(seed, 0))
			require.NoError(t, n.rollOut())
			for step := range 25 {
				n.change(random)
				err := n.reconcile()
				used := n.requireFilesAsAtTheStart(step)
				if errors.Is(err, errCrashed) {
					n.restart()
					continue
				}
				if err != nil {
					require.ErrorAs(t, err, new(*kind.BlockedError))
				}
				for ref := range n.stored() {
					require.True(t, ref.Kind != revision.Secret || used[ref] != nil, "step %d leaves %s", step, ref)
				}
				require.NotContains(t, fmt.Sprint(n.warnings), "has lost")
			}
			rollouts += n.rollouts
		})
	}
	assert.Greater(t, rollouts, int64(30), "or the histories prove little")
}

func TestACrashAtAnyWriteOfARevisionConverges(t *testing.T) {
	run := func(crashAt int) (n *namespace, crashed bool) {
		n = newNamespace(t)
		n.crashAt = crashAt
		for _, text := range []string{"first", "second", "third"} {
			n.edit("shop", text)
			err := n.rollOut()
			if errors.Is(err, errCrashed) {
				n.restart()
				crashed, err = true, n.rollOut()
			}
			require.NoError(t, err)
		}
		return n, crashed
	}
	undisturbed, _ := run(0)
	require.Greater(t, undisturbed.writes, 10)
	for write := 1; write <= undisturbed.writes; write++ {
		n, crashed := run(write)
		require.True(t, crashed)
		assert.Equal(t, undisturbed.stored(), n.stored(), "crash at write %d", write)
	}
}

func TestALargeDomainIsSplitAndNotCopiedAgain(t *testing.T) {
	n := newNamespace(t)
	n.addLargeDomain(4)
	require.NoError(t, n.reconcile())
	before := n.stored()
	n.edit("shop", "second")
	require.NoError(t, n.reconcile())
	for ref, data := range n.stored() {
		limit := corev1.MaxSecretSize
		if before[ref] == nil {
			limit = 64 << 10
		}
		assert.LessOrEqual(t, len(slices.Concat(slices.Collect(maps.Values(data))...)), limit)
	}
	inputs, err := revision.Inputs(t.Context(), n.api, "prod", new(n.templates[n.status.UpdateRevision].Spec))
	require.NoError(t, err)
	assert.Len(t, inputs.ConfigMaps["large-1"]["large-1.bin"], 1<<20)
	assert.Len(t, inputs.Secrets, 2)
}
