// SPDX-License-Identifier: Apache-2.0

package chartcheck

import (
	"slices"

	"helm.sh/helm/v3/pkg/chartutil"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
)

// optionalKinds are the kinds that a render without a cluster assumes to be installed. The charts have the same
// list in _capabilities.tpl.
var optionalKinds = chartutil.VersionSet{
	"autoscaling.k8s.io/v1/VerticalPodAutoscaler", "monitoring.coreos.com/v1/ServiceMonitor",
	"networking.istio.io/v1alpha3/VirtualService", "networking.istio.io/v1beta1/VirtualService",
	"networking.istio.io/v1/VirtualService",
	"gateway.networking.k8s.io/v1/HTTPRoute", "gateway.networking.k8s.io/v1/TLSRoute",
}

// AssumedCapabilities returns the capabilities for a render without a cluster. The version of Kubernetes is that of the
// client libraries.
func AssumedCapabilities() *chartutil.Capabilities {
	assumed := chartutil.DefaultCapabilities.Copy()
	assumed.KubeVersion = chartutil.KubeVersion{Version: "v1.37.0", Major: "1", Minor: "37"}
	assumed.APIVersions = slices.Concat(assumed.APIVersions, optionalKinds)
	return assumed
}

// InCluster returns the function with which a program of the operator checks all charts. That function logs the
// warnings. It reads the cluster's APIs, because templates often render an object only if its CRD is installed.
func InCluster(program string, shared *manager.Options, getenv func(string) string) func(*config.Config) error {
	return func(configured *config.Config) error {
		log := ctrl.Log.WithName(program)
		capabilities, err := discover(program, shared)
		if err != nil { // A failed request is no mistake of a chart, and must not reject chart values.
			log.Info("Checking the charts without the cluster's list of APIs", "cause", err.Error())
			capabilities = AssumedCapabilities()
		}
		for _, w := range configured.Watches {
			warnings, err := Check(w, getenv, capabilities)
			if err != nil {
				return err
			}
			for _, warning := range warnings {
				log.Info("A chart may have a mistake", "warning", warning)
			}
		}
		return nil
	}
}

func discover(program string, shared *manager.Options) (*chartutil.Capabilities, error) {
	client, err := manager.NewDiscoveryClient(program, shared)
	if err != nil {
		return nil, err
	}
	return discovery.NewCapabilities(client).Get()
}
