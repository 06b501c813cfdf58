package reconciler

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientdiscovery "k8s.io/client-go/discovery"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/metrics"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

const (
	// workersPerCore is the default number of concurrent reconciles for each core. A reconcile that writes mostly waits
	// for the API server.
	workersPerCore = 4
	// slowestRetry bounds the wait after errors in a row.
	slowestRetry = time.Minute
)

var secretKinds = []schema.GroupVersionKind{secretGVK}

// SourceFor returns the values source of a watch, nil when its chart needs nothing from the cluster.
type SourceFor func(config.Watch) (values.Source, error)

// AddToManager adds a controller for each watch. The manager's cache must come from [NewCache]. It returns an error
// when a chart cannot be used. A kind that the API server does not serve is watched as soon as it is served.
func AddToManager(mgr manager.Manager, watches []config.Watch, sourceFor SourceFor) error {
	client, err := clientdiscovery.NewDiscoveryClientForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("create discovery client: %w", err)
	}
	capabilities := discovery.NewCapabilities(client)
	shared := &objects{cache: mgr.GetCache(), synced: map[schema.GroupVersionKind]func() bool{}}
	if pausing, ok := mgr.GetCache().(*pausingCache); ok {
		pausing.capabilities.Store(capabilities)
	}
	var kinds []*kindController
	for _, w := range watches {
		k, err := newKindController(mgr, w, shared, capabilities, sourceFor)
		if err != nil {
			return fmt.Errorf("watch %s: %w", w.Kind, err)
		}
		kinds = append(kinds, k)
	}
	// This runs on the leader only, so that the other replicas cache nothing.
	err = mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		return capabilities.Watch(ctx, mgr.GetCache(), func() error {
			for _, k := range kinds {
				if err := k.update(ctx); err != nil {
					return fmt.Errorf("watch %s: %w", k.watch.Kind, err)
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

// kindController watches the kinds of one watch, each as soon as the API server serves it.
type kindController struct {
	mgr           manager.Manager
	log           logr.Logger
	watch         config.Watch
	reconciler    *Reconciler
	controller    controller.Controller // nil until the custom resource's kind is served
	started       bool                  // the manager runs the controller
	watched       map[string]bool       // by purpose and kind
	refresh       chan event.GenericEvent
	waitingLogged bool // the log says that the kind is not served

	mu       sync.Mutex
	rendered []schema.GroupVersionKind // kinds of rendered objects that are watched
}

func newKindController(mgr manager.Manager, w config.Watch, shared *objects, caps *discovery.Capabilities, sourceFor SourceFor) (*kindController, error) {
	chart, err := loadChart(w)
	if err != nil {
		return nil, err
	}
	overrides, err := config.ParseOverrides(w.OverrideValues, nil)
	if err != nil {
		return nil, err
	}
	var from values.Source = values.None{}
	if sourceFor != nil {
		found, err := sourceFor(w)
		if err != nil {
			return nil, err
		}
		if found != nil {
			from = found
		}
	}
	k := &kindController{
		mgr: mgr, log: mgr.GetLogger(), watch: w, watched: map[string]bool{}, refresh: make(chan event.GenericEvent, 1),
	}
	k.reconciler = &Reconciler{
		client: mgr.GetClient(), watch: w, chart: chart, overrides: overrides, source: from, discovery: caps, objects: shared,
		live: mgr.GetAPIReader(), recorder: mgr.GetEventRecorder("datapower-helm-operator"),
		clock: clock.RealClock{}, metrics: metrics.Kind(w.Kind), memory: memory{all: map[client.ObjectKey]*known{}},
		store: storeOf(from), kinds: k.renderedKinds, read: &readKinds{kinds: map[schema.GroupKind]readKind{}},
		statusWriter: status.NewWriter(mgr.GetClient(), conditionTypes(from)...), stager: stagerOf(from),
	}
	return k, nil
}

func loadChart(w config.Watch) (*render.Chart, error) {
	if w.ChartFiles != nil {
		return render.LoadFiles(w.ChartFiles)
	}
	return render.Load(w.ChartPath)
}

func (k *kindController) renderedKinds() []schema.GroupVersionKind {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.rendered
}

// update starts the controller once its kind is served, watches kinds that are served since, and reconciles all custom
// resources of the kind.
func (k *kindController) update(ctx context.Context) error {
	gvk, served, err := k.reconciler.discovery.Served(k.watch.GroupVersionKind, k.watch.FallbackVersions...)
	if err != nil {
		return err
	}
	if !served {
		if k.controller == nil && !k.waitingLogged {
			k.waitingLogged = true
			k.log.Info("waiting for the CustomResourceDefinition of a kind", "kind", gvk.GroupKind().String(), "version", gvk.Version)
			if f, ok := k.reconciler.source.(values.ChangeObserver); ok {
				f.OnSynced()
			}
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
		k.watch.GroupVersionKind, k.reconciler.watch.GroupVersionKind = gvk, gvk
		if k.controller, err = k.newController(); err != nil {
			return err
		}
	}
	return k.start(ctx)
}

func (k *kindController) newController() (controller.Controller, error) {
	workers := k.watch.MaxConcurrentReconciles
	if workers == 0 {
		workers = workersPerCore * runtime.GOMAXPROCS(0)
	}
	opts := controller.Options{
		Reconciler: k.reconciler, MaxConcurrentReconciles: workers,
		RateLimiter: workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](5*time.Millisecond, slowestRetry),
	}
	opts.DefaultFromConfig(k.mgr.GetControllerOptions())
	return controller.NewUnmanaged(controllerName(k.watch), opts)
}

// start watches all kinds and then runs the controller. After an error, the next call goes on where this one failed.
func (k *kindController) start(ctx context.Context) error {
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
	k.log.Info("watching a kind", "kind", k.watch.GroupKind().String(), "version", k.watch.Version)
	return nil
}

// once runs a step unless it has succeeded before.
func (k *kindController) once(name string, step func() error) error {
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

// conditionTypes are the conditions that a kind adds.
func conditionTypes(source values.Source) []string {
	if reporter, ok := source.(values.Reporter); ok {
		return reporter.ConditionTypes()
	}
	return nil
}
