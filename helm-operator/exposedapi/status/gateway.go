package status

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
)

// ingressLabel is the label by which upstream finds the Services in front of Istio's gateways.
const ingressLabel = "istio"

// ingressValue is the value of ingressLabel.
const ingressValue = "ingressgateway"

// Gateway has the relevant fields of an Istio Gateway.
type Gateway struct {
	// Selector selects the pods of the proxies.
	Selector map[string]string
	// Servers that HTTP routes can be bound to, in the order of the spec.
	Servers []Server
	// Neighbours are the other Gateways that select the same pods. [ReadGateway] does not set them.
	Neighbours []*Gateway
	// opaque are the other servers. They can take a port or a TLS server name.
	opaque []Server
	// name is "namespace/name".
	name string
	// order has the keys by which Istio sorts Gateways: the creation time, the name and the namespace.
	order []string
}

// Server is a server of a Gateway that accepts HTTP or terminates HTTPS.
type Server struct {
	// Port is the number in the Gateway.
	Port int32
	// Name of the port in the Gateway.
	Name string
	// TLS is true when the server terminates HTTPS.
	TLS bool
	// Redirect is true when the server redirects all requests to HTTPS.
	Redirect bool
	// Hosts without their namespaces; "*" is every host.
	Hosts []string
	// namespaces has, for each host, the namespace whose routes may use it; "*" is every one.
	namespaces []string
	// gateway is the "namespace/name" of the server's Gateway, and position is the server's index in that Gateway.
	gateway  string
	position int
	// isOpaque is true if the server handles no HTTP: it forwards TCP, or passes TLS through.
	isOpaque bool
}

// ReadGateway reads a Gateway. Servers of other protocols, and those that pass TLS through, are not among its Servers,
// because Istio binds no HTTP routes to them.
func ReadGateway(u *unstructured.Unstructured) *Gateway {
	selector, _, _ := unstructured.NestedStringMap(u.Object, "spec", "selector")
	list, _, _ := unstructured.NestedSlice(u.Object, "spec", "servers")
	g := &Gateway{
		Selector: selector, name: u.GetNamespace() + "/" + u.GetName(),
		order: []string{u.GetCreationTimestamp().UTC().Format(time.RFC3339), u.GetName(), u.GetNamespace()},
	}
	for i, item := range list {
		fields, _ := item.(map[string]any)
		s := readServer(fields, u.GetNamespace())
		if s.gateway, s.position = g.name, i; s.isOpaque {
			g.opaque = append(g.opaque, s)
		} else {
			g.Servers = append(g.Servers, s)
		}
	}
	return g
}

func readServer(fields map[string]any, own string) Server {
	number, _, _ := unstructured.NestedInt64(fields, "port", "number")
	s := Server{Port: int32(number)}
	s.Name, _, _ = unstructured.NestedString(fields, "port", "name")
	protocol, _, _ := unstructured.NestedString(fields, "port", "protocol")
	switch strings.ToUpper(protocol) {
	case "HTTP", "HTTP2", "GRPC", "GRPC-WEB":
		s.Redirect, _, _ = unstructured.NestedBool(fields, "tls", "httpsRedirect")
	case "HTTPS":
		// Istio's default mode is PASSTHROUGH.
		mode, _, _ := unstructured.NestedString(fields, "tls", "mode")
		s.TLS, s.isOpaque = true, mode == "" || strings.HasSuffix(strings.ToUpper(mode), "PASSTHROUGH")
	default:
		s.TLS, s.isOpaque = strings.EqualFold(protocol, "TLS"), true
	}
	hosts, _, _ := unstructured.NestedStringSlice(fields, "hosts")
	for _, host := range hosts {
		namespace, bare, found := strings.Cut(host, "/")
		if !found {
			namespace, bare = "*", host
		} else if namespace == "." {
			namespace = own
		}
		s.Hosts, s.namespaces = append(s.Hosts, bare), append(s.namespaces, namespace)
	}
	return s
}

// accepts reports whether requests for the host reach the server.
func (s Server) accepts(host string) bool { return specificity(s.Hosts, host) > 0 }

// Ratings of a Service as the way to a Gateway, from worst to best.
const (
	unrelated = iota
	// selectsOtherPods has suitable labels, but its selector contradicts the Gateway's selector.
	selectsOtherPods
	// hasUpstreamLabel is a Service that upstream would choose.
	hasUpstreamLabel
	// hasGatewayLabels has the Gateway's selector as labels.
	hasGatewayLabels
	// selectsPods selects only pods that the Gateway selects too.
	selectsPods
)

// inFront rates whether a Service leads to a Gateway, which may be nil.
func inFront(g *Gateway, service *corev1.Service) int {
	var selector labels.Set
	if g != nil {
		selector = g.Selector
	}
	has := func(set labels.Set) bool { return len(selector) > 0 && labels.SelectorFromSet(selector).Matches(set) }
	switch {
	case has(service.Spec.Selector):
		return selectsPods
	case !has(service.Labels) && service.Labels[ingressLabel] != ingressValue:
		return unrelated
	case labels.Conflicts(selector, service.Spec.Selector):
		return selectsOtherPods
	case has(service.Labels):
		return hasGatewayLabels
	}
	return hasUpstreamLabel
}

