package reconciler

import (
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"
	clientdiscovery "k8s.io/client-go/discovery"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/metrics"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/watch"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// NewCache returns the constructor of the manager's cache. Of the kinds that charts render, it caches only rendered
// objects. Of the kinds that custom resources refer to, it caches all objects. The manager's options apply to other
// kinds. transform, which may be nil, removes unused fields from objects that are cached whole.
func NewCache(
	watches []config.Watch, transform toolscache.TransformFunc, referenced ...schema.GroupVersionKind,
) cache.NewCacheFunc {
	return watch.NewCache(watches, transform, referenced...)
}

// SetupKinds adds a controller for each watch. The manager's cache must come from [NewCache]. It returns an error when
// a chart cannot be used. A kind that the API server does not serve is watched as soon as it is served.
func SetupKinds(mgr manager.Manager, watches []config.Watch, kindFor func(config.Watch) (kind.Kind, error)) error {
	client, err := clientdiscovery.NewDiscoveryClientForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("create discovery client: %w", err)
	}
	capabilities := discovery.NewCapabilities(client)
	var controllers []*watch.Controller
	for _, w := range watches {
		added, err := kindFor(w)
		if err != nil {
			return fmt.Errorf("watch %s: %w", w.Kind, err)
		}
		controller := &watch.Controller{Watch: w, Kind: added}
		if controller.Reconciler, err = newReconciler(mgr, controller, capabilities); err != nil {
			return fmt.Errorf("watch %s: %w", w.Kind, err)
		}
		controllers = append(controllers, controller)
	}
	return watch.AddToManager(mgr, capabilities, controllers)
}

func newReconciler(mgr manager.Manager, c *watch.Controller, caps *discovery.Capabilities) (*Reconciler, error) {
	chart, err := loadChart(c.Watch)
	if err != nil {
		return nil, err
	}
	overrides, err := config.ParseOverrides(c.Watch.OverrideValues, nil)
	return &Reconciler{
		client: mgr.GetClient(), cache: mgr.GetCache(), live: mgr.GetAPIReader(), discovery: caps,
		controller: c, watch: &c.Watch, kind: c.Kind, chart: chart, overrides: overrides,
		recorder: mgr.GetEventRecorder("datapower-helm-operator"), metrics: metrics.Kind(c.Watch.Kind),
		statusWriter: status.NewWriter(mgr.GetClient(), c.Kind.ConditionTypes()...),
		askedGroups:  askedGroups(c.Watch),
	}, err
}

func loadChart(w config.Watch) (*render.Chart, error) {
	if w.ChartFiles != nil {
		return render.LoadFiles(w.ChartFiles)
	}
	return render.Load(w.ChartPath)
}
