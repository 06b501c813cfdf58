// Package scrape finds the port on which the pods of a metrics API are scraped. spec.port is a port of the Service, but
// Prometheus and Datadog connect to the pods.
package scrape

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// ByName orders the metrics APIs of a pod. The first one is scraped where annotations hold only one.
func ByName(a, b oda.API) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
}

// ServicePort returns the TCP port of a Service with a number, or else the one that leads to it. It returns nil if there
// is none.
func ServicePort(service *corev1.Service, number int64) *corev1.ServicePort {
	var leading *corev1.ServicePort
	for _, p := range service.Spec.Ports {
		switch {
		case p.Protocol != "" && p.Protocol != corev1.ProtocolTCP:
		case int64(p.Port) == number:
			return &p
		case int64(p.TargetPort.IntVal) == number:
			leading = &p
		}
	}
	return leading
}

// PodPort returns the port of a pod behind a port of a Service. It returns the number itself if none leads to the pod.
func PodPort(service *corev1.Service, number int64, pod *corev1.Pod) int64 {
	port := ServicePort(service, number)
	if port == nil {
		return number
	}
	if port.TargetPort.Type == intstr.Int {
		return int64(port.TargetPort.IntVal)
	}
	for _, container := range pod.Spec.Containers {
		for _, p := range container.Ports {
			if p.Name == port.TargetPort.StrVal {
				return int64(p.ContainerPort)
			}
		}
	}
	return number
}
