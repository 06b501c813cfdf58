package status

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
)

// The expected results follow mergeGateways, buildGatewayHTTPRouteConfig and TranslateRoute of istio.io/istio.
const (
	arrives    = "True Routed"
	conflict   = "False PathConflict"
	notExposed = "False GatewayPortNotExposed"
	unknown    = "Unknown RouteNotVerified"
)

// Creation times, relative to that of the API's own VirtualService.
const (
	older = iota + 1
	sameAge
	younger
)

func metadata(name string, second int) string {
	namespace, name, _ := strings.Cut(name, "/")
	created := time.Unix(int64(second), 0).UTC().Format(time.RFC3339)
	return fmt.Sprintf("namespace: %s, name: %s, creationTimestamp: %q", namespace, name, created)
}

// foreign returns a VirtualService. GATEWAY stands for the API's gateway.
func foreign(name string, second int, spec string) string {
	if !strings.Contains(spec, "hosts:") {
		spec += `, hosts: ["*"]`
	}
	if !strings.Contains(spec, "gateways:") {
		spec += ", gateways: [GATEWAY]"
	}
	return fmt.Sprintf("{kind: VirtualService, metadata: {%s}, spec: {%s}}", metadata(name, second), spec)
}

// ofAPI returns the VirtualService of an API in the namespace components.
func ofAPI(name string, second int, rules ...string) string {
	owner := "{apiVersion: oda.tmforum.org/v1, kind: ExposedAPI, controller: true, name: " + name + "}"
	text := foreign("components/"+name, second, "http: ["+strings.Join(rules, ", ")+"]")
	return strings.Replace(text, "metadata: {", "metadata: {ownerReferences: ["+owner+"], ", 1)
}

func rule(path, service, more string) string {
	return fmt.Sprintf("{match: [{uri: {prefix: %s}}], route: [{destination: {host: %s, port: {number: 8080}}}], %s}",
		path, service, more)
}

// withRoutes sets the rivals that a Directory finds among the VirtualServices, beside the API's own one.
func withRoutes(t *testing.T, routes ...string) func(*Input) {
	return func(in *Input) {
		d := paths.NewDirectory(func([]oda.Key) {})
		d.Set(in.API, in.Settings)
		route, _ := in.Settings.Route(in.API)
		for _, text := range append(routes, ofAPI(in.API.Name, sameAge, rule(in.API.Path, in.API.Implementation, ""))) {
			d.SetVirtualService(object(t, strings.ReplaceAll(text, "GATEWAY", route.Gateway)))
		}
		in.Rivals = d.Rivals(in.API.Key)
	}
}

func shop() oda.API {
	api := catalog()
	api.Name, api.Path, api.Implementation = "shop", "/shop/v4", "shop"
	return api
}

func TestRoutedFollowsTheRulesOfAnOlderVirtualService(t *testing.T) {
	for match, want := range map[string]string{
		`{uri: {regex: "/shop/v[0-9]+(/.*)?"}}`:               conflict,
		`{uri: {regex: "/shop/v4/.+"}}`:                       conflict,
		`{uri: {prefix: /shop/v4/}}`:                          conflict,
		`{uri: {regex: "/shop/v4/[a-z]+"}}`:                   unknown,
		`{uri: {regex: "/shop"}}`:                             arrives,
		`{uri: {regex: ".*"}}, {uri: {regex: "/shop.*"}}`:     arrives,
		`{uri: {regex: "("}}`:                                 unknown,
		`{uri: {prefix: /Shop}, ignoreUriCase: true}`:         conflict,
		`{uri: {prefix: /Shop}}`:                              arrives,
		`{uri: {prefix: /shop}, port: 443}`:                   conflict,
		`{uri: {prefix: /shop}, port: 80}`:                    arrives,
		`{port: 443}`:                                         arrives,
		`{authority: {exact: 203.0.113.10}}`:                  conflict,
		`{authority: {exact: other.example.com}}`:             arrives,
		`{uri: {prefix: /shop}, method: {exact: POST}}`:       unknown,
		`{headers: {canary: {exact: "1"}}}`:                   unknown,
		`{uri: {prefix: /other}, headers: {a: {exact: "1"}}}`: arrives,
	} {
		spec := "http: [{match: [" + match + "]}]"
		got := Compute(in(t, shop(), withRoutes(t, foreign("sso/old", older, spec))))
		assert.Equal(t, want, says(got, oda.ConditionRouted), match)
		if want != arrives {
			assert.Contains(t, message(t, got, oda.ConditionRouted), "VirtualService sso/old", match)
		}
		got = Compute(in(t, shop(), withRoutes(t, foreign("sso/new", younger, spec))))
		assert.Equal(t, arrives, says(got, oda.ConditionRouted), "younger: %s", match)
	}
}

