// SPDX-License-Identifier: Apache-2.0

package oda

// Reasons of the conditions of an ExposedAPI, and of the events that report a change.
const (
	// ReasonRouted says that the gateway sends the API's requests to its implementation.
	ReasonRouted = "Routed"
	// ReasonExternal says that the API is not served in this cluster.
	ReasonExternal = "External"
	// ReasonInternal says that the operator's settings keep the API inside the cluster.
	ReasonInternal = "Internal"
	// ReasonIstioMissing says that the cluster has no CRD for VirtualService.
	ReasonIstioMissing = "IstioNotInstalled"
	// ReasonPathConflict says that another API has the path, or that a route cannot hold one more API below its path.
	ReasonPathConflict = "PathConflict"
	// ReasonNotDeployed says that the objects of the API cannot be created or changed.
	ReasonNotDeployed = "NotDeployed"
	// ReasonRouteMissing says that there is no VirtualService, and the operator creates none.
	ReasonRouteMissing = "VirtualServiceNotFound"
	// ReasonGatewayMissing says that the Istio Gateway does not exist.
	ReasonGatewayMissing = "GatewayNotFound"
	// ReasonFrontMissing says that no Service leads to the Gateway.
	ReasonFrontMissing = "GatewayServiceNotFound"
	// ReasonPortMissing says that the implementation does not have the API's port.
	ReasonPortMissing = "ServicePortNotFound"
	// ReasonAddressPending says that the Service in front of the Gateway has no load balancer address.
	ReasonAddressPending = "AddressPending"
	// ReasonGatewayPortMissing says that the Gateway's Service has no port for the Gateway's servers.
	ReasonGatewayPortMissing = "GatewayPortNotExposed"
	// ReasonNamespaceNotAdmitted says that the Gateway's hosts are all for routes of other namespaces.
	ReasonNamespaceNotAdmitted = "NamespaceNotAdmitted"
	// ReasonHostNotServed says that the Gateway or the route is not for the host of the URL.
	ReasonHostNotServed = "HostNotServed"
	// ReasonHostTaken says that another VirtualService gets all requests for the host of the URL.
	ReasonHostTaken = "HostTaken"
	// ReasonExternalName says that the implementation has the type ExternalName, and therefore gets no route.
	ReasonExternalName = "ExternalNameNotAllowed"
	// ReasonServiceNotExported says that Istio hides the implementation from the gateway.
	ReasonServiceNotExported = "ServiceNotExported"
	// ReasonRouteShadowed says that another API of the namespace gets the requests until its route is updated.
	ReasonRouteShadowed = "RouteShadowed"
	// ReasonRouteNotVerified says that the operator cannot determine where the API's requests go.
	ReasonRouteNotVerified = "RouteNotVerified"

	// ReasonMonitored says that the ServiceMonitor is in place.
	ReasonMonitored = "ServiceMonitorInPlace"
	// ReasonPodsAnnotated says that the implementation's pods are annotated.
	ReasonPodsAnnotated = "PodsAnnotated"
	// ReasonPrometheusMissing says that the cluster has no CRD for ServiceMonitor.
	ReasonPrometheusMissing = "PrometheusOperatorNotInstalled"
	// ReasonMonitorMissing says that there is no ServiceMonitor, and the operator creates none.
	ReasonMonitorMissing = "ServiceMonitorNotFound"
	// ReasonLabelMissing says that the ServiceMonitor does not select the implementation.
	ReasonLabelMissing = "ServiceLabelMissing"
	// ReasonNoSelector says that the implementation has no selector, so its pods are unknown.
	ReasonNoSelector = "ServiceWithoutSelector"
	// ReasonAnnotationsTaken says that the annotations of the pods belong to another metrics API.
	ReasonAnnotationsTaken = "AnnotationsTaken"
	// ReasonBasicAuthIncomplete says that spec.basicAuth lacks the user name or the password.
	ReasonBasicAuthIncomplete = "BasicAuthIncomplete"

	// ReasonReady says that the implementation has a ready endpoint.
	ReasonReady = "EndpointReady"
	// ReasonNotReady says that the implementation has no ready endpoint.
	ReasonNotReady = "NoReadyEndpoint"
	// ReasonServiceMissing says that the implementation does not exist.
	ReasonServiceMissing = "ServiceNotFound"

	// ReasonNotEnforced says that the gateway does not enforce a policy that the API asks for. As the reason of
	// Routed, it says that the API is closed.
	ReasonNotEnforced = "PolicyNotEnforced"
)
