package watch

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	cachetesting "k8s.io/client-go/tools/cache/testing"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestTheCacheHoldsNoAnnotationsOfOtherUsersObjects(t *testing.T) {
	secret := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{
		Name: "s", Annotations: map[string]string{"a": "large"},
		ManagedFields: []metav1.ManagedFieldsEntry{{Manager: "kubectl"}},
	}}
	kept, err := compact(secret, nil)
	require.NoError(t, err)
	assert.Equal(t, &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Name: "s"}}, kept)
}

// countingMapper counts the lookups of each kind. The real mapper sends a request for each lookup of an absent kind.
type countingMapper struct {
	meta.RESTMapper
	lookups map[string]int
}

func (m countingMapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	m.lookups[kind.Kind]++
	return m.RESTMapper.RESTMapping(kind, versions...)
}

func TestAnAbsentKindOfSeveralChartsIsLookedUpOnce(t *testing.T) {
	absent := []schema.GroupVersionKind{{Group: "example.com", Version: "v1", Kind: "Thing"}}
	mapper := countingMapper{RESTMapper: meta.NewDefaultRESTMapper(nil), lookups: map[string]int{}}
	newCache := NewCache([]config.Watch{{Kinds: absent}, {Kinds: absent}}, nil)

	_, err := newCache(&rest.Config{Host: "127.0.0.1:0"}, cache.Options{Mapper: mapper})

	require.NoError(t, err)
	assert.Equal(t, map[string]int{"Thing": 1}, mapper.lookups)
}

// cacheOfSecrets starts a cache of controller-runtime that gets the metadata of Secrets from memory.
func cacheOfSecrets(t *testing.T, secrets ...metav1.ObjectMeta) cache.Cache {
	t.Helper()
	server := cachetesting.NewFakeControllerSource()
	for _, secret := range secrets {
		server.Add(&metav1.PartialObjectMetadata{ObjectMeta: secret})
	}
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(secretGVK, meta.RESTScopeNamespace)
	c, err := cache.New(&rest.Config{Host: "127.0.0.1:0"}, cache.Options{
		Mapper: mapper,
		NewInformer: func(
			_ toolscache.ListerWatcher, object runtime.Object, resync time.Duration, indexers toolscache.Indexers,
		) toolscache.SharedIndexInformer {
			return toolscache.NewSharedIndexInformer(server, object, resync, indexers)
		},
	})
	require.NoError(t, err)
	stopped := make(chan error)
	go func() { stopped <- c.Start(t.Context()) }()
	t.Cleanup(func() { assert.NoError(t, <-stopped) })
	require.True(t, c.WaitForCacheSync(t.Context()))
	return c
}

// The form of an index's name and keys is private to controller-runtime, so an update of that module may change it.
func TestControllerRuntimeFindsIndexedObjectsOnlyWithinTheirNamespace(t *testing.T) {
	c := cacheOfSecrets(t,
		metav1.ObjectMeta{Namespace: "shop", Name: "one", Finalizers: []string{"a"}},
		metav1.ObjectMeta{Namespace: "shop", Name: "both", Finalizers: []string{"a", "b"}},
		metav1.ObjectMeta{Namespace: "shop", Name: "none"},
		metav1.ObjectMeta{Namespace: "bank", Name: "other", Finalizers: []string{"a"}},
	)
	informer, err := c.GetInformer(t.Context(), metadataFor(secretGVK))
	require.NoError(t, err)
	require.NoError(t, indexInNamespace(informer, "finalizer", client.Object.GetFinalizers))

	find := func(namespace, finalizer string) (names []string) {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(secretGVK.GroupVersion().WithKind("SecretList"))
		err := c.List(t.Context(), list, client.InNamespace(namespace), client.MatchingFields{"finalizer": finalizer})
		require.NoError(t, err)
		for _, secret := range list.Items {
			names = append(names, secret.Name)
		}
		return names
	}
	assert.ElementsMatch(t, []string{"one", "both"}, find("shop", "a"))
	assert.Equal(t, []string{"both"}, find("shop", "b"))
	assert.Equal(t, []string{"other"}, find("bank", "a"))
	assert.Empty(t, find(metav1.NamespaceAll, "a"))
}
