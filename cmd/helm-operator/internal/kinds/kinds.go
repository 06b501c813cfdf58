// Package kinds connects the kinds of watches.yaml to the reconciler: it chooses their hooks, and what the cache keeps.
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
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// Hooks creates the hooks of the kinds.
type Hooks struct {
	Manager    ctrl.Manager
	Config     *config.Config
	Namespaces []string
	apis       *exposedapi.Cluster // nil until the first API kind
}

// For returns the hooks of a kind. A kind that this program does not know adds nothing to its chart.
func (m *Hooks) For(w config.Watch) (values.Hooks, error) {
	if w.Group == oda.Group {
		if err := m.setUpAPIs(); err != nil {
			return values.Hooks{}, err
		}
		return m.apis.Source(w.Kind, m.Config.APIs[w.Kind]).Hooks(), nil
	}
	if w.GroupVersionKind != v1beta3.GroupVersion.WithKind("DataPowerService") {
		return values.None{}.Hooks(), nil
	}
	mgr := m.Manager
	hooks := datapowerservice.NewHooks(mgr.GetCache(), mgr.GetAPIReader(), mgr.GetClient(), m.Config.Service)
	validator, err := guard.New(m.Config.Service)
	hooks.Validate, hooks.ValidateRecorded = validator.Validate, validator.ValidateRecorded
	return hooks, err
}

// setUpAPIs creates what all kinds of APIs share.
func (m *Hooks) setUpAPIs() error {
	if m.apis != nil {
		return nil
	}
	counted, err := exposedapi.NewMetrics(metrics.Registry)
	if err != nil {
		return fmt.Errorf("register the metrics of exposed APIs: %w", err)
	}
	m.apis = exposedapi.NewCluster(m.Manager, m.Namespaces, counted)
	if err := m.apis.GuardRoutes(m.Manager); err != nil {
		return fmt.Errorf("add the controller that guards the routes of exposed APIs: %w", err)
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
