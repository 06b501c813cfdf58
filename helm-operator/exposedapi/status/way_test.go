package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

type ports = []corev1.ServicePort

func portTo(name string, number int32, target string) corev1.ServicePort {
	return corev1.ServicePort{Name: name, Port: number, TargetPort: intstr.Parse(target)}
}

// stockPorts are the ports of the Service that Istio installs.
var stockPorts = ports{portTo("http2", 80, "8080"), portTo("https", 443, "8443")}

func behind(t *testing.T, servers string, ports ports) func(*Input) {
	return func(in *Input) {
		in.Entrypoint.Gateway = gatewayOf(t, "components/component-gateway", sameAge, servers)
		in.Entrypoint.Front.Spec.Ports = ports
	}
}

func TestAPublicPortNeedsASettingOrTheService(t *testing.T) {
	const name = "a.example.com"
	plain, secure := server(80, "HTTP", "*"), server(443, "HTTPS", "*")
	for title, c := range map[string]struct {
		servers, public, hostname, scheme string
		port                              int32
		want, base                        string
	}{
		"an outer load balancer terminates TLS": {
			servers: plain, public: name, scheme: "https", want: arrives, base: "https://" + name,
		},
		"the public port implies TLS": {
			servers: plain, public: name, port: 443, want: arrives, base: "https://" + name,
		},
		"the Service's port 443 serves another host": {
			servers: plain + server(443, "HTTPS", "b.example.com"), public: name, scheme: "https",
			want: unknown, base: "https://" + name,
		},
		"the Service's own address has no outer load balancer": {
			servers: plain, scheme: "https", want: notExposed, base: "https://203.0.113.10",
		},
		"nothing adds TLS to plain HTTP": {
			servers: secure, public: name, scheme: "http", want: notExposed, base: "http://" + name,
		},
		"only spec.hostname has the port": {
			servers: plain + secure, hostname: name + ":8080", want: unknown, base: "https://" + name + ":8080",
		},
		"a setting has another port": {
			servers: secure, hostname: name + ":8080", port: 9443, want: unknown, base: "https://" + name + ":8080",
		},
		"a setting has the port": {
			servers: secure, hostname: name + ":8080", port: 8080, want: arrives, base: "https://" + name + ":8080",
		},
		"the Service has the port": {
			servers: secure, hostname: name + ":443", want: arrives, base: "https://" + name + ":443",
		},
	} {
		got := Compute(in(t, shop(), behind(t, c.servers, stockPorts), func(in *Input) {
			in.API.Hostname, in.Settings.PublicHostname = c.hostname, c.public
			in.Settings.PublicScheme, in.Settings.PublicPort = c.scheme, c.port
		}))
		assert.Equal(t, c.want, says(got, oda.ConditionRouted), title)
		assert.Equal(t, c.base+shop().Path, got.APIStatus.URL, title)
	}
}

// Clients have stored the URLs that the released commit ef18fa1 reported for these Gateways.
func TestAWorkingURLOfAnEarlierVersionStays(t *testing.T) {
	const ip = "203.0.113.10"
	for title, c := range map[string]struct {
		servers    string
		ports      ports
		want, base string
	}{
		"a named target": {server(8080, "HTTP", "*"), ports{portTo("http", 80, "http")}, unknown, "http://" + ip},
		"a named target beside an unused HTTPS port": {
			server(8080, "HTTP", "*"), ports{portTo("http", 80, "http"), portTo("https", 443, "https")},
			unknown, "http://" + ip,
		},
		"a named target for HTTPS beside plain HTTP": {
			server(80, "HTTP", "*") + server(8443, "HTTPS", "*"),
			ports{portTo("http", 80, "http"), portTo("https", 443, "https")}, unknown, "https://" + ip,
		},
		"a named target of the server's port": {
			server(80, "HTTP", "*"), ports{portTo("http", 80, "http")}, arrives, "http://" + ip,
		},
		"plain HTTP behind 80 and 443": {
			server(80, "HTTP", "*"), ports{portTo("http", 80, "8080"), portTo("https", 443, "8080")},
			arrives, "http://" + ip,
		},
		"two ports for one server": {
			server(8443, "HTTPS", "*"), ports{portTo("a", 443, "8443"), portTo("b", 8443, "8443")},
			arrives, "https://" + ip + ":8443",
		},
	} {
		got := Compute(in(t, shop(), behind(t, c.servers, c.ports)))
		assert.Equal(t, c.want, says(got, oda.ConditionRouted), title)
		assert.Equal(t, c.base+shop().Path, got.APIStatus.URL, title)
	}
}

func TestATenantsLoadBalancerDoesNotReplaceTheGatewaysService(t *testing.T) {
	g := ReadGateway(object(t, chartGateway))
	services := func(own ports, tenantsPort int32) []corev1.Service {
		tenants := front("a-tenant", ports{port("https", tenantsPort)}, corev1.LoadBalancerIngress{IP: "203.0.113.9"})
		tenants.CreationTimestamp = metav1.Unix(younger, 0)
		return []corev1.Service{*tenants, *front("real", own)}
	}
	assert.Equal(t, "real", FrontService(g, services(stockPorts, 9999)).Name)
	assert.Equal(t, "real", FrontService(g, services(ports{portTo("https", 9443, "https")}, 9999)).Name)
	assert.Equal(t, "real", FrontServiceBehindName(g, services(stockPorts, 443)).Name)

	labelled := services(stockPorts, 9999)
	labelled[1].Spec.Selector = map[string]string{"app": "ingress"}
	assert.Equal(t, "real", FrontService(g, labelled).Name, "a fitting port counts more than the selector")
	labelled[1].Spec.Selector = map[string]string{"istio": "other"}
	assert.Equal(t, "a-tenant", FrontService(g, labelled).Name, "a Service of other pods never fits")
}

func TestARouteForAWildcardIsNotReportedAsBroken(t *testing.T) {
	got := Compute(in(t, shop(), func(in *Input) { in.API.Hostname, in.Settings.HostFromSpec = "*.example.com", true }))
	assert.Equal(t, unknown, says(got, oda.ConditionRouted))
}
