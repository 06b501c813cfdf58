// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"encoding/json"
	"fmt"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Settings are the values of the chart that a revision depends on, apart from the spec. values.yaml describes them.
type Settings struct {
	HealthCheckListener bool `json:"healthCheckListener"`
	SNMPAgent           struct {
		Community    string `json:"community"`
		AllowedHosts string `json:"allowedHosts"`
	} `json:"snmpAgent"`
	Defaults struct {
		Users       []v1beta3.User `json:"users"`
		HealthCheck struct {
			Port               int32  `json:"port"`
			LogLevel           string `json:"logLevel"`
			SoftTimeoutSeconds int64  `json:"softTimeoutSeconds"`
			HardTimeoutSeconds int64  `json:"hardTimeoutSeconds"`
		} `json:"healthCheck"`
		SNMP struct {
			Port         int32 `json:"port"`
			ExporterPort int32 `json:"exporterPort"`
		} `json:"snmp"`
	} `json:"defaults"`
}

// SettingsFrom reads the settings from the chart's values, with overrides applied.
func SettingsFrom(values map[string]any) (Settings, error) {
	var settings Settings
	data, err := json.Marshal(values)
	if err == nil {
		err = json.Unmarshal(data, &settings)
	}
	if err != nil {
		return Settings{}, fmt.Errorf("read the gateway settings from the chart's values: %w", err)
	}
	return settings, nil
}

// deref returns the value of an optional field, or its zero value.
func deref[T any](field *T) (value T) {
	if field != nil {
		value = *field
	}
	return value
}