// exposes reports whether one of a Service's ports leads to a server.
func exposes(ports []corev1.ServicePort, s Server) bool {
	return slices.ContainsFunc(ports, func(p corev1.ServicePort) bool { return leads(ports, p, s) })
}

// FrontService returns the Service that leads to a Gateway, or nil if there is none. It prefers a port for the Gateway,
// then a high rating of inFront, then an address, then age, so that a new Service cannot take over all requests.
func FrontService(g *Gateway, services []corev1.Service) *corev1.Service {
	return bestService(g, services, func(s *corev1.Service) bool { return addressOfService(s) != entry{} })
}

// FrontServiceBehindName is [FrontService] for a gateway with a public host name, whose Service needs no address.
func FrontServiceBehindName(g *Gateway, services []corev1.Service) *corev1.Service {
	return bestService(g, services, func(*corev1.Service) bool { return true })
}

func bestService(g *Gateway, services []corev1.Service, isReachable func(*corev1.Service) bool) *corev1.Service {
	compare := func(a, b *corev1.Service) int {
		return cmp.Or(
			trueFirst(inFront(g, a) != selectsOtherPods, inFront(g, b) != selectsOtherPods),
			trueFirst(hasFittingPort(g, a), hasFittingPort(g, b)),
			inFront(g, b)-inFront(g, a),
			trueFirst(isReachable(a), isReachable(b)),
			a.CreationTimestamp.Compare(b.CreationTimestamp.Time),
			cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	}
	var best *corev1.Service
	for i := range services {
		if s := &services[i]; inFront(g, s) > 0 && (best == nil || compare(s, best) < 0) {
			best = s
		}
	}
	return best.DeepCopy()
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// hasFittingPort reports whether a port of a Service leads, or may lead, to a server of a Gateway, which may be nil.
func hasFittingPort(g *Gateway, service *corev1.Service) bool {
	ports := tcpPorts(service)
	return g != nil && slices.ContainsFunc(g.Servers, func(s Server) bool {
		return exposes(ports, s) || hasNamedTarget(ports, customaryPort(service, s))
	})
}

// hasNamedTarget reports whether the port with a number has a target that only the pods can resolve.
func hasNamedTarget(ports []corev1.ServicePort, number int32) bool {
	return slices.ContainsFunc(ports, func(p corev1.ServicePort) bool {
		return p.Port == number && p.TargetPort.StrVal != ""
	})
}

// Concerns reports whether a Service may lead to the gateway. It returns false for nil.
func (d Entrypoint) Concerns(s *corev1.Service) bool { return s != nil && inFront(d.Gateway, s) > 0 }

// entry is the address of a load balancer.
type entry struct{ ip, hostname string }

// addressOfService returns the address of a Service's load balancer for URLs: the numerically first IP (IPv4 first),
// else the first host name. The Service may be nil.
func addressOfService(s *corev1.Service) entry {
	if s == nil {
		return entry{}
	}
	return firstEntry(s.Status.LoadBalancer.Ingress)
}

func firstEntry(ingress []corev1.LoadBalancerIngress) entry {
	var ips []netip.Addr
	var hostnames []string
	for _, i := range ingress {
		if address, err := netip.ParseAddr(i.IP); err == nil {
			ips = append(ips, address)
		} else if i.Hostname != "" {
			hostnames = append(hostnames, i.Hostname)
		}
	}
	switch {
	case len(ips) > 0:
		return entry{ip: slices.MinFunc(ips, netip.Addr.Compare).String()}
	case len(hostnames) > 0:
		return entry{hostname: slices.Min(hostnames)}
	}
	return entry{}
}

// Standard ports, which URLs leave out.
const (
	portHTTP  int32 = 80
	portHTTPS int32 = 443
)

// origin is the scheme and port of a URL.
type origin struct {
	tls  bool
	port int32
}

var standardOrigin = origin{tls: true, port: portHTTPS}

// Schemes of URLs.
const (
	schemeHTTP  = "http"
	schemeHTTPS = "https"
)

// base returns the URL of a host with this scheme and port.
func (o origin) base(host string) string {
	if o.tls {
		return schemeHTTPS + "://" + o.authority(host)
	}
	return schemeHTTP + "://" + o.authority(host)
}

// authority returns the host and port of a URL. A host that has its own port stays as it is.
func (o origin) authority(host string) string {
	if address, err := netip.ParseAddr(host); err == nil && address.Is6() {
		host = "[" + host + "]"
	}
	if _, port := splitHost(host); port != 0 || o.isStandard() {
		return host
	}
	return host + ":" + strconv.Itoa(int(o.port))
}

func (o origin) isStandard() bool { return o == standardOrigin || o == origin{port: portHTTP} }

// before sorts by preference: HTTPS first, then the standard port, then the lowest port.
func (o origin) before(p origin) bool {
	if o.tls != p.tls {
		return o.tls
	}
	if o.isStandard() != p.isStandard() {
		return o.isStandard()
	}
	return o.port < p.port
}
