package status

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

func TestSchemeAndPortBelongTogether(t *testing.T) {
	const (
		redirect = `{port: {number: 80, name: http, protocol: HTTP}, hosts: ["*"], tls: {httpsRedirect: true}}`
		plain    = `{port: {number: 80, name: http, protocol: HTTP}, hosts: ["*"]}`
		https    = `{port: {number: 443, name: https, protocol: HTTPS}, hosts: ["*"], tls: {mode: SIMPLE}}`
		https8   = `{port: {number: 8443, name: https-alt, protocol: HTTPS}, hosts: ["*"], tls: {mode: SIMPLE}}`
		api      = `{port: {number: 443, name: https, protocol: HTTPS}, hosts: ["other/*.api.example.com"], tls: {mode: SIMPLE}}`
		through  = `{port: {number: 443, name: tls, protocol: HTTPS}, hosts: ["*"], tls: {mode: PASSTHROUGH}}`
		tcp      = `{port: {number: 443, name: tcp, protocol: TCP}, hosts: ["*"]}`
	)
	target := func(name string, number, target int32) corev1.ServicePort {
		return corev1.ServicePort{Name: name, Port: number, TargetPort: intstr.FromInt32(target)}
	}
	for name, tc := range map[string]struct {
		servers []string // nil means that there is no Gateway
		ports   []corev1.ServicePort
		host    string
		want    string
	}{
		"HTTPS is preferred":                       {[]string{redirect, https}, []corev1.ServicePort{port("http2", 80), port("https", 443)}, "a", "https://a"},
		"HTTPS on another port":                    {[]string{plain, https}, []corev1.ServicePort{port("http2", 80), target("tls", 8443, 443)}, "a", "https://a:8443"},
		"HTTPS on another port, beside a redirect": {[]string{redirect, https8}, []corev1.ServicePort{port("http2", 80), port("y", 8443)}, "a", "https://a:8443"},
		"by the number of the port":                {[]string{plain, https8}, []corev1.ServicePort{port("x", 80), port("y", 8443)}, "a", "https://a:8443"},
		"by the name of the port":                  {[]string{https8}, []corev1.ServicePort{port("http2", 80), port("https", 9443)}, "a", "https://a:9443"},
		"the standard port of two":                 {[]string{https8, https}, []corev1.ServicePort{port("y", 8443), port("z", 443)}, "a", "https://a"},
		"HTTP only":                                {[]string{plain}, []corev1.ServicePort{port("http2", 80)}, "a", "http://a"},
		"HTTP only, on another port":               {[]string{plain}, []corev1.ServicePort{port("http2", 8080)}, "a", "http://a:8080"},
		"HTTPS that no port leads to":              {[]string{plain, https}, []corev1.ServicePort{port("http2", 8080)}, "a", "http://a:8080"},
		"a redirect means HTTPS":                   {[]string{redirect}, []corev1.ServicePort{port("http2", 80)}, "a", "https://a"},
		"servers of other hosts don't count":       {[]string{plain, api}, []corev1.ServicePort{port("http2", 80), port("https", 443)}, "a", "http://a"},
		"the server of the host":                   {[]string{plain, api}, []corev1.ServicePort{port("http2", 80), port("https", 443)}, "x.api.example.com", "https://x.api.example.com"},
		"no server is for the host":                {[]string{api}, []corev1.ServicePort{port("https", 443)}, "a", "https://a"},
		"TLS that is passed through is no HTTPS":   {[]string{plain, through, tcp}, []corev1.ServicePort{port("http2", 80), port("tls", 443)}, "a", "http://a"},
		"no Gateway, as upstream":                  {nil, []corev1.ServicePort{port("http2", 80)}, "a", "https://a"},
		"no Gateway, HTTP elsewhere":               {nil, []corev1.ServicePort{port("http2", 8080)}, "a", "http://a:8080"},
		"no Gateway, HTTPS elsewhere":              {nil, []corev1.ServicePort{port("http2", 80), port("https", 8443)}, "a", "https://a:8443"},
		"no Gateway and no port of a known name":   {nil, []corev1.ServicePort{port("status", 15021)}, "a", "https://a"},
		"an IPv6 address is in brackets":           {nil, []corev1.ServicePort{port("https", 8443)}, "2001:db8::1", "https://[2001:db8::1]:8443"},

		"no port leads anywhere": {[]string{plain}, []corev1.ServicePort{port("status", 15021)}, "a", "http://a"},
	} {
		t.Run(name, func(t *testing.T) {
			var g *Gateway
			if tc.servers != nil {
				text := "{apiVersion: networking.istio.io/v1, kind: Gateway, metadata: {name: g}, spec: {servers: ["
				for _, s := range tc.servers {
					text += s + ","
				}
				g = ReadGateway(object(t, text+"]}}"))
			}
			input := Input{Entrypoint: Entrypoint{Gateway: g, Front: front("f", tc.ports)}}
			input.API.Namespace = "other"
			assert.Equal(t, tc.want, wayOf(input, tc.host).base(tc.host))
		})
	}
}

