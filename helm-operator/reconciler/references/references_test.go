package references

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// env is a Reader with an API server and a cache of metadata.
type env struct {
	*testing.T
	*Reader
	server, cached client.Client
	reads          int // from the API server
	fail           error
}

func newEnv(t *testing.T) *env {
	e := &env{T: t, cached: fake.NewClientBuilder().Build()}
	e.server = fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
			if e.reads++; e.fail != nil {
				return e.fail
			}
			return c.Get(ctx, key, obj, opts...)
		},
	}).Build()
	e.Reader = NewReader(e.cached, e.server)
	return e
}

func secret(name, content string) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: name, UID: types.UID("uid-" + name)}, Data: map[string][]byte{"a": []byte(content)},
	}
}

// store creates or replaces a Secret in the API server and in the cache.
func (e *env) store(s *corev1.Secret) {
	e.Helper()
	for _, c := range []client.Client{e.server, e.cached} {
		require.NoError(e, client.IgnoreNotFound(c.Delete(e.Context(), s.DeepCopy())))
		require.NoError(e, c.Create(e.Context(), s.DeepCopy()))
	}
}

func refTo(name string) kind.Reference {
	return kind.Reference{GroupVersionKind: corev1.SchemeGroupVersion.WithKind("Secret"), Name: name}
}

func (e *env) hash(name string) string {
	e.Helper()
	content, err := e.Content(e.Context(), refTo(name), "prod")
	require.NoError(e, err)
	require.NotNil(e, content)
	return content.Hash
}

// Pods carry the hashes. A hash that changed without its content would restart all gateways with an update of the operator.
func TestTheHashCoversContentAndNoMetadata(t *testing.T) {
	base := map[string]any{"a": "x", "b": "y"}
	want, err := contentHash(&unstructured.Unstructured{Object: map[string]any{"data": base}})
	require.NoError(t, err)
	assert.Equal(t, "d17f5870afd740e71f80944c48d0225f7d6e3207a19586d7719dc19585dd30ec", want)
	for name, test := range map[string]struct {
		object map[string]any
		same   bool
	}{
		"metadata":                {map[string]any{"data": base, "metadata": map[string]any{"labels": map[string]any{"a": "b"}}}, true},
		"a value":                 {map[string]any{"data": map[string]any{"a": "x", "b": "z"}}, false},
		"a key":                   {map[string]any{"data": map[string]any{"a": "x", "c": "y"}}, false},
		"no data":                 {map[string]any{}, false},
		"added binary data":       {map[string]any{"data": base, "binaryData": map[string]any{"c": "eA=="}}, false},
		"data that became binary": {map[string]any{"binaryData": base}, false},
	} {
		got, err := contentHash(&unstructured.Unstructured{Object: test.object})
		require.NoError(t, err)
		assert.Equal(t, test.same, got == want, name)
	}
}

func TestContentIsReadOnceForEachVersion(t *testing.T) {
	e := newEnv(t)
	e.store(secret("s", "x"))
	first := e.hash("s")
	assert.Equal(t, first, e.hash("s"))
	assert.Equal(t, 1, e.reads)

	replaced := secret("s", "other")
	replaced.UID = "recreated"
	e.store(replaced)
	assert.NotEqual(t, first, e.hash("s"), "another object may have the same version")
	e.Keep([]kind.Reference{refTo("s")})
	e.hash("s")
	assert.Equal(t, 2, e.reads)
	e.Keep(nil)
	assert.Empty(t, e.contents, "what is no longer referred to leaves nothing in memory")
}

func TestTheAPIServerIsAskedWhenTheCacheIsOld(t *testing.T) {
	e := newEnv(t)
	require.NoError(t, e.server.Create(t.Context(), secret("new", "x")))
	assert.NotEmpty(t, e.hash("new"))
	require.NoError(t, e.cached.Create(t.Context(), secret("deleted", "x")))
	content, err := e.Content(t.Context(), refTo("deleted"), "prod")
	require.NoError(t, err)
	assert.Nil(t, content)

	e.fail = errors.New("no connection")
	_, err = e.Content(t.Context(), refTo("deleted"), "prod")
	require.ErrorIs(t, err, e.fail, "a failed read does not mean that the object is missing")
	assert.ErrorContains(t, err, "Secret deleted")
}

func TestDataAreThoseThatWereHashed(t *testing.T) {
	e := newEnv(t)
	ref := kind.Reference{GroupVersionKind: corev1.SchemeGroupVersion.WithKind("Secret"), Name: "s"}
	e.store(secret("s", "first"))
	e.hash("s")
	require.NoError(t, e.server.Update(t.Context(), secret("s", "second")))
	data, err := e.Data(t.Context(), ref, "prod")
	require.NoError(t, err)
	assert.Equal(t, "first", string(data["a"]))
	e.Release()
	_, err = e.Data(t.Context(), ref, "prod")
	assert.ErrorContains(t, err, "changed while it was read")
}
