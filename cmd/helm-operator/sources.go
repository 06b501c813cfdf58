package main

import (
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/pods"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/manager"
)

// sources creates the values sources for charts that need data from the cluster.
type sources struct {
	mgr    ctrl.Manager
	opts   *manager.Options
	config *config.Config
	apis   *exposedapi.Cluster // nil until the first API kind
}

// sourceFor returns the values source of a kind, nil if its chart needs none.
func (m *sources) sourceFor(w config.Watch) (values.Source, error) {
	if w.Group == oda.Group {
		return m.forAPIs(w)
	}
	if w.GroupVersionKind != v1beta3.GroupVersion.WithKind("DataPowerService") {
		return nil, nil
	}
	service := m.config.Service
	own := datapowerservice.NewValues(service).WithStore(m.mgr.GetCache(), m.mgr.GetAPIReader(), m.mgr.GetClient())
	guarded, err := newGuard(own, service)
	if err != nil {
		return nil, err
	}
	keeper := claims.New(m.mgr.GetCache(), m.mgr.GetAPIReader(), m.mgr.GetClient(), service.Values, service.Overrides)
	reporter := &status.Reporter{
		Cached: m.mgr.GetCache(), Live: m.mgr.GetAPIReader(), Catalogue: service.Catalogue, Clock: clock.RealClock{}, Claims: keeper,
		Config: service,
	}
	return datapowerservice.Source{
		Source: guarded, KindRequirer: own, Watcher: own, Reconciler: keeper, Reporter: reporter, Revisions: own.Store(),
		Rollouts: own.Stager(),
	}, nil
}

// forAPIs returns the values source of an API kind.
func (m *sources) forAPIs(w config.Watch) (values.Source, error) {
	if m.apis == nil {
		counted, err := exposedapi.NewMetrics(metrics.Registry)
		if err != nil {
			return nil, fmt.Errorf("register the metrics of exposed APIs: %w", err)
		}
		m.apis = exposedapi.NewCluster(m.mgr, m.opts.Namespaces, counted)
		if err := m.apis.AnnotatePods(m.mgr, annotations(m.config)); err != nil {
			return nil, err
		}
		if err := m.apis.GuardRoutes(m.mgr); err != nil {
			return nil, fmt.Errorf("add the controller that guards the routes of exposed APIs: %w", err)
		}
	}
	return m.apis.Source(w.Kind, m.config.APIs[w.Kind]), nil
}

// annotations returns the first metrics mode in watches.yaml that annotates pods, else MetricsServiceMonitor.
func annotations(configured *config.Config) oda.MetricsMode {
	for _, w := range configured.Watches {
		if api, is := configured.APIs[w.Kind]; is && api.Metrics != oda.MetricsServiceMonitor {
			return api.Metrics
		}
	}
	return oda.MetricsServiceMonitor
}

// cached returns the cache options for objects that charts do not render.
func cached(configured *config.Config) (map[client.Object]cache.ByObject, func(any) (any, error), error) {
	byObject, err := status.CacheOptions()
	if err != nil {
		return nil, nil, err
	}
	if annotations(configured) == oda.MetricsServiceMonitor {
		return byObject, func(object any) (any, error) {
			exposedapi.Slim(object)
			return status.Slim(object)
		}, nil
	}
	// Pods of any Service may be annotated.
	return nil, func(object any) (any, error) {
		if pod, ok := object.(*corev1.Pod); ok {
			report, gates := gatewaypod.Annotations(pod), pod.Spec.ReadinessGates
			if pods.Slim(pod); pod.Labels[datapower.ServiceLabel] == "" {
				pod.Status = corev1.PodStatus{Phase: pod.Status.Phase}
			} else {
				maps.Copy(pod.Annotations, report)
				pod.Spec.ReadinessGates = gates
			}
			return pod, nil
		}
		exposedapi.Slim(object)
		return status.Slim(object)
	}, nil
}
