package status

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// way leads the requests for an API's URL through a port of the Gateway's Service to the servers that handle them.
type way struct {
	// origin is the scheme and port of the URL.
	origin
	// servers is empty if no request for the URL arrives.
	servers []Server
	// redirects is true if the servers respond to plain HTTP with a redirect to HTTPS.
	redirects bool
}

// wayOf returns the preferred way for an API's URL with a host.
func wayOf(in Input, host string) way {
	route, _ := in.Settings.Route(in.API)
	port := publicPort(in, host)
	if in.Entrypoint.Gateway == nil {
		unknown := Server{Hosts: []string{oda.AnyHost}, gateway: route.Gateway}
		return way{origin: guessOrigin(in, port), servers: []Server{unknown}}
	}
	// A name can belong to a load balancer that forwards the public port to any port of the Service.
	isForwarded := hasName(in) && !slices.ContainsFunc(in.Entrypoint.ports(), func(p corev1.ServicePort) bool {
		return p.Port == port
	})
	var best way
	for _, w := range waysOf(in, host) {
		isPublicPort := port == 0 || port == w.port
		if !isPublicPort && !isForwarded {
			continue
		}
		public := publicOrigin(in, origin{tls: w.tls, port: cmp.Or(port, w.port)})
		needsTLS := w.redirects || (w.tls && isPublicPort)
		if needsTLS && !public.tls {
			continue
		}
		if w.origin = public; best.servers == nil || w.before(best.origin) {
			best = w
		}
	}
	if best.servers == nil {
		best.origin = guessOrigin(in, port)
	}
	return best
}

// waysOf returns a way for each port on which a server of the API's Gateway accepts the host and the API's namespace.
// The origins are those of the Service's ports.
func waysOf(in Input, host string) []way {
	var ways []way
	for _, p := range in.Entrypoint.ports() {
		servers := in.Entrypoint.receivers(p, host)
		if !slices.ContainsFunc(servers, func(s Server) bool { return specificity(s.hostsFor(in), host) > 0 }) {
			continue
		}
		w := way{origin: origin{tls: servers[0].TLS, port: p.Port}, servers: servers}
		own := w.ownPlace(in, host)
		w.redirects = slices.ContainsFunc(servers, func(s Server) bool {
			closeness := max(specificity(s.Hosts, host), virtualHost(s.hostsFor(in), in.Settings.Hosts(in.API), host))
			return s.Redirect && s.accepts(host) && closeness >= own.closeness
		})
		ways = append(ways, w)
	}
	return ways
}

// hostsFor returns the hosts that the API's route may use on a server.
func (s Server) hostsFor(in Input) []string {
	if g := in.Entrypoint.Gateway; s.isOpaque || (g != nil && s.gateway != g.name) {
		return nil
	}
	return s.admitted(in.API.Namespace)
}

// hasName reports whether the user or the administrator has chosen the host of the URL.
func hasName(in Input) bool { return in.API.Hostname != "" || in.Settings.PublicHostname != "" }

// publicPort returns the port that spec.hostname or the settings demand, or 0.
func publicPort(in Input, host string) int32 {
	_, port := splitHost(host)
	ofScheme := map[string]int32{schemeHTTP: portHTTP, schemeHTTPS: portHTTPS}[in.Settings.PublicScheme]
	return cmp.Or(port, in.Settings.PublicPort, ofScheme)
}

// publicOrigin applies the public scheme. Without that setting, plain HTTP behind port 443 means that the load balancer
// terminates TLS.
func publicOrigin(in Input, o origin) origin {
	if in.Settings.PublicScheme != "" {
		return origin{tls: in.Settings.PublicScheme == schemeHTTPS, port: o.port}
	}
	return origin{tls: o.tls || o.port == portHTTPS, port: o.port}
}

// guessOrigin returns the scheme and port for a URL that leads to no known server. A Component still needs the URL.
func guessOrigin(in Input, publicPort int32) origin {
	o, g := originOfPorts(in.Entrypoint.Front), in.Entrypoint.Gateway
	if !o.tls && g != nil && slices.ContainsFunc(g.Servers, func(s Server) bool { return s.Redirect }) {
		o = standardOrigin
	}
	return publicOrigin(in, origin{tls: o.tls, port: cmp.Or(publicPort, o.port)})
}
