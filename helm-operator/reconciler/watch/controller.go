// Package watch starts the controller of each kind of custom resource, and decides which events cause a reconcile. It
// also sets up the manager's cache, and finds the objects of a custom resource in it.
package watch

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

const (
	// workersPerCore is the default number of concurrent reconciles for each core. A reconcile that writes mostly waits
	// for the API server.
	workersPerCore = 4
	// SlowestRetry bounds the wait after errors in a row.
	SlowestRetry = time.Minute
)

// AddToManager runs the controllers of all kinds. The manager's cache must come from [NewCache].
func AddToManager(mgr manager.Manager, capabilities *discovery.Capabilities, kinds []*Controller) error {
	if pausing, ok := mgr.GetCache().(*pausingCache); ok {
		pausing.capabilities.Store(capabilities)
	}
	shared := &objects{cache: mgr.GetCache(), synced: map[schema.GroupVersionKind]func() bool{}}
	for _, k := range kinds {
		k.mgr, k.log, k.discovery, k.objects = mgr, mgr.GetLogger(), capabilities, shared
		k.watched, k.refresh = map[string]bool{}, make(chan event.GenericEvent, 1)
		k.versions = map[string]schema.GroupVersionKind{}
	}
	// This runs on the leader only, so that the other replicas cache nothing.
	err := mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		return capabilities.Watch(ctx, mgr.GetCache(), func() error {
			for _, k := range kinds {
				if err := k.update(ctx); err != nil {
					return fmt.Errorf("watch %s: %w", k.Watch.Kind, err)
				}
			}
			return nil
		})
	}))
	if err != nil {
		return fmt.Errorf("watch what the API server serves: %w", err)
	}
	return nil
}

// Controller watches the kinds of one watch, each as soon as the API server serves it.
type Controller struct {
	// Watch gets the version that the API server serves before the first reconcile.
	Watch      config.Watch
	Kind       kind.Kind
	Reconciler reconcile.Reconciler
	// Read are the kinds that Kind reads from the cache.
	Read ReadKinds

	mgr           manager.Manager
	log           logr.Logger
	discovery     *discovery.Capabilities
	objects       *objects
	controller    controller.Controller // nil until the custom resource's kind is served
	started       bool                  // the manager runs the controller
	watched       map[string]bool       // the steps of [Controller.once] that have succeeded
	refresh       chan event.GenericEvent
	waitingLogged bool // the log says that the kind is not served
	// versions has the watched version of each kind of objects, by purpose and kind.
	versions map[string]schema.GroupVersionKind

	mu       sync.Mutex
	rendered []schema.GroupVersionKind // kinds of rendered objects that are watched
}

// OwnedKinds returns the watched kinds of the objects that custom resources own: the rendered kinds and Secret.
func (k *Controller) OwnedKinds() []schema.GroupVersionKind {
	k.mu.Lock()
	defer k.mu.Unlock()
	return append(slices.Clone(k.rendered), secretGVK)
}

// own adds a kind to [Controller.OwnedKinds], or replaces the kind's version there.
func (k *Controller) own(gvk schema.GroupVersionKind) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if gvk != secretGVK {
		isSame := func(other schema.GroupVersionKind) bool { return other.GroupKind() == gvk.GroupKind() }
		k.rendered = append(slices.DeleteFunc(k.rendered, isSame), gvk)
	}
}

// update starts the controller once its kind is served, watches kinds that are served since, and reconciles all custom
// resources of the kind.
func (k *Controller) update(ctx context.Context) error {
	gvk, served, err := k.discovery.Served(k.Watch.GroupVersionKind, k.Watch.FallbackVersions...)
	if err != nil {
		return err
	}
	if !served {
		if k.controller == nil && !k.waitingLogged {
			k.waitingLogged = true
			k.log.Info("waiting for the CustomResourceDefinition of a kind",
				"kind", gvk.GroupKind().String(), "version", gvk.Version)
			k.Kind.OnSynced()
		}
		return nil
	}
	if k.started {
		if err := k.watchObjects(ctx); err != nil {
			return err
		}
		select {
		case k.refresh <- event.GenericEvent{Object: &metav1.PartialObjectMetadata{}}:
		default: // a refresh is due already
		}
		return nil
	}
	if k.controller == nil {
		k.Watch.GroupVersionKind = gvk
		if k.controller, err = k.newController(); err != nil {
			return err
		}
	}
	return k.start(ctx)
}

func (k *Controller) newController() (controller.Controller, error) {
	workers := k.Watch.MaxConcurrentReconciles
	if workers == 0 {
		workers = workersPerCore * runtime.GOMAXPROCS(0)
	}
	opts := controller.Options{
		Reconciler: k.Reconciler, MaxConcurrentReconciles: workers,
		RateLimiter: workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](
			5*time.Millisecond, SlowestRetry),
	}
	opts.DefaultFromConfig(k.mgr.GetControllerOptions())
	return controller.NewUnmanaged(controllerName(k.Watch), opts)
}

// start watches all kinds and then runs the controller. After an error, the next call goes on where this one failed.
func (k *Controller) start(ctx context.Context) error {
	if err := k.once("resources", func() error { return k.watchResources(ctx) }); err != nil {
		return err
	}
	if err := k.watchObjects(ctx); err != nil {
		return err
	}
	if err := k.mgr.Add(k.controller); err != nil {
		return err
	}
	k.started = true
	k.log.Info("watching a kind", "kind", k.Watch.GroupKind().String(), "version", k.Watch.Version)
	return nil
}

// once runs a step unless it has succeeded before.
func (k *Controller) once(name string, step func() error) error {
	if k.watched[name] {
		return nil
	}
	err := step()
	k.watched[name] = err == nil
	return err
}

// controllerName returns a unique name, also for kinds that differ only in their group or in case.
func controllerName(w config.Watch) string {
	name := strings.ToLower(w.GroupKind().String())
	if w.Kind == strings.ToLower(w.Kind) {
		name = "lowercase-" + name
	}
	return name
}
