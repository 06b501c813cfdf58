package watch

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	fakediscovery "k8s.io/client-go/discovery/fake"
	"k8s.io/client-go/rest"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlconfig "sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

var (
	demoKind     = schema.GroupVersionKind{Group: "example.test", Version: "v1", Kind: "Demo"}
	errDiscovery = errors.New("discovery failed")
)

func serving(kinds ...schema.GroupVersionKind) *discovery.Capabilities {
	server := &fakediscovery.FakeDiscovery{Fake: &clienttesting.Fake{}}
	for _, k := range kinds {
		server.Resources = append(server.Resources, &metav1.APIResourceList{
			GroupVersion: k.GroupVersion().String(), APIResources: []metav1.APIResource{{Kind: k.Kind}},
		})
	}
	return discovery.NewCapabilities(server)
}

// flakyCache fails one call for an informer.
type flakyCache struct {
	cache.Cache
	failAt int
}

func (c *flakyCache) GetInformer(ctx context.Context, o client.Object, opts ...cache.InformerGetOption) (cache.Informer, error) {
	if c.failAt--; c.failAt == 0 {
		return nil, errDiscovery
	}
	return c.Cache.GetInformer(ctx, o, opts...)
}

// countingManager counts its runnables and never starts.
type countingManager struct {
	manager.Manager
	added int
}

func (m *countingManager) Add(manager.Runnable) error {
	m.added++
	return nil
}

func TestAControllerStartsOnceAfterAnErrorAtAnyStep(t *testing.T) {
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(demoKind, meta.RESTScopeNamespace)
	mapper.Add(secretGVK, meta.RESTScopeNamespace)
	for failAt := 1; failAt <= 3; failAt++ {
		unstarted, err := manager.New(&rest.Config{Host: "127.0.0.1:0"}, manager.Options{
			Controller:     ctrlconfig.Controller{SkipNameValidation: new(true)},
			MapperProvider: func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return mapper, nil },
			NewCache: func(cfg *rest.Config, opts cache.Options) (cache.Cache, error) {
				c, err := cache.New(cfg, opts)
				return &flakyCache{Cache: c, failAt: failAt}, err
			},
		})
		require.NoError(t, err)
		mgr := &countingManager{Manager: unstarted}
		k := &Controller{
			Watch: config.Watch{GroupVersionKind: demoKind}, Kind: kind.Plain{},
			Reconciler: reconcile.Func(nil),
		}
		require.NoError(t, AddToManager(mgr, serving(demoKind, secretGVK), []*Controller{k}))
		mgr.added = 0
		require.ErrorIs(t, k.update(t.Context()), errDiscovery)
		for range 2 {
			require.NoError(t, k.update(t.Context()), "after an error at call %d", failAt)
			assert.Equal(t, 1, mgr.added)
		}
	}
}

func TestAnInformerRestsWhileItsKindIsNotServed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &pausingCache{}
		c.capabilities.Store(serving())
		var requests atomic.Int32
		list := whileServed(c, demoKind, func(context.Context, metav1.ListOptions) (string, error) {
			if requests.Add(1) == 1 {
				return "", apierrors.NewNotFound(schema.GroupResource{}, "")
			}
			return "objects", nil
		})
		time.AfterFunc(time.Hour, func() {
			assert.EqualValues(t, 1, requests.Load())
			c.capabilities.Store(serving(demoKind))
		})
		start := time.Now()
		got, err := list(t.Context(), metav1.ListOptions{})
		require.NoError(t, err)
		assert.Equal(t, "objects", got)
		assert.GreaterOrEqual(t, time.Since(start), time.Hour)
	})
}
