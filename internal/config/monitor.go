package config

// MonitorDefaults returns the chart value defaults.monitor, which has fields of a DataPowerMonitor's spec.
func (s *Service) MonitorDefaults() map[string]any {
	if s == nil {
		return nil
	}
	return mapAt(s.Values, "defaults/monitor")
}

// MonitorsPeering reports whether the chart values let a new default monitor repair peering.
func (s *Service) MonitorsPeering() bool { return s.MonitorDefaults()["monitorGatewayPeering"] == true }
