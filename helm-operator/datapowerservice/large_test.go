package datapowerservice_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// neighbour is another service that uses the store of a namespace.
type neighbour struct {
	n      *namespace
	cr     *unstructured.Unstructured
	reader *references.Reader
	run    kind.Run
}

// neighbour returns a service whose local files are an archive of so many zeros.
func (n *namespace) neighbour(name string, zeros int) *neighbour {
	packed, err := archive.Write([]archive.File{{Path: "zeros", Data: make([]byte, zeros)}})
	require.NoError(n, err)
	n.put(&corev1.ConfigMap{ObjectMeta: named(name), BinaryData: map[string][]byte{"a.tgz": packed}})
	n.put(&corev1.Secret{ObjectMeta: named(name + "-hash-key"), Data: map[string][]byte{"key": []byte(name)}})
	cr := n.cr.DeepCopy()
	cr.SetName(name)
	cr.SetUID(types.UID(name))
	cr.Object["spec"].(map[string]any)["domains"] = []any{
		map[string]any{"name": "shop", "dpApp": map[string]any{"local": []any{name}}},
	}
	return &neighbour{n: n, cr: cr, reader: references.NewReader(n.api, n.api)}
}

// begin starts a reconcile, which lasts until finish.
func (s *neighbour) begin(ctx context.Context) error {
	s.run = s.n.kind.Begin(s.cr, inputsOnly{s.reader})
	_, err := s.run.Values(ctx)
	return err
}

func (s *neighbour) finish() { s.run.Finish() }

func TestALargeServiceDelaysOnlyOtherLargeServices(t *testing.T) {
	n, ctx := newNamespace(t), t.Context()
	first, second := n.neighbour("first", 30<<20), n.neighbour("second", 30<<20)
	medium, unchanged := n.neighbour("medium", 8<<20), n.neighbour("unchanged", 30<<20)
	require.NoError(t, unchanged.begin(ctx))
	unchanged.finish()

	require.NoError(t, first.begin(ctx))
	require.ErrorIs(t, second.begin(ctx), kind.ErrBusy, "it must not occupy a worker while it waits")
	second.finish()
	require.NoError(t, medium.begin(ctx))
	require.NoError(t, n.reconcile(), "a small service")
	require.NoError(t, unchanged.begin(ctx), "a large service whose inputs have not changed")
	first.finish()
	assert.NoError(t, second.begin(ctx))
}

func TestAServiceThatIsSmallAgainWaitsNoLonger(t *testing.T) {
	n, ctx := newNamespace(t), t.Context()
	require.NoError(t, n.neighbour("first", 30<<20).begin(ctx))
	undone := n.neighbour("undone", 30<<20)
	require.ErrorIs(t, undone.begin(ctx), kind.ErrBusy)
	undone.finish()
	n.neighbour("undone", 10)
	assert.NoError(t, undone.begin(ctx))
}

func TestACancelledAssemblyIsNotRemembered(t *testing.T) {
	service := newNamespace(t).neighbour("cancelled", 1<<20)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	require.ErrorIs(t, service.begin(ctx), context.Canceled)
	service.finish()
	assert.NoError(t, service.begin(t.Context()))
}

func TestTooManyObjectsAreRefusedWithoutARequest(t *testing.T) {
	n := newNamespace(t)
	withScripts := func(count int) {
		names := make([]string, count)
		for i := range names {
			names[i] = fmt.Sprint("missing-", i)
		}
		n.specify([]string{"admin"}, []string{"shop"}, "extraExe: ["+strings.Join(names, ",")+"]")
	}
	withScripts(revision.MaxInputObjects)
	_, err := n.kind.Generated(n.cr)
	require.ErrorContains(t, err, "exceeds the limit of 10000")
	_, err = n.begin().Values(t.Context())
	require.ErrorContains(t, err, "exceeds the limit of 10000")
	assert.Zero(t, n.reads)

	withScripts(5000)
	require.ErrorContains(t, n.reconcile(), `ConfigMap "missing-0" not found (spec.extraExe[0])`)
	assert.Less(t, n.reads, 30, "the search for missing objects ends early")
}

func TestManyKeysAreNotKeptInMemory(t *testing.T) {
	n, data := newNamespace(t), map[string][]byte{}
	for i := range 5000 {
		data[fmt.Sprint("unused-", i)] = []byte("a")
	}
	n.put(&corev1.Secret{ObjectMeta: named("shared"), Data: data})
	variable := func(key string) string {
		return "env: [{name: A, valueFrom: {secretKeyRef: {name: shared, key: " + key + "}}}]"
	}
	n.specify([]string{"admin"}, []string{"shop"}, variable("unused-1"))
	require.NoError(t, n.reconcile())
	content, err := n.reader.Content(t.Context(), ref("Secret", "shared"), "prod")
	require.NoError(t, err)
	assert.Empty(t, content.KeyNames)
	n.specify([]string{"admin"}, []string{"shop"}, variable("absent"))
	require.ErrorContains(t, n.reconcile(), `Secret "shared" has no key "absent"`)
	n.put(&corev1.ConfigMap{ObjectMeta: named("mibs"), BinaryData: data})
	n.specify([]string{"admin"}, []string{"shop"}, "snmp: {exporter: {enabled: true}, generator: {config: mibs}}")
	require.ErrorContains(t, n.reconcile(), `ConfigMap "mibs" has no key "generator.yaml"`)

	c := cluster{keys: map[string]int{"web-local": revision.MaxInputKeys + 1}}
	assert.Contains(t, complete(t).blockedIn(c), "exceed 200000 keys")
}
