package watch

import (
	"context"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
)

// pausingCache is a cache whose informers rest while their CustomResourceDefinition is deleted. They would otherwise ask
// for the kind forever. Removing them is not safe: a concurrent read would start a new one, and wait for it.
type pausingCache struct {
	cache.Cache
	// capabilities is nil until [AddToManager] has run.
	capabilities atomic.Pointer[discovery.Capabilities]
}

func newPausingCache(cfg *rest.Config, opts cache.Options) (cache.Cache, error) {
	c := &pausingCache{}
	opts.NewInformer = func(
		lw toolscache.ListerWatcher, object runtime.Object, resync time.Duration, indexers toolscache.Indexers,
	) toolscache.SharedIndexInformer {
		if gvk, err := apiutil.GVKForObject(object, opts.Scheme); err == nil {
			next := toolscache.ToListerWatcherWithContext(lw)
			lw = &toolscache.ListWatch{
				ListWithContextFunc:  whileServed(c, gvk, next.ListWithContext),
				WatchFuncWithContext: whileServed(c, gvk, next.WatchWithContext),
			}
		}
		return toolscache.NewSharedIndexInformer(lw, object, resync, indexers)
	}
	var err error
	if c.Cache, err = cache.New(cfg, opts); err != nil {
		return nil, err
	}
	return c, nil
}

// whileServed repeats a list or watch of a kind that was not found, once the API server serves the kind again.
func whileServed[T any](
	c *pausingCache, gvk schema.GroupVersionKind, call func(context.Context, metav1.ListOptions) (T, error),
) func(context.Context, metav1.ListOptions) (T, error) {
	return func(ctx context.Context, options metav1.ListOptions) (T, error) {
		result, err := call(ctx, options)
		if !apierrors.IsNotFound(err) || c.capabilities.Load() == nil {
			return result, err
		}
		// The capabilities are cached, so this sends no requests.
		err = wait.PollUntilContextCancel(ctx, time.Second, false, func(context.Context) (bool, error) {
			_, served, err := c.capabilities.Load().Served(gvk)
			return served, err
		})
		if err != nil {
			return result, err
		}
		return call(ctx, options)
	}
}
