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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

func init() { utilruntime.Must(v1beta1.AddToScheme(scheme.Scheme)) }

// noObjects is the reconciler's view of a service without a StatefulSet.
type noObjects struct{ values.Objects }

func (noObjects) UID(schema.GroupKind, string) types.UID { return "" }

// outcome is everything that a reconcile derives from the inputs.
type outcome struct {
	values   map[string]any
	refusal  string
	warnings []string
	stored   files
}

// startAndStore starts a new process, which stores the revision. The process uses the rollout record only if it is
// asked to.
func (n *namespace) startAndStore(useRecord bool) outcome {
	n.restart()
	store, stager, cluster := n.source.Store(), n.source.Stager(), inputsOnly{n.reader}
	in := values.Staging{Resource: n.cr, Cluster: cluster, Objects: noObjects{}, Exists: func() error { return nil }}
	if useRecord {
		require.NoError(n, stager.Load(n.Context(), in))
	}
	found, err := n.source.Values(n.Context(), n.cr, cluster)
	if err != nil {
		return outcome{refusal: err.Error(), warnings: store.Finish(n.cr)}
	}
	require.NoError(n, store.Write(n.Context(), n.cr, in.Exists))
	if useRecord {
		_, commit, err := stager.Stage(n.Context(), in, []*unstructured.Unstructured{{Object: map[string]any{
			"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": map[string]any{"name": "gw"},
			"spec": map[string]any{"template": map[string]any{}, "minReadySeconds": n.rollouts},
		}}}, false)
		require.NoError(n, err)
		require.NoError(n, commit(n.Context()))
	}
	return outcome{values: found, warnings: store.Finish(n.cr), stored: n.stored()}
}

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

func TestACheckpointWithoutTheSealIsNotUsed(t *testing.T) {
	n := newNamespace(t)
	want := n.startAndStore(true)
	record, err := rolloutstate.ReadRecord(t.Context(), n.api, client.ObjectKeyFromObject(n.cr), "")
	require.NoError(t, err)
	require.Contains(t, string(record.Checkpoint), "gw-rev-")
	record.Checkpoint = []byte(strings.ReplaceAll(string(record.Checkpoint), "gw-rev-", "forged-"))
	stored := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: rolloutstate.RecordName("gw")}}
	require.NoError(t, n.api.Get(t.Context(), client.ObjectKeyFromObject(stored), stored))
	stored.BinaryData[rolloutstate.RecordKey], err = record.Encode()
	require.NoError(t, err)
	n.put(stored)

	assert.Equal(t, want, n.startAndStore(true))
}

func TestALabelOnAnInputDoesNotRewriteTheRecord(t *testing.T) {
	n := newNamespace(t)
	version := func() string {
		n.startAndStore(true)
		stored := &corev1.ConfigMap{ObjectMeta: named(rolloutstate.RecordName("gw"))}
		require.NoError(t, n.api.Get(t.Context(), client.ObjectKeyFromObject(stored), stored))
		return stored.ResourceVersion
	}
	before := version()
	label := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"synced":"now"}}}`))
	require.NoError(t, n.api.Patch(t.Context(), &corev1.Secret{ObjectMeta: named("admin")}, label))
	assert.Equal(t, before, version())
}
