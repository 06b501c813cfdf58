package config

import (
	"fmt"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
)

// builtinKinds returns what the operator's own charts render, for watches files without the key kinds. It is nil for
// other custom resources.
func (e entry) builtinKinds() map[string][]string {
	switch {
	case e.Group == datapower.Group && e.Kind == "DataPowerService":
		return map[string][]string{
			"v1":                           {"ConfigMap", "Service", "ServiceAccount"},
			"apps/v1":                      {"StatefulSet"},
			"autoscaling/v2":               {"HorizontalPodAutoscaler"},
			"autoscaling.k8s.io/v1":        {"VerticalPodAutoscaler"},
			"datapower.ibm.com/v1beta2":    {"DataPowerMonitor"},
			"gateway.networking.k8s.io/v1": {"HTTPRoute", "TLSRoute"},
			"networking.k8s.io/v1":         {"Ingress", "NetworkPolicy"},
			"policy/v1":                    {"PodDisruptionBudget"},
			"rbac.authorization.k8s.io/v1": {"RoleBinding"},
		}
	case e.Group == oda.Group:
		return map[string][]string{"monitoring.coreos.com/v1": {"ServiceMonitor"}, "networking.istio.io/v1": {"VirtualService"}}
	}
	return nil
}

// checkDryRunOption rejects "server" where it could matter: a chart's lookup would silently find nothing. The operator's
// own charts have no lookup.
func (e entry) checkDryRunOption() error {
	switch e.DryRunOption {
	case "", "client", "none":
		return nil
	case "server":
		if e.builtinKinds() != nil {
			return nil
		}
	}
	return fmt.Errorf("dryRunOption must be client, is %q: templates cannot read the cluster, so that 'helm template' prints "+
		"what is applied", e.DryRunOption)
}
