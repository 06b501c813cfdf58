// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/support"
)

// withdrawn names the ports and hosts that clients can use before the change, but not afterwards.
func (f Facts) withdrawn() []string {
	before := sets.New[string]()
	after := sets.New[string]()
	for _, d := range f.differences {
		before.Insert(addressesOf(d.Before)...)
		after.Insert(addressesOf(d.After)...)
	}
	return slices.Concat(sets.List(before.Difference(after)), f.withdrawnHosts(), f.portsWithoutListener())
}

// addressesOf names what a Service offers to clients. The names of ports and their targets are invisible to clients.
// The object may be nil.
func addressesOf(object *unstructured.Unstructured) []string {
	if object == nil || object.GetKind() != "Service" {
		return nil
	}
	return portsOf(decode[corev1.Service](object).Spec)
}

func portsOf(service corev1.ServiceSpec) (ports []string) {
	if service.ClusterIP == corev1.ClusterIPNone { // The headless Service is for the gateways themselves.
		return nil
	}
	if service.Type == corev1.ServiceTypeLoadBalancer {
		ports = append(ports, "the load balancer")
	}
	for _, port := range service.Ports {
		if port.TargetPort.StrVal == support.NoListener {
			continue
		}
		protocol := strings.TrimSuffix("/"+string(port.Protocol), "/TCP")
		ports = append(ports, fmt.Sprintf("port %d%s", port.Port, protocol))
		if port.NodePort != 0 {
			ports = append(ports, fmt.Sprintf("node port %d%s", port.NodePort, protocol))
		}
	}
	return ports
}

func decode[T any](object *unstructured.Unstructured) (typed T) {
	// The API server has accepted the object, so the object has the right types.
	_ = runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &typed)
	return typed
}
