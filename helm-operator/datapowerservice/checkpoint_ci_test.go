//go:build slow

package datapowerservice_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// changeWhileDown does one thing that can happen between two processes of the operator.
func (n *namespace) changeWhileDown(random *rand.Rand) {
	const optional = "env: [{name: A, valueFrom: {configMapKeyRef: {name: ops, key: a.cfg, optional: true}}}]"
	name, text := []string{"admin", "ops", "shop"}[random.IntN(3)], fmt.Sprint("text-", random.IntN(3))
	stored := slices.SortedFunc(maps.Keys(n.stored()), func(a, b revision.Ref) int {
		return strings.Compare(a.Name, b.Name)
	})
	switch random.IntN(9) {
	case 0, 1:
		n.edit(name, text)
	case 2: // The Secret keeps its UID.
		patch := client.RawPatch(types.MergePatchType, []byte(`{"data":{"password":"cGF0Y2hlZA=="}}`))
		require.NoError(n, n.api.Patch(n.Context(), &corev1.Secret{ObjectMeta: named(name)}, patch))
	case 3:
		n.remove(&corev1.ConfigMap{ObjectMeta: named(name)})
	case 4: // The port has no listener, which gives a warning.
		n.specify([]string{"admin"}, []string{name}, optional, "expose: {ports: [{name: https, port: 9443}]}")
	case 5:
		n.put(&corev1.Secret{ObjectMeta: named("gw-hash-key"), Data: map[string][]byte{"key": []byte(text)}})
	case 6:
		n.chart.Values()["healthCheckListener"] = random.IntN(2) == 0
	case 7:
		n.remove(&corev1.Secret{ObjectMeta: named(stored[random.IntN(len(stored))].Name)})
	default:
		for _, ref := range stored {
			n.replaceContent(ref.Name)
		}
	}
}

// replaceContent creates a Secret again with the same labels, owner and seal, but with other content.
func (n *namespace) replaceContent(name string) {
	secret := &corev1.Secret{}
	if n.api.Get(n.Context(), client.ObjectKey{Namespace: "prod", Name: name}, secret) == nil {
		secret.UID, secret.Data = named(name).UID, map[string][]byte{"other": []byte("content")}
		n.put(secret)
	}
}

func TestACheckpointSavesRequestsAndNeverChangesTheOutcome(t *testing.T) {
	deployed, warned := 0, 0
	for seed := range uint64(4) {
		n, random := newNamespace(t), rand.New(rand.NewPCG(seed, 0))
		n.startAndStore(true)
		for step := range 15 {
			n.changeWhileDown(random)
			n.rollouts++ // This changes the record, so that the record gets a new checkpoint.
			where := fmt.Sprintf("seed %d, step %d", seed, step)
			got, want := n.startAndStore(true), n.startAndStore(false)
			require.Equal(t, want, got, where)
			require.Zero(t, n.writes, "%s: the checkpoint has left nothing to repair", where)
			require.Equal(t, want, n.startAndStore(true), where)
			if want.refusal == "" {
				require.Equal(t, 2, n.reads, "%s: a restart reads only the hash key and the record", where)
				deployed, warned = deployed+1, warned+len(want.warnings)
			}
		}
	}
	assert.Greater(t, deployed, 30)
	assert.Positive(t, warned)
}
