package status

import (
	"cmp"
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// Istio merges the servers of all Gateways that select a pod into one listener for each port of the pod. This file
// finds the servers behind a port of the Gateway's Service (mergeGateways and resolvePorts in istio.io/istio).

// Shares reports whether another Gateway, which may be nil, selects the pods of the entrypoint's Gateway.
func (d Entrypoint) Shares(other *Gateway) bool {
	if d.Gateway == nil || other == nil || other.name == d.Gateway.name {
		return false
	}
	known := labels.Set(d.Gateway.Selector)
	if front := d.service(); front != nil {
		known = labels.Merge(front.Spec.Selector, known)
	}
	return labels.SelectorFromSet(other.Selector).Matches(known)
}

// Competitors returns the gateways on which any VirtualService can take a host of the entrypoint, whatever the paths
// and hosts of the VirtualService are.
func (d Entrypoint) Competitors() []string {
	if d.Gateway == nil {
		return nil
	}
	var names []string
	for _, g := range d.Gateway.Neighbours {
		names = append(names, g.name)
	}
	if slices.ContainsFunc(d.Gateway.Servers, Server.isScoped) {
		names = append(names, d.Gateway.name)
	}
	return names
}

// service returns the Service in front of the Gateway, or nil if there is none or the Service selects other pods.
func (d Entrypoint) service() *corev1.Service {
	if d.Front == nil || inFront(d.Gateway, d.Front) == selectsOtherPods {
		return nil
	}
	return d.Front
}

// servers returns the servers of all Gateways on the pods, in Istio's order.
func (d Entrypoint) servers() []Server {
	gateways := append(slices.Clone(d.Gateway.Neighbours), d.Gateway)
	slices.SortFunc(gateways, func(a, b *Gateway) int { return slices.Compare(a.order, b.order) })
	var out []Server
	for _, g := range gateways {
		all := slices.Concat(g.Servers, g.opaque)
		slices.SortStableFunc(all, func(a, b Server) int { return cmp.Compare(a.position, b.position) })
		out = append(out, all...)
	}
	return out
}

// ports returns the TCP ports that clients connect to. Without a Service, they are the ports of the Gateway's servers.
func (d Entrypoint) ports() []corev1.ServicePort {
	if front := d.service(); front != nil {
		return tcpPorts(front)
	}
	if d.Gateway == nil {
		return nil
	}
	var out []corev1.ServicePort
	for _, s := range d.Gateway.Servers {
		out = append(out, corev1.ServicePort{Port: s.Port})
	}
	return out
}

func (d Entrypoint) hasPort(number int32) bool {
	return slices.ContainsFunc(d.ports(), func(p corev1.ServicePort) bool { return p.Port == number })
}

// isUsed reports whether the port with a number is known to lead to a server of any Gateway.
func (d Entrypoint) isUsed(number int32) bool {
	ports := d.ports()
	i := slices.IndexFunc(ports, func(p corev1.ServicePort) bool { return p.Port == number })
	return i >= 0 && slices.ContainsFunc(d.servers(), func(s Server) bool { return leads(ports, ports[i], s) })
}

// isUnresolved reports whether only the pods know to which server the port with a number leads.
func (d Entrypoint) isUnresolved(number int32) bool {
	return hasNamedTarget(d.ports(), number) && !d.isUsed(number)
}

func tcpPorts(service *corev1.Service) []corev1.ServicePort {
	return slices.DeleteFunc(slices.Clone(service.Spec.Ports), func(p corev1.ServicePort) bool {
		return p.Protocol != "" && p.Protocol != corev1.ProtocolTCP
	})
}

// leads reports whether one of the ports leads to a server. A server listens on the target of the Service's port with
// the server's number, or else on that number. The names of the ports have no effect.
func leads(ports []corev1.ServicePort, p corev1.ServicePort, s Server) bool {
	listens := intstr.FromInt32(s.Port)
	if i := slices.IndexFunc(ports, func(q corev1.ServicePort) bool { return q.Port == s.Port }); i >= 0 {
		listens = targetOf(ports[i])
	}
	return targetOf(p) == listens
}

func targetOf(p corev1.ServicePort) intstr.IntOrString {
	if p.TargetPort == (intstr.IntOrString{}) {
		return intstr.FromInt32(p.Port)
	}
	return p.TargetPort
}

// receivers returns the servers that handle a request for a host on a port. Plain HTTP servers share their port. Of
// several TLS servers, the one whose hosts match the client's server name most closely gets the connection.
func (d Entrypoint) receivers(p corev1.ServicePort, host string) []Server {
	var listener []Server
	ports := d.ports()
	for _, s := range d.servers() {
		if leads(ports, p, s) && !slices.ContainsFunc(listener, s.conflictsWith) {
			listener = append(listener, s)
		}
	}
	if len(listener) == 0 || !listener[0].TLS {
		return listener
	}
	serverName, _ := splitHost(host)
	if _, err := netip.ParseAddr(serverName); err == nil {
		serverName = "" // Clients send no server name for an IP address.
	}
	closest := slices.MaxFunc(listener, func(a, b Server) int {
		return cmp.Compare(specificity(a.Hosts, serverName), specificity(b.Hosts, serverName))
	})
	if !closest.accepts(serverName) {
		return nil
	}
	return []Server{closest}
}

// conflictsWith reports whether Istio drops a server because of an earlier server on the same port.
func (s Server) conflictsWith(earlier Server) bool {
	if s.TLS != earlier.TLS {
		return true
	}
	if !s.TLS {
		return s.isOpaque || earlier.isOpaque
	}
	for i, host := range s.Hosts {
		if j := slices.Index(earlier.Hosts, host); j >= 0 && earlier.namespaceOf(j) == s.namespaceOf(i) {
			return true
		}
	}
	return false
}
