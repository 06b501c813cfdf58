// SPDX-License-Identifier: Apache-2.0

package v1beta3

// ExposedRoute describes the HTTPRoute or TLSRoute of a port.
// The route has the names of the DataPowerService and of the port, joined by a dash.
//
// +kubebuilder:validation:XValidation:rule="!(has(self.passthrough) && self.passthrough) || (has(self.hostnames) && size(self.hostnames) > 0)",fieldPath=".hostnames",message="hostnames must be set for passthrough, because a TLSRoute selects connections by their server name: add a host name",reason=FieldValueRequired
type ExposedRoute struct {
	// ParentRefs names the Gateways to which the route attaches.
	// The operator does not create a Gateway.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	ParentRefs []RouteParent `json:"parentRefs"`

	// Hostnames are the names that clients use, for example api.example.com or *.example.com.
	// Default: all host names of the Gateway's listener.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	Hostnames []string `json:"hostnames,omitempty"`

	// Passthrough creates a TLSRoute instead of an HTTPRoute, so that the DataPower gateways terminate TLS themselves.
	// Default: false.
	// +optional
	Passthrough bool `json:"passthrough,omitempty"`

	// Annotations of the route.
	// +optional
	Annotations map[string]string `json:"annotations,omitempty"`
}

// RouteParent is a ParentReference of Gateway API.
type RouteParent struct {
	// Name of the parent.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`

	// Namespace of the parent.
	// The parent must allow routes from the namespace of the DataPowerService.
	// Default: the namespace of the DataPowerService.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`

	// SectionName selects a listener of the parent by its name.
	// Default: all listeners.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	SectionName string `json:"sectionName,omitempty"`

	// Port selects the listeners of the parent by their port.
	// Default: all listeners.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port *int32 `json:"port,omitempty"`

	// Group is the API group of the parent.
	// Default: gateway.networking.k8s.io.
	// +optional
	// +kubebuilder:validation:Enum=gateway.networking.k8s.io
	Group string `json:"group,omitempty"`

	// Kind of the parent.
	// Default: Gateway.
	// +optional
	// +kubebuilder:validation:Enum=Gateway;ListenerSet
	Kind string `json:"kind,omitempty"`
}
