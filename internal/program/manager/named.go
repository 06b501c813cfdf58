package manager

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// NamedClient reads single objects from caches that watch one name each. So the program needs no access to other
// objects of these kinds, and caches none of them. It writes and lists without a cache.
type NamedClient struct {
	client.Client
	caches map[string]cache.Cache
	// namespace is that of the operator.
	namespace string
}

// errNotCached is returned when a program reads an object without a cache, which is a bug.
var errNotCached = errors.New("no cache for an object of this name")

// NewNamedClient watches objects with these names in every replica of mgr. It watches Secrets and ConfigMaps in one
// namespace, and other kinds in all.
func NewNamedClient(mgr manager.Manager, namespace string, names ...string) (*NamedClient, error) {
	direct, err := client.New(mgr.GetConfig(), client.Options{HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper()})
	if err != nil {
		return nil, fmt.Errorf("making a client: %w", err)
	}
	c := &NamedClient{Client: direct, namespace: namespace, caches: map[string]cache.Cache{}}
	for _, name := range names {
		c.caches[name], err = cache.New(mgr.GetConfig(), cache.Options{
			HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(),
			DefaultFieldSelector: fields.OneTermEqualSelector(metav1.ObjectNameField, name),
			DefaultTransform:     cache.TransformStripManagedFields(),
			ByObject: map[client.Object]cache.ByObject{
				&corev1.Secret{}:    {Namespaces: map[string]cache.Config{namespace: {}}},
				&corev1.ConfigMap{}: {Namespaces: map[string]cache.Config{namespace: {}}},
			},
		})
		if err != nil {
			return nil, fmt.Errorf("making the cache of %s: %w", name, err)
		}
	}
	return c, mgr.Add(c)
}

// NeedLeaderElection makes every replica watch.
func (c *NamedClient) NeedLeaderElection() bool { return false }

// Start runs the caches until ctx ends.
func (c *NamedClient) Start(ctx context.Context) error {
	var running sync.WaitGroup
	for _, each := range c.caches {
		running.Go(func() { _ = each.Start(ctx) }) // it ends with ctx and has no other error
	}
	running.Wait()
	return nil
}

// Get reads from the cache of the object's name.
func (c *NamedClient) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	cached, known := c.caches[key.Name]
	if !known {
		return fmt.Errorf("%w: %s", errNotCached, key.Name)
	}
	return cached.Get(ctx, key, object, options...)
}

// ListNamed lists the objects with one name in all namespaces from the cache.
func (c *NamedClient) ListNamed(ctx context.Context, name string, list client.ObjectList) error {
	cached, known := c.caches[name]
	if !known {
		return fmt.Errorf("%w: %s", errNotCached, name)
	}
	return cached.List(ctx, list)
}

// Bounds of the delay between retries.
const (
	retryFirst = 100 * time.Millisecond
	retryLast  = 10 * time.Second
)

// Reconcile adds a controller for changes of these objects; see [AddController]. Only their kind and name are used.
// An error that repeats causes a Warning event.
func (c *NamedClient) Reconcile(mgr manager.Manager, name string, everyReplica bool, reconciler reconcile.Func, objects ...client.Object) error {
	var watched []Watched
	for _, object := range objects {
		watched = append(watched, Watched{Cache: c.caches[object.GetName()], Object: object})
	}
	reconciler = warnOfErrors(mgr.GetEventRecorder(datapower.OperatorName), c.namespace, name, reconciler)
	return AddController(mgr, name, everyReplica, reconciler, watched...)
}

// Watched are the objects of one kind in a cache.
type Watched struct {
	Cache cache.Cache
	// Object has the kind.
	Object client.Object
}

// AddController adds a controller that calls reconciler with an empty request at the start, and after each change of a
// watched object. everyReplica is true for reconcilers that run without the Lease.
func AddController(mgr manager.Manager, name string, everyReplica bool, reconciler reconcile.Func, watched ...Watched) error {
	needLease := !everyReplica
	built, err := controller.New(name, mgr, controller.Options{
		Reconciler: reconciler, NeedLeaderElection: &needLease,
		RateLimiter: workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](retryFirst, retryLast),
	})
	if err != nil {
		return fmt.Errorf("making controller %s: %w", name, err)
	}
	once := func(context.Context, client.Object) []ctrl.Request { return []ctrl.Request{{}} }
	sources := []source.Source{source.Func(func(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		queue.Add(ctrl.Request{})
		return nil
	})}
	for _, each := range watched {
		sources = append(sources, source.Kind(each.Cache, each.Object, handler.EnqueueRequestsFromMapFunc(once)))
	}
	for _, each := range sources {
		if err := built.Watch(each); err != nil {
			return fmt.Errorf("watching for controller %s: %w", name, err)
		}
	}
	return nil
}
