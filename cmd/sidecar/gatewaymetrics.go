package main

import (
	"fmt"

	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/gatewaymetrics"
)

// maxStatus is the size of the largest status that is read, in bytes. Domains of API Connect have thousands of objects.
const maxStatus = 2 << 20

// addGatewayMetrics adds the metrics of gateways to the manager.
func addGatewayMetrics(mgr ctrl.Manager, gateways *gatewayAccess, service *config.Service) error {
	collector := gatewaymetrics.NewCollector(clock.RealClock{})
	if err := manager.Replace(metrics.Registry, collector); err != nil {
		return fmt.Errorf("registering the metrics of gateways: %w", err)
	}
	log := mgr.GetLogger().WithName("gatewaymetrics")
	inspector := gateways.inspector(mgr, gateway.Options{Log: log, KeepConnection: true, MaxAnswerBytes: maxStatus})
	reconciler := gatewaymetrics.NewReconciler(mgr.GetClient(), inspector, collector, clock.RealClock{}, log)
	reconciler.Config, reconciler.Pods = service, mgr.GetClient()
	return reconciler.SetupWithManager(mgr)
}
