// Package routing checks the condition Routed of ExposedAPIs against a real istiod. The property is:
//
//	Routed is True exactly if a request for the status' URL reaches the API's own Service and port,
//	with the API's own CORS policy.
//
// A [World] is a Gateway, two tenant namespaces and an operator. [Table] has hand-written worlds with their expected
// conditions, which are also checked without istiod. [Random] and [RandomRoot] draw worlds from a seed.
//
// No Envoy runs. The program in tools/istio/follow connects to istiod as the gateway's pod, and follows each URL
// through the listeners, routes and clusters that istiod sends.
package routing