func TestRoutedFollowsIstiosOrderOfRoutes(t *testing.T) {
	const takes = "http: [{match: [{uri: {regex: /shop.*}}]}]"
	own, open := rule("/shop/v4", "shop", ""), rule("/shop/v4", "shop", "corsPolicy: {allowOrigins: [{regex: .*}]}")
	shorter := rule("/shop", "desk", "")
	for title, c := range map[string]struct {
		want   string
		routes []string
	}{
		"the same second, an earlier name": {conflict, []string{foreign("z/a", sameAge, takes)}},
		"the same second, a later name":    {arrives, []string{foreign("a/z", sameAge, takes)}},
		"exported to the proxies": {conflict, []string{
			foreign("a/x", younger, takes+", exportTo: [istio-ingress]"),
		}},
		"hidden from the proxies": {arrives, []string{foreign("a/x", older, takes+", exportTo: [.]")}},
		"on an unrelated gateway": {arrives, []string{foreign("a/x", older, takes+", gateways: [other]")}},
		"a delegate":              {unknown, []string{foreign("a/x", older, "http: [{delegate: {name: d}}]")}},
		"a closer host without a rule for the port": {arrives, []string{
			foreign("a/x", older, "hosts: [203.0.113.10], http: [{match: [{port: 80}]}]"),
		}},
		"an equal twin":                 {arrives, []string{ofAPI("twin", older, own)}},
		"a twin with another policy":    {conflict, []string{ofAPI("twin", older, open)}},
		"a younger twin":                {arrives, []string{ofAPI("twin", younger, open)}},
		"a shorter path with a copy":    {arrives, []string{ofAPI("desk", older, own, shorter)}},
		"a shorter path without a copy": {"False RouteShadowed", []string{ofAPI("desk", older, shorter)}},
		"a shorter path with a twin's": {conflict, []string{
			ofAPI("desk", older, open, shorter), ofAPI("t", older, open),
		}},
		"the same path with a slash":      {arrives, []string{ofAPI("slash", older, rule("/shop/v4/", "other", ""))}},
		"a namesake in another namespace": {conflict, []string{foreign("other/x", older, "http: ["+own+"]")}},
	} {
		assert.Equal(t, c.want, says(Compute(in(t, shop(), withRoutes(t, c.routes...))), oda.ConditionRouted), title)
	}
}

func gatewayOf(t *testing.T, name string, second int, servers string) *Gateway {
	const text = "{kind: Gateway, metadata: {%s}, spec: {selector: {istio: ingressgateway}, servers: [%s]}}"
	return ReadGateway(object(t, fmt.Sprintf(text, metadata(name, second), servers)))
}

// server returns a server of a Gateway. The protocol "http" in lower case stands for a redirect to HTTPS.
func server(port int, protocol, host string) string {
	tls := map[string]string{"HTTPS": "mode: SIMPLE", "TLS": "mode: PASSTHROUGH", "http": "httpsRedirect: true"}
	const text = "{port: {number: %d, name: %s, protocol: %[2]s}, hosts: [%q], tls: {%s}},"
	return fmt.Sprintf(text, port, protocol, host, tls[protocol])
}

func TestTheURLLeadsToAServerOfTheGateway(t *testing.T) {
	const name, ip = "a.example.com", "203.0.113.10"
	plain, secure, redirect := server(80, "HTTP", "*"), server(443, "HTTPS", "*"), server(80, "http", "*")
	for title, c := range map[string]struct {
		servers, hostname, scheme string
		port, target443           int32
		want, base                string
	}{
		"the target port": {
			servers: server(8443, "HTTPS", "*"), want: arrives, base: "https://" + ip,
		},
		"only the name of the port": {
			servers: server(8443, "HTTPS", "*"), target443: 443, want: notExposed, base: "https://" + ip,
		},
		"no port": {
			servers: server(8000, "HTTP", "*"), want: notExposed, base: "http://" + ip,
		},
		"only a redirect": {
			servers: redirect, want: notExposed, base: "https://" + ip,
		},
		"only a redirect, and a name": {
			servers: redirect, hostname: name, want: unknown, base: "https://" + name,
		},
		"plain HTTP behind 443": {
			servers: redirect + server(443, "HTTP", "*"), want: arrives, base: "https://" + ip,
		},
		"a redirect behind 443": {
			servers: redirect, target443: 8080, want: unknown, base: "https://" + ip,
		},
		"plain HTTP on 443 by choice": {
			servers: server(443, "HTTP", "*"), scheme: "http", port: 443,
			want: arrives, base: "http://" + ip + ":443",
		},
		"TLS ends at the public port": {
			servers: plain, scheme: "https", port: 80, want: arrives, base: "https://" + ip + ":80",
		},
		"a name with a forwarded port": {
			servers: plain, hostname: name, scheme: "https", port: 9443,
			want: arrives, base: "https://" + name + ":9443",
		},
		"an address has only its ports": {
			servers: secure, port: 9443, want: notExposed, base: "https://" + ip + ":9443",
		},
		"HTTP by choice": {
			servers: plain + secure, scheme: "http", want: arrives, base: "http://" + ip,
		},
		"HTTP is redirected": {
			servers: redirect + secure, scheme: "http", want: notExposed, base: "http://" + ip,
		},
		"a port in the host name": {
			servers: plain + secure, hostname: name + ":80", want: arrives, base: "http://" + name + ":80",
		},
		"a closer server passes TLS through": {
			servers: secure + server(443, "TLS", name), hostname: name,
			want: "False HostTaken", base: "https://" + name,
		},
		"a closer server is for another namespace": {
			servers: secure + server(443, "HTTPS", "other/"+name) + plain, hostname: name,
			want: arrives, base: "http://" + name,
		},
	} {
		got := Compute(in(t, shop(), func(in *Input) {
			in.API.Hostname, in.Settings.PublicScheme, in.Settings.PublicPort = c.hostname, c.scheme, c.port
			in.Entrypoint.Gateway = gatewayOf(t, "components/component-gateway", sameAge, c.servers)
			ports := in.Entrypoint.Front.Spec.Ports
			ports[0].TargetPort = intstr.FromInt32(8080)
			ports[1].TargetPort = intstr.FromInt32(cmp.Or(c.target443, 8443))
		}))
		assert.Equal(t, c.want, says(got, oda.ConditionRouted), title)
		assert.Equal(t, c.base+shop().Path, got.APIStatus.URL, title)
	}
}

