// SPDX-License-Identifier: Apache-2.0

package support

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// noListener is a target that no pod has, so Kubernetes sends no client to a port with this target.
const noListener = "no-listener"

// keepNodePorts changes ports so that each node port of r which the desired revision still uses leads to a listener of
// r, through exactly one port. So a node port moves to a new port only when the gateways serve that port.
func keepNodePorts(ports []corev1.ServicePort, r, desired Needs) {
	for _, former := range r.Ports {
		hasIt := func(p corev1.ServicePort) bool { return p.NodePort == former.NodePort }
		if former.NodePort == 0 || !r.serves(former) || !slices.ContainsFunc(desired.Ports, hasIt) {
			continue
		}
		holder, found := counterpart(ports, former)
		if at := slices.IndexFunc(ports, func(p corev1.ServicePort) bool { return hasIt(p) && r.serves(p) }); at >= 0 {
			holder, found = ports[at], true
		}
		if found {
			giveNodePort(ports, holder.Name, former.NodePort)
		}
	}
}

// giveNodePort gives a node port to the port with this name, and takes it from all other ports.
func giveNodePort(ports []corev1.ServicePort, name string, nodePort int32) {
	for i, port := range ports {
		if port.Name == name {
			ports[i].NodePort = nodePort
		} else if port.NodePort == nodePort {
			ports[i].NodePort = 0
		}
	}
}

// withReserved adds the rendered ports that have a node port and still wait for their listener. These ports get no
// endpoints. So the API server refuses a bad node port before a rollout begins, and no other Service can take it.
func withReserved(ports, rendered []corev1.ServicePort) []corev1.ServicePort {
	ports = slices.Clone(ports)
	for _, port := range rendered {
		_, isPresent := counterpart(ports, port)
		isHeld := slices.ContainsFunc(ports, func(p corev1.ServicePort) bool { return p.NodePort == port.NodePort })
		if port.NodePort != 0 && !isPresent && !isHeld {
			port.TargetPort = intstr.FromString(noListener)
			ports = append(ports, port)
		}
	}
	return ports
}

func allowsNodePorts(service *unstructured.Unstructured) bool {
	name, _, _ := unstructured.NestedString(service.Object, "spec", "type")
	return name == string(corev1.ServiceTypeNodePort) || name == string(corev1.ServiceTypeLoadBalancer)
}

func withoutNodePorts(ports []corev1.ServicePort) []corev1.ServicePort {
	ports = slices.Clone(ports)
	for i := range ports {
		ports[i].NodePort = 0
	}
	return ports
}

// withNodePortsFirst moves a Service that names a node port to the front, unless that would move the StatefulSet. A dry
// run does not check the cluster's range of node ports, so the real write must fail before other objects have changed.
func withNodePortsFirst(objects []*unstructured.Unstructured) []*unstructured.Unstructured {
	for i, object := range objects {
		if object.GetKind() == "StatefulSet" {
			break
		}
		if slices.ContainsFunc(portsOf(object), func(p corev1.ServicePort) bool { return p.NodePort != 0 }) {
			return slices.Concat(objects[i:i+1], objects[:i], objects[i+1:])
		}
	}
	return objects
}
