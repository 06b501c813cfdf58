// Package kinds connects the kinds of watches.yaml to their Go code, and chooses what the cache keeps.
package kinds

import (
	"fmt"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/cmd/internal/guard"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// Kinds creates the kinds.
type Kinds struct {
	Manager    ctrl.Manager
	Config     *config.Config
	Namespaces []string
	apis       *exposedapi.Cluster // nil until the first API kind
}

// For returns the kind of a watch. A kind that this program does not know adds nothing to its chart.
func (m *Kinds) For(w config.Watch) (kind.Kind, error) {
	if w.Group == oda.Group {
		if err := m.setUpAPIs(); err != nil {
			return nil, err
		}
		return m.apis.Source(w.Kind, m.Config.APIs[w.Kind]), nil
	}
	if w.GroupVersionKind != v1beta3.GroupVersion.WithKind("DataPowerService") {
		return kind.Plain{}, nil
	}
	mgr := m.Manager
	site := m.Config.Service
	validator, err := guard.New(site)
	return datapowerservice.NewKind(mgr.GetCache(), mgr.GetAPIReader(), mgr.GetClient(), site, validator), err
}

// setUpAPIs creates what all kinds of APIs share.
func (m *Kinds) setUpAPIs() error {
	if m.apis != nil {
		return nil
	}
	counted, err := exposedapi.NewMetrics(metrics.Registry)
	if err != nil {
		return fmt.Errorf("register the metrics of exposed APIs: %w", err)
	}
	m.apis = exposedapi.NewCluster(m.Manager, m.Namespaces, counted)
	if err := m.apis.CorrectRoutes(m.Manager); err != nil {
		return fmt.Errorf("add the controller that corrects the routes of exposed APIs: %w", err)
	}
	return m.apis.AnnotatePods(m.Manager, annotations(m.Config))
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
