// SPDX-License-Identifier: Apache-2.0

// Package expose interprets spec.expose of a DataPowerService as the chart does.
package expose

import (
	"slices"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// TargetPorts returns the ports of the gateways to which the Service sends clients, each once and in ascending order.
func TargetPorts(spec *v1beta3.DataPowerServiceSpec) []int32 {
	if spec.Expose == nil {
		return nil
	}
	var ports []int32
	for _, port := range spec.Expose.Ports {
		ports = append(ports, ptr.Deref(port.TargetPort, port.Port))
	}
	slices.Sort(ports)
	return slices.Compact(ports)
}
