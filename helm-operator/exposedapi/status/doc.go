// Package status computes the status of an ExposedAPI, and of its predecessors: apiStatus and implementation, which are
// compatible with TM Forum's own operator for Istio, and the conditions Routed, Monitored, Ready and PoliciesEnforced.
//
// # URL
//
// The host is spec.hostname, else the public host name of the settings, else the address of the load balancer of the
// Service in front of the Istio Gateway. That Service is one whose pods the Gateway selects, which is known from the
// Service's own selector, else one that carries the Gateway's selector as labels, else one labelled
// istio=ingressgateway, as upstream has it. Scheme and port belong together: they are those of a server of the Gateway
// and of the Service's port that leads to it; HTTPS is preferred. The public scheme and port of the settings override
// both.
//
// The status has a URL exactly while there is a VirtualService of the API, and an address.
package status
