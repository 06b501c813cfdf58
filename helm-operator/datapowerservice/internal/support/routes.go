// SPDX-License-Identifier: Apache-2.0

package support

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/routes"
)

func isRoute(object map[string]any) bool {
	return routes.IsKind((&unstructured.Unstructured{Object: object}).GroupVersionKind())
}

// needsRoute reports whether an HTTPRoute or a TLSRoute of an earlier revision must stay. Like an Ingress, a route
// stays with its port. A route also stays beside its successor of the other kind, because the earlier gateways may not
// speak the protocol of that successor.
func (a Arrangement) needsRoute(route map[string]any, desired Needs) bool {
	name := (&unstructured.Unstructured{Object: route}).GetName()
	hasSuccessor := slices.ContainsFunc(desired.Objects, func(other map[string]any) bool {
		return isRoute(other) && (&unstructured.Unstructured{Object: other}).GetName() == name
	})
	ports := a.Ports
	if ports == nil && hasSuccessor {
		ports = desired.Ports
	}
	backends := backendPortsOf(route)
	return slices.ContainsFunc(ports, func(p corev1.ServicePort) bool { return slices.Contains(backends, p.Port) })
}

func backendPortsOf(object map[string]any) (ports []int32) {
	var route struct {
		Spec struct {
			Rules []struct {
				BackendRefs []struct {
					Port int32 `json:"port"`
				} `json:"backendRefs"`
			} `json:"rules"`
		} `json:"spec"`
	}
	if runtime.DefaultUnstructuredConverter.FromUnstructured(object, &route) != nil {
		return nil
	}
	for _, rule := range route.Spec.Rules {
		for _, backend := range rule.BackendRefs {
			ports = append(ports, backend.Port)
		}
	}
	return ports
}
