package routing

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// The cases of this file vary the way from a client to the Gateway's servers.

func namedTarget(name string, number int32) corev1.ServicePort {
	return corev1.ServicePort{Name: name, Port: number, TargetPort: intstr.FromString(name)}
}

// namedTargets has Services whose target ports only the pod can resolve. Istio resolves a name if the server has the
// number of the Service's port.
func namedTargets() []Case {
	ports := []corev1.ServicePort{namedTarget("http", 80), namedTarget("https", 443)}
	const overHTTP, overHTTPS = "http://" + balancerIP + "/shop", "https://" + balancerIP + "/shop"
	return []Case{
		oneAPI(World{Name: "named", ports: ports}, canvasGateway, status{routed: "True", url: overHTTPS}),
		oneAPI(World{Name: "named-http", ports: ports[:1]},
			gateway(plain(8080, "*")), status{routed: "Unknown", url: overHTTP, works: true}),
		oneAPI(World{Name: "named-https", ports: ports},
			gateway(plain(80, "*"), secure(8443, "*")), status{routed: "Unknown", url: overHTTPS, works: true}),
	}
}

// passthroughServers has a server that passes TLS through for one host, beside a server for all other hosts.
func passthroughServers() []Case {
	through := server("TLS", 443, "a.example.com", "{mode: PASSTHROUGH}")
	backend := manifest(istioV1, "VirtualService", "b/through", "gateways: [$gateway], hosts: [a.example.com]",
		"tls: [{match: [{sniHosts: [a.example.com]}], route: [{destination: {host: other, port: {number: 8080}}}]}]")
	step := func(servers ...string) [][]string {
		return [][]string{{
			gateway(servers...), service("a/one"), service("b/other"), backend,
			api("a/passed", "/passed", "one:8080", "hostname: a.example.com"),
			api("a/served", "/served", "one:8080", "hostname: b.example.com"),
		}}
	}
	served := status{routed: "True", url: "https://b.example.com/served"}
	return []Case{
		{World{Name: "through", Steps: step(secure(443, "*"), through)},
			map[string]status{"a/passed": {routed: "False HostTaken"}, "a/served": served}},
		{World{Name: "through-http", Steps: step(secure(443, "b.example.com"), through, plain(80, "*"))},
			map[string]status{"a/passed": {routed: "True", url: "http://a.example.com/passed"}, "a/served": served}},
	}
}

// portsInHostnames has APIs with a port in spec.hostname.
func portsInHostnames() Case {
	return Case{World{Name: "host-port", Steps: [][]string{{
		gateway(plain(80, "*"), secure(443, "*")), service("a/one"),
		api("a/http", "/80", "one:8080", "hostname: 'a.example.com:80'"),
		api("a/https", "/443", "one:8080", "hostname: 'a.example.com:443'"),
		api("a/closed", "/closed", "one:8080", "hostname: 'a.example.com:8080'"),
	}}}, map[string]status{
		"a/http":   {routed: "True", url: "http://a.example.com:80/80"},
		"a/https":  {routed: "True", url: "https://a.example.com:443/443"},
		"a/closed": {routed: "Unknown"},
	}}
}

// outerLoadBalancers has a public host name that belongs to a load balancer in front of the Gateway's Service.
func outerLoadBalancers() []Case {
	const name = "PUBLICHOSTNAME=a.example.com"
	want := status{routed: "True", url: "https://a.example.com/shop"}
	return []Case{
		oneAPI(World{
			Name: "outer-tls", settings: []string{name, "PUBLICSCHEME=https"}, endsTLS: map[int32]int32{443: 80},
		}, gateway(plain(80, "*")), want),
		// By default, Istio does not trust the forwarded scheme, and redirects every request again.
		oneAPI(World{
			Name: "outer-loop", settings: []string{name, "PUBLICSCHEME=https"}, endsTLS: map[int32]int32{443: 80},
		}, gateway(redirect(80, "*")), status{routed: "Unknown", url: want.url}),
		oneAPI(World{Name: "tenant-9999", settings: []string{name}, tenantPort: 9999}, canvasGateway, want),
		oneAPI(World{Name: "tenant-80", settings: []string{name}, tenantPort: 80}, canvasGateway, want),
	}
}
