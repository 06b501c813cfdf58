// SPDX-License-Identifier: Apache-2.0

// Package expose interprets spec.expose of a DataPowerService as the chart does.
package expose

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// TargetPorts returns the ports of the gateways to which the Service sends clients, each once and in ascending order.
// It leaves out the [SidecarPorts], because no listener of DataPower opens them.
func TargetPorts(spec *v1beta3.DataPowerServiceSpec) []int32 {
	if spec.Expose == nil {
		return nil
	}
	var ports []int32
	for _, port := range spec.Expose.Ports {
		ports = append(ports, ptr.Deref(port.TargetPort, port.Port))
	}
	ofSidecars := SidecarPorts(spec)
	ports = slices.DeleteFunc(ports, func(port int32) bool { return slices.Contains(ofSidecars, port) })
	slices.Sort(ports)
	return slices.Compact(ports)
}

// SidecarPorts returns the TCP ports that the sidecars of spec.extraInitContainers declare.
func SidecarPorts(spec *v1beta3.DataPowerServiceSpec) (ports []int32) {
	for _, container := range spec.ExtraInitContainers {
		for _, port := range container.Ports {
			isTCP := cmp.Or(port.Protocol, corev1.ProtocolTCP) == corev1.ProtocolTCP
			if isTCP && container.RestartPolicy == corev1.ContainerRestartPolicyAlways {
				ports = append(ports, port.ContainerPort)
			}
		}
	}
	return ports
}