func TestTheServicesInFrontOfAGateway(t *testing.T) {
	g := &Gateway{Selector: map[string]string{"istio": "mine", "app": "gw"}}
	service := func(name string, selector, labels map[string]string) corev1.Service {
		return corev1.Service{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: labels}, Spec: corev1.ServiceSpec{Selector: selector}}
	}
	selecting := service("selecting", map[string]string{"istio": "mine", "app": "gw", "more": "x"}, nil)
	half := service("half", map[string]string{"istio": "mine"}, nil)
	labelled := service("labelled", map[string]string{"x": "y"}, map[string]string{"istio": "mine", "app": "gw"})
	upstream := service("upstream", nil, map[string]string{"istio": "ingressgateway"})
	upstream.Status.LoadBalancer.Ingress = []corev1.LoadBalancerIngress{{IP: "203.0.113.10"}} // which decides among equals only
	assert.Equal(t, "selecting", FrontService(g, []corev1.Service{half, labelled, upstream, selecting}).Name)
	assert.Equal(t, "labelled", FrontService(g, []corev1.Service{half, labelled, upstream}).Name)
	assert.Equal(t, "upstream", FrontService(g, []corev1.Service{half, upstream}).Name)
	assert.Equal(t, "upstream", FrontService(nil, []corev1.Service{selecting, labelled, upstream}).Name)
	assert.Nil(t, FrontService(&Gateway{}, []corev1.Service{selecting, half}))
}

func TestTheChoiceAmongAddressesDoesNotDependOnTheirOrder(t *testing.T) {
	ip := func(ip string) corev1.LoadBalancerIngress { return corev1.LoadBalancerIngress{IP: ip} }
	host := func(h string) corev1.LoadBalancerIngress { return corev1.LoadBalancerIngress{Hostname: h} }
	for _, tc := range []struct {
		ingress []corev1.LoadBalancerIngress
		want    entry
	}{
		{[]corev1.LoadBalancerIngress{ip("203.0.113.10"), ip("203.0.113.9")}, entry{ip: "203.0.113.9"}},
		{[]corev1.LoadBalancerIngress{ip("2001:db8::1"), ip("203.0.113.9")}, entry{ip: "203.0.113.9"}},
		{[]corev1.LoadBalancerIngress{host("a"), ip("2001:db8::1")}, entry{ip: "2001:db8::1"}},
		{[]corev1.LoadBalancerIngress{host("b"), host("a")}, entry{hostname: "a"}},
		{[]corev1.LoadBalancerIngress{{IP: "1.2.3.4", Hostname: "x"}}, entry{ip: "1.2.3.4"}},
		{[]corev1.LoadBalancerIngress{{}}, entry{}},
	} {
		assert.Equal(t, tc.want, firstEntry(tc.ingress))
		slices.Reverse(tc.ingress)
		assert.Equal(t, tc.want, firstEntry(tc.ingress))
	}
	services := []corev1.Service{*front("a", nil), *front("b", nil, ip("203.0.113.1")), *front("c", nil, ip("203.0.113.2"))}
	assert.Equal(t, "b", FrontService(nil, services).Name)
	assert.Equal(t, "b", FrontService(nil, []corev1.Service{services[2], services[1], services[0]}).Name)
	services[1].CreationTimestamp, services[2].CreationTimestamp = metav1.Unix(2, 0), metav1.Unix(1, 0)
	assert.Equal(t, "c", FrontService(nil, services).Name, "the oldest that has an address")
}
