package status

import (
	"cmp"
	"math"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Istio makes a virtual host of each intersection of a server's hosts with those of a VirtualService, and a request gets
// the routes of the most specific virtual host only (buildGatewayHTTPRouteConfig in istio.io/istio).

// specificity rates how closely the best of some patterns matches a host. It is 0 if none matches.
func specificity(patterns []string, host string) int {
	host, _ = splitHost(host)
	best := 0
	for _, pattern := range patterns {
		if strings.EqualFold(pattern, host) {
			return math.MaxInt
		}
		if suffix, wild := strings.CutPrefix(strings.ToLower(pattern), "*"); wild && strings.HasSuffix(strings.ToLower(host), suffix) {
			best = max(best, len(pattern))
		}
	}
	return best
}

// splitHost separates the port from a host. The port is 0 if the host has none.
func splitHost(host string) (name string, port int32) {
	name, text, err := net.SplitHostPort(host)
	if err != nil {
		return host, 0
	}
	number, _ := strconv.ParseUint(text, 10, 16)
	return name, int32(number)
}

// namespaceOf returns the namespace whose routes may use the host with an index, or "*".
func (s Server) namespaceOf(host int) string {
	if host >= len(s.namespaces) {
		return "*"
	}
	return s.namespaces[host]
}

// isScoped reports whether a host of the server is reserved for one namespace.
func (s Server) isScoped() bool {
	return slices.ContainsFunc(s.namespaces, func(namespace string) bool { return namespace != "*" })
}

// admitted returns the hosts that VirtualServices of a namespace may use.
func (s Server) admitted(namespace string) []string {
	var hosts []string
	for i, host := range s.Hosts {
		if scope := s.namespaceOf(i); scope == "*" || scope == namespace {
			hosts = append(hosts, host)
		}
	}
	return hosts
}

// admitting returns the Gateway with only the hosts that VirtualServices of a namespace may use. It may be nil.
func (g *Gateway) admitting(namespace string) *Gateway {
	if g == nil {
		return nil
	}
	out := &Gateway{Selector: g.Selector}
	for _, s := range g.Servers {
		if s.Hosts, s.namespaces = s.admitted(namespace), nil; len(s.Hosts) > 0 {
			out.Servers = append(out.Servers, s)
		}
	}
	return out
}

// hosts returns the hosts that the Gateway serves. A redirect counts only if there is no other server, because TLS is then
// terminated in front of it. A Gateway that cannot be read serves all hosts.
func (g *Gateway) hosts() []string {
	if g == nil {
		return []string{oda.AnyHost}
	}
	serves := slices.ContainsFunc(g.Servers, func(s Server) bool { return !s.Redirect })
	var hosts []string
	for _, s := range g.Servers {
		for _, host := range s.Hosts {
			if (!s.Redirect || !serves) && !slices.Contains(hosts, host) {
				hosts = append(hosts, host)
			}
		}
	}
	return hosts
}

// hostOf returns the host of an API's URL. The address of the load balancer gives way to a name if the Gateway serves
// only names.
func hostOf(in Input, address string) string {
	if chosen := cmp.Or(in.API.Hostname, in.Settings.PublicHostname); chosen != "" {
		return chosen
	}
	served := in.Entrypoint.Gateway.admitting(in.API.Namespace).hosts()
	named := slices.IndexFunc(served, func(host string) bool { return !strings.HasPrefix(host, "*") })
	if named >= 0 && specificity(served, address) == 0 {
		return served[named]
	}
	return address
}

// unserved returns the reason why the Gateway or the route is not for the host of the API's URL, nil if both are.
func unserved(in Input, route oda.Route, host string) *finding {
	gateway := in.Entrypoint.Gateway
	served := gateway.admitting(in.API.Namespace).hosts()
	switch {
	case len(served) == 0 && len(gateway.hosts()) > 0:
		return refusal(oda.ReasonNamespaceNotAdmitted, "Gateway %s admits no routes of namespace %s. "+
			"Add a host such as %[2]s/* to one of its servers.", route.Gateway, in.API.Namespace)
	case strings.HasPrefix(host, "*") && strings.EqualFold(host, route.Hosts[0]):
		return uncertainty("The route is for all hosts that match %s, so the operator cannot follow one URL. Test "+
			"the API with one of these hosts.", host)
	case strings.HasPrefix(host, "*"):
		return refusal(oda.ReasonHostNotServed, "The host %s of the URL is a wildcard. Name a host in spec.hostname.",
			host)
	case specificity(served, host) == 0:
		return refusal(oda.ReasonHostNotServed, "Gateway %s does not serve the host %s of the URL. Its HTTP hosts for "+
			"this namespace: %s. Add the host to the Gateway, or name one of its hosts in spec.hostname or %s.",
			route.Gateway, host, cmp.Or(strings.Join(served[:min(len(served), 5)], ", "), "none"),
			oda.EnvPublicHostname)
	case !strings.ContainsAny(route.Hosts[0], ".:*"):
		return refusal(oda.ReasonHostNotServed, "Istio takes the host %s of the route for the name of a Service, "+
			"because it has no dot. Use a fully qualified name or an IP address.", route.Hosts[0])
	case specificity(route.Hosts, host) == 0:
		return refusal(oda.ReasonHostNotServed, "The URL has the host %s, but the route is for %s. "+
			"Remove spec.hostname, or set APIOPERATORISTIO_HOSTFROMSPEC=true.", host, route.Hosts[0])
	}
	return nil
}

// virtualHost returns the specificity of the virtual host in which a VirtualService gets requests for a host, 0 for none.
func virtualHost(served, routed []string, host string) int {
	ofGateway, ofRoute := specificity(served, host), specificity(routed, host)
	if ofGateway == 0 || ofRoute == 0 {
		return 0
	}
	return max(ofGateway, ofRoute)
}
