// SPDX-License-Identifier: Apache-2.0

// Package routes knows the kinds of Gateway API that publish the ports of a service, and reads what the parents of a
// route have answered. All functions are pure.
package routes

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

const group = "gateway.networking.k8s.io"

var (
	httpRoute = schema.GroupVersionKind{Group: group, Version: "v1", Kind: "HTTPRoute"}
	tlsRoute  = schema.GroupVersionKind{Group: group, Version: "v1", Kind: "TLSRoute"}
)

// Kinds returns the kinds of routes in the version that the chart renders.
func Kinds() []schema.GroupVersionKind { return []schema.GroupVersionKind{httpRoute, tlsRoute} }

// IsKind reports whether a kind is one of [Kinds], in any version.
func IsKind(kind schema.GroupVersionKind) bool {
	return kind.GroupKind() == httpRoute.GroupKind() || kind.GroupKind() == tlsRoute.GroupKind()
}

// Names returns the names of the routes of one kind that the spec of a service asks for.
func Names(service *v1beta3.DataPowerService, kind schema.GroupVersionKind) (names []string) {
	if service.Spec.Expose == nil {
		return nil
	}
	for _, port := range service.Spec.Expose.Ports {
		if port.Route != nil && port.Route.Passthrough == (kind == tlsRoute) {
			names = append(names, service.Name+"-"+port.Name)
		}
	}
	return names
}

// RequiredKinds returns the kinds that the routes of a service need.
func RequiredKinds(service *v1beta3.DataPowerService) (required []kind.RequiredKind) {
	isUnused := func(kind schema.GroupVersionKind) bool { return len(Names(service, kind)) == 0 }
	for _, gvk := range slices.DeleteFunc(Kinds(), isUnused) {
		required = append(required, kind.RequiredKind{
			GroupKind: gvk.GroupKind(), Versions: []string{gvk.Version},
			CRD: strings.ToLower(gvk.Kind) + "s." + gvk.Group,
		})
	}
	return required
}