func TestGatewaysOnTheSamePodsCompete(t *testing.T) {
	theirs := foreign("other/x", older, "gateways: [g], http: [{match: [{uri: {prefix: /shop}}]}]")
	for title, c := range map[string]struct {
		server string
		age    int
		want   string
	}{
		"an older TLS server keeps its hosts": {server(443, "HTTPS", "*"), older, "False HostTaken"},
		"a younger TLS server is dropped":     {server(443, "HTTPS", "*"), younger, arrives},
		"older HTTP routes come first":        {server(80, "HTTP", "*"), older, conflict},
		"a younger Gateway's routes are last": {server(80, "HTTP", "*"), younger, arrives},
	} {
		got := Compute(in(t, shop(), withRoutes(t, theirs), func(in *Input) {
			in.Entrypoint.Gateway = gatewayOf(t, "components/component-gateway", sameAge, c.server)
			in.Entrypoint.Gateway.Neighbours = []*Gateway{gatewayOf(t, "other/g", c.age, c.server)}
			assert.True(t, in.Entrypoint.Shares(in.Entrypoint.Gateway.Neighbours[0]))
		}))
		assert.Equal(t, c.want, says(got, oda.ConditionRouted), title)
	}
}

func TestTheGatewayMustSelectThePodsOfItsService(t *testing.T) {
	for want, selector := range map[string]map[string]string{
		"False GatewayServiceNotFound": {"istio": "ingress-typo"}, unknown: {"istoi": "ingressgateway"}, arrives: nil,
	} {
		for _, public := range []string{"", "apis.example.com"} {
			got := Compute(in(t, shop(), func(in *Input) {
				in.Entrypoint.Gateway.Selector, in.Settings.PublicHostname = selector, public
			}))
			assert.Equal(t, want, says(got, oda.ConditionRouted), public)
			assert.NotEmpty(t, got.APIStatus.URL, "a Component waits for the URL")
		}
	}
}

func TestRoutedDependsOnTheAPIsService(t *testing.T) {
	alias := func(isAllowed, hasTarget bool) func(*Input) {
		return func(in *Input) {
			if in.Settings.AllowExternalName = isAllowed; hasTarget {
				in.AliasTarget = in.Service
			}
			in.Service = &corev1.Service{Spec: corev1.ServiceSpec{Type: corev1.ServiceTypeExternalName}}
		}
	}
	exported := func(to string) func(*Input) {
		return func(in *Input) { in.Service.Annotations = map[string]string{ExportAnnotation: to} }
	}
	for title, c := range map[string]struct {
		change func(*Input)
		want   string
	}{
		"a forbidden alias":        {alias(false, true), "False ExternalNameNotAllowed"},
		"an allowed alias":         {alias(true, true), arrives},
		"an alias of another name": {alias(true, false), unknown},
		"a private Service":        {exported("."), "False ServiceNotExported"},
		"an exported Service":      {exported("., istio-ingress"), arrives},
		"a paused change":          {func(in *Input) { in.HeldBack = true }, "False NotDeployed"},
	} {
		assert.Equal(t, c.want, says(Compute(in(t, shop(), c.change)), oda.ConditionRouted), title)
	}
	assert.Empty(t, Compute(in(t, shop(), alias(false, true))).APIStatus.URL)
}

func TestUnusableBasicAuthIsReported(t *testing.T) {
	got := Compute(in(t, metrics(), func(in *Input) { in.BasicAuth = IncompleteBasicAuth }))
	assert.Equal(t, "False BasicAuthIncomplete", says(got, oda.ConditionMonitored))
	got = Compute(in(t, metrics(), func(in *Input) {
		in.BasicAuth, in.Settings.Metrics = CompleteBasicAuth, oda.MetricsPrometheusAnnotations
	}))
	assert.Contains(t, message(t, got, oda.ConditionMonitored), "spec.basicAuth has no effect")
}
