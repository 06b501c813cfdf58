package status

import (
	"cmp"
	"slices"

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
	port, customary := publicPort(in, host), customaryOrigin(in, host)
	guess := way{origin: publicOrigin(in, origin{tls: customary.tls, port: cmp.Or(port, customary.port)})}
	if in.Entrypoint.Gateway == nil {
		guess.servers = []Server{{Hosts: []string{oda.AnyHost}, gateway: route.Gateway}}
		return guess
	}
	ways := slices.DeleteFunc(waysOf(in, host), func(w way) bool { return !w.serves(in, port) })
	if len(ways) == 0 || (port == 0 && in.Entrypoint.isUnresolved(customary.port)) {
		return guess
	}
	best := slices.MinFunc(ways, func(a, b way) int {
		return cmp.Or(trueFirst(!a.redirects, !b.redirects), trueFirst(a.origin == customary, b.origin == customary),
			trueFirst(a.before(b.origin), b.before(a.origin)))
	})
	best.origin = best.public(in, port)
	return best
}

// public returns the origin that clients use for a way of waysOf. The public port is 0 if nothing demands one.
func (w way) public(in Input, port int32) origin {
	return publicOrigin(in, origin{tls: w.tls, port: cmp.Or(port, w.port)})
}

// serves reports whether the requests for the public port can take a way of waysOf.
func (w way) serves(in Input, port int32) bool {
	isTLS := w.public(in, port).tls
	switch {
	case w.redirects && !isTLS:
		return false
	case port == 0 || port == w.port:
		return isTLS || !w.tls
	case in.Entrypoint.hasPort(port):
		// Istio's Service has port 443 even if no server uses that port.
		return w.isBehindTerminator(in, port) && !in.Entrypoint.isUsed(port)
	}
	// A name can belong to a load balancer that forwards the public port to any port of the Service.
	return hasName(in)
}

// isBehindTerminator reports whether the settings say that an outer load balancer terminates TLS for a plain way.
func (w way) isBehindTerminator(in Input, port int32) bool {
	return hasName(in) && port == portOfSettings(in.Settings) && !w.tls && w.public(in, port).tls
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
	return cmp.Or(port, portOfSettings(in.Settings))
}

// portOfSettings returns the port that the settings demand, or 0.
func portOfSettings(s oda.Settings) int32 {
	return cmp.Or(s.PublicPort, map[string]int32{schemeHTTP: portHTTP, schemeHTTPS: portHTTPS}[s.PublicScheme])
}

// publicOrigin applies the public scheme. Without that setting, plain HTTP behind port 443 means that the load balancer
// terminates TLS.
func publicOrigin(in Input, o origin) origin {
	if in.Settings.PublicScheme != "" {
		return origin{tls: in.Settings.PublicScheme == schemeHTTPS, port: o.port}
	}
	return origin{tls: o.tls || o.port == portHTTPS, port: o.port}
}
