package config

import (
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// MonitorDefaults returns the chart value defaults.monitor, which has fields of a DataPowerMonitor's spec.
func (s *Service) MonitorDefaults() map[string]any {
	if s == nil {
		return nil
	}
	return mapAt(s.Values, "defaults/monitor")
}

// MonitorsPeering reports whether the chart values let a new default monitor repair peering.
func (s *Service) MonitorsPeering() bool { return s.MonitorDefaults()["monitorGatewayPeering"] == true }

// IsPeeringMonitored reports whether the operator looks after the peerings of a service. setting is the monitor's field
// monitorGatewayPeering, which decides only for a service without spec.peering. Both arguments may be nil.
func IsPeeringMonitored(service *v1beta3.DataPowerService, setting *bool) bool {
	hasGeneratedPeering := service != nil && len(service.Spec.Peering) > 0
	return hasGeneratedPeering || ptr.Deref(setting, v1beta2.DefaultMonitorGatewayPeering)
}
