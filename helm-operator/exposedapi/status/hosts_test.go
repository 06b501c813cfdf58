package status

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// The expected results follow buildGatewayHTTPRouteConfig and ResolveShortnameToFQDN of istio.io/istio.
func TestRoutedOnlyIfIstioServesTheURL(t *testing.T) {
	const name, address = "apis.example.com", "203.0.113.10"
	const routed, notServed, taken, excluded = "True Routed", "False HostNotServed", "False HostTaken", "False NamespaceNotAdmitted"
	for title, c := range map[string]struct {
		served, hostname, public, rival string
		precedes                        bool
		want, host                      string
	}{
		"every host":                        {served: "*", want: routed},
		"one name":                          {served: name, want: routed, host: name},
		"only a wildcard":                   {served: "*.example.com", want: notServed},
		"a name within the wildcard":        {served: "*.Example.com", hostname: name + ":80", want: routed},
		"another name":                      {served: "other.example.com", public: name, want: notServed},
		"a URL with another host":           {served: "*", public: "other.example.com", hostname: name, want: notServed},
		"a short name":                      {served: "*", public: "localhost", want: notServed},
		"the API's namespace":               {served: "components/*", want: routed},
		"every namespace":                   {served: "*/" + name, want: routed, host: name},
		"another namespace":                 {served: "other/*", want: excluded},
		"the Gateway's own namespace":       {served: "./*", want: excluded},
		"a rival names the host":            {served: "*", hostname: name, rival: name, want: taken},
		"a rival has a closer wildcard":     {served: "*", hostname: name, rival: "*.example.com", want: taken},
		"a rival names another host":        {served: "*", rival: name, want: routed},
		"a rival that is not admitted":      {served: "components/*", hostname: name, rival: name, want: routed},
		"a rival for every host":            {served: "*", public: name, rival: "*", precedes: true, want: routed},
		"the Gateway's name merges both":    {served: name, rival: name, want: routed, host: name},
		"merged, and the rival comes first": {served: name, rival: name, precedes: true, want: "False PathConflict", host: name},
	} {
		got := Compute(in(t, catalog(), func(in *Input) {
			in.API.Hostname, in.Settings.PublicHostname, in.Settings.Gateway = c.hostname, c.public, "canvas/g"
			in.Entrypoint.Gateway = ReadGateway(object(t, `{apiVersion: networking.istio.io/v1, kind: Gateway,
metadata: {namespace: canvas, name: g},
spec: {servers: [{port: {number: 80, protocol: HTTP}, hosts: ["`+c.served+`"]}]}}`))
			if c.rival != "" {
				age := map[bool]int{true: older, false: younger}[c.precedes]
				spec := `hosts: ["` + c.rival + `"], http: [{match: [{uri: {regex: /p.*}}]}]`
				withRoutes(t, foreign("sso/login", age, spec))(in)
			}
		}))
		assert.Equal(t, c.want, says(got, oda.ConditionRouted), title)
		if c.want == routed {
			assert.Equal(t, "http://"+cmp.Or(c.host, c.hostname, c.public, address)+catalog().Path, got.APIStatus.URL, title)
		} else if c.rival != "" {
			assert.Contains(t, message(t, got, oda.ConditionRouted), "sso/login", title)
		}
	}
}

func TestNothingArrivesWithoutTheServiceOrItsPort(t *testing.T) {
	got := Compute(in(t, metrics(), func(in *Input) { in.Service = nil }))
	assert.Equal(t, "False ServiceNotFound", says(got, oda.ConditionRouted))
	assert.Equal(t, "False ServiceNotFound", says(got, oda.ConditionMonitored))
	assert.NotEmpty(t, got.APIStatus.URL, "a Component waits for the URL")

	got = Compute(in(t, metrics(), func(in *Input) { in.API.Port++ }))
	assert.Equal(t, "False ServicePortNotFound", says(got, oda.ConditionMonitored))
}

func TestNoRequestArrivesAtAPortForUDP(t *testing.T) {
	got := Compute(in(t, catalog(), func(in *Input) { in.Service.Spec.Ports[0].Protocol = corev1.ProtocolUDP }))
	assert.Equal(t, "False ServicePortNotFound", says(got, oda.ConditionRouted))
	assert.Contains(t, message(t, got, oda.ConditionRouted), "8080/UDP")
}

// Istio listens on the target port of the Service's port with the server's number, else on that number (resolvePorts).
func TestRoutedOnlyIfTheLoadBalancerLeadsToTheGateway(t *testing.T) {
	for title, c := range map[string]struct {
		port         corev1.ServicePort
		public, want string
	}{
		"the same number": {port: port("a", 8081), want: "True Routed"},
		"the target port": {port: corev1.ServicePort{Port: 80, TargetPort: intstr.FromInt32(8081)}, want: arrives},
		"a named target":  {port: corev1.ServicePort{Port: 80, TargetPort: intstr.FromString("web")}, want: unknown},
		"another port":    {port: port("status-port", 15021), want: "False GatewayPortNotExposed"},
		"a public host":   {port: port("status-port", 15021), public: "a.example.com", want: notExposed},
	} {
		got := Compute(in(t, catalog(), func(in *Input) {
			in.Settings.PublicHostname, in.Entrypoint.Front.Spec.Ports = c.public, []corev1.ServicePort{c.port}
			in.Entrypoint.Gateway = ReadGateway(object(t, `{apiVersion: networking.istio.io/v1, kind: Gateway,
spec: {servers: [{port: {number: 8081, protocol: HTTP}, hosts: ["*"]}]}}`))
		}))
		assert.Equal(t, c.want, says(got, oda.ConditionRouted), title)
	}
}
