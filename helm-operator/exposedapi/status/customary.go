package status

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// This file guesses the scheme and port of a URL from the customary numbers and names of ports. Clients have stored the
// URLs that these rules give, so the rules must not change. wayOf checks the guess against Istio's listeners.

// customaryOrigin returns HTTPS if a port of the Service seems to lead to such a server for the host, else HTTP. A
// server that redirects means HTTPS on its standard port, with TLS terminated before the Service.
func customaryOrigin(in Input, host string) origin {
	g, service := in.Entrypoint.Gateway.admitting(in.API.Namespace), in.Entrypoint.Front
	if g == nil || len(g.Servers) == 0 {
		return originOfPorts(service)
	}
	servers := slices.DeleteFunc(slices.Clone(g.Servers), func(s Server) bool { return !s.accepts(host) })
	if len(servers) == 0 {
		servers = g.Servers
	}
	var best origin
	for _, s := range servers {
		o := origin{tls: s.TLS, port: customaryPort(service, s)}
		if o.port == 0 || s.Redirect {
			continue
		}
		if best.port == 0 || o.before(best) {
			best = o
		}
	}
	switch {
	case best.port != 0:
		return best
	case slices.ContainsFunc(servers, func(s Server) bool { return s.TLS || s.Redirect }):
		return standardOrigin
	}
	return origin{port: servers[0].Port}
}

// customaryPort returns the Service's port with a server's number, else the port with that target, else the port with
// a fitting name, else 0. Without a Service, it returns the server's own port.
func customaryPort(service *corev1.Service, s Server) int32 {
	if service == nil {
		return s.Port
	}
	for _, fits := range []func(corev1.ServicePort) bool{
		func(p corev1.ServicePort) bool { return p.Port == s.Port },
		func(p corev1.ServicePort) bool { return p.TargetPort == intstr.FromInt32(s.Port) },
		func(p corev1.ServicePort) bool {
			namesProtocol := (s.TLS && p.Name == schemeHTTPS) || (!s.TLS && plainHTTP(p.Name))
			return p.Name != "" && (p.Name == s.Name || namesProtocol)
		},
	} {
		if i := slices.IndexFunc(service.Spec.Ports, fits); i >= 0 {
			return service.Spec.Ports[i].Port
		}
	}
	return 0
}

func plainHTTP(name string) bool { return name == "http" || name == "http2" }

// originOfPorts returns the scheme and port by the names of the ports: HTTPS on the port named https, else HTTP on a
// non-standard port named http or http2, else HTTPS on its standard port, as upstream does.
func originOfPorts(service *corev1.Service) origin {
	if service == nil {
		return standardOrigin
	}
	for _, p := range service.Spec.Ports {
		if p.Name == "https" {
			return origin{tls: true, port: p.Port}
		}
	}
	for _, p := range service.Spec.Ports {
		if plainHTTP(p.Name) && p.Port != portHTTP && p.Port != portHTTPS {
			return origin{port: p.Port}
		}
	}
	return standardOrigin
}
