package datapowerservice_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

func init() { utilruntime.Must(v1beta1.AddToScheme(scheme.Scheme)) }

// noObjects is the reconciler's view of a service without a StatefulSet.
type noObjects struct{ kind.View }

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
	in := n.staging()
	run := n.kind.Begin(n.cr, in.Cluster)
	if useRecord {
		require.NoError(n, run.Load(n.Context(), in))
	}
	found, err := run.Values(n.Context())
	if err != nil {
		return outcome{refusal: err.Error(), warnings: run.Finish()}
	}
	require.NoError(n, run.Write(n.Context(), exists))
	if useRecord {
		_, commit, err := run.Stage(n.Context(), in, []*unstructured.Unstructured{{Object: map[string]any{
			"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": map[string]any{"name": "gw"},
			"spec": map[string]any{"template": map[string]any{}, "minReadySeconds": n.rollouts},
		}}})
		require.NoError(n, err)
		require.NoError(n, commit(n.Context()))
	}
	return outcome{values: found, warnings: run.Finish(), stored: n.stored()}
}

func TestACheckpointWithoutTheSealIsNotUsed(t *testing.T) {
	n := newNamespace(t)
	want := n.startAndStore(true)
	record, err := rolloutrecord.ReadRecord(t.Context(), n.api, client.ObjectKeyFromObject(n.cr), "")
	require.NoError(t, err)
	require.Contains(t, string(record.Checkpoint), "gw-rev-")
	record.Checkpoint = []byte(strings.ReplaceAll(string(record.Checkpoint), "gw-rev-", "forged-"))
	stored := &corev1.ConfigMap{Namespace: "prod", Name: revision.RecordName("gw")}
	require.NoError(t, n.api.Get(t.Context(), client.ObjectKeyFromObject(stored), stored))
	stored.BinaryData[rolloutrecord.RecordKey], err = record.Encode()
	require.NoError(t, err)
	n.put(stored)

	assert.Equal(t, want, n.startAndStore(true))
}

func TestALabelOnAnInputDoesNotRewriteTheRecord(t *testing.T) {
	n := newNamespace(t)
	version := func() string {
		n.startAndStore(true)
		stored := &corev1.ConfigMap{ObjectMeta: named(revision.RecordName("gw"))}
		require.NoError(t, n.api.Get(t.Context(), client.ObjectKeyFromObject(stored), stored))
		return stored.ResourceVersion
	}
	before := version()
	label := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"synced":"now"}}}`))
	require.NoError(t, n.api.Patch(t.Context(), &corev1.Secret{ObjectMeta: named("admin")}, label))
	assert.Equal(t, before, version())
}
