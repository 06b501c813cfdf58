package routing

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Table returns the hand-written cases. Each case starts an operator, so APIs that need the same Gateway and settings
// share a case. Istio orders VirtualServices of the same second by name, so an older object has the earlier name.
func Table(t testing.TB) []Case {
	return slices.Concat(
		[]Case{samples(t), foreignRoutes(), allowedAliases(), policies(), refusedPolicies(), hostFromSpec()},
		[]Case{exportedServices(), portsInHostnames(), privateAPIs(), spelledPaths()},
		uselessGateways(), tlsAtTheLoadBalancer(), outerLoadBalancers(), namedTargets(), passthroughServers())
}

var (
	routed    = status{routed: "True"}
	notRouted = status{routed: "False"}
	// reportsPolicy is the status of a routed API with a policy that the route does not enforce.
	reportsPolicy = status{routed: "True", policies: "False"}
)

// samples has the samples and the manifests of the chart's tests, with the default settings.
func samples(t testing.TB) Case {
	files, err := filepath.Glob(env.File(t, "test/exposedapichart/testdata/v1*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	files = append(files,
		env.File(t, "config/samples/exposedapi/api.yaml"), env.File(t, "config/samples/exposedapi/metrics.yaml"))
	step, want := []string{canvasGateway}, map[string]status{}
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		sample := env.Objects(t, string(content))[0]
		sample.SetNamespace("$a")
		text, err := sample.MarshalJSON()
		require.NoError(t, err)
		step = append(step, string(text), manifest("v1", "Service", "a/"+env.Field(sample, ".spec.implementation"),
			fmt.Sprintf("ports: [{name: http, port: %s}]", env.Field(sample, ".spec.port"))))
		url := "https://" + balancerIP + env.Field(sample, ".spec.path")
		expected := status{routed: "True", url: url}
		if env.Field(sample, ".spec.segment") == "managementFunction" {
			expected = internal
		} else if (World{}).isPrivate(sample) {
			expected = status{routed: closed.routed, url: url, answer: closedAnswer}
		}
		want["a/"+sample.GetName()] = expected
	}
	return Case{World{Name: "samples", localGateway: true, Steps: [][]string{step}}, want}
}

// foreignRoutes has older VirtualServices that take the URL of an API or leave it, and Services of type ExternalName.
func foreignRoutes() Case {
	return Case{World{Name: "foreign", Steps: [][]string{
		append(services(), canvasGateway, alias("a/outside", "api.example.org"),
			foreign("b/earlier-prefix", "*", "uri: {prefix: /prefix}"),
			foreign("b/earlier-exact", "*", "uri: {exact: /exact/v4}"),
			foreign("b/earlier-regex", "*", "uri: {regex: '/regex/.*'}"),
			foreign("b/earlier-port", "*", "uri: {prefix: /port}, port: 443"),
			foreign("b/earlier-case", "*", "uri: {prefix: /CASE}, ignoreUriCase: true"),
			foreign("b/earlier-http", "*", "uri: {prefix: /only-http}, port: 80"),
			foreign("b/earlier-upper", "*", "uri: {prefix: /UPPER}"),
			foreign("b/earlier-root", "*", "uri: {prefix: /}"),
		), {
			api("a/prefix", "/prefix/v4", "one:8080"),
			api("a/exact", "/exact/v4", "one:8080"),
			api("a/regex", "/regex/v4", "one:8080"),
			api("a/port", "/port/v4", "one:8080"),
			api("a/ignored-case", "/case/v4", "one:8080"),
			api("a/only-http", "/only-http/v4", "one:8080"),
			api("a/upper", "/upper/v4", "one:8080"),
			api("a/alias", "/alias", "alias:8080"),
			api("a/outside", "/outside", "outside:8080"),
		},
	}}, map[string]status{
		"a/prefix": notRouted, "a/exact": notRouted, "a/regex": notRouted, "a/port": notRouted,
		"a/ignored-case": notRouted, "a/only-http": routed, "a/upper": routed,
		"a/alias": notRouted, "a/outside": notRouted,
	}}
}

// allowedAliases has Services of type ExternalName with the setting that allows them.
func allowedAliases() Case {
	return Case{World{Name: "aliases", settings: []string{"ALLOWEXTERNALNAME=true"}, Steps: [][]string{{
		canvasGateway, service("b/one"),
		alias("a/inside", serviceHost("$b", "one")), api("a/inside", "/inside", "inside:8080"),
		alias("a/outside", "api.example.org"), api("a/outside", "/outside", "outside:8080"),
	}}}, map[string]status{"a/inside": routed, "a/outside": {routed: "Unknown"}}}
}

// exportedServices has Services that Istio shows only to some namespaces.
func exportedServices() Case {
	return Case{World{Name: "export", Steps: [][]string{{
		canvasGateway,
		exported(service("a/hidden"), "."), api("a/hidden", "/hidden", "hidden:8080"),
		exported(service("a/shown"), ".,$gw"), api("a/shown", "/shown", "shown:8080"),
	}}}, map[string]status{"a/hidden": {routed: "False ServiceNotExported"}, "a/shown": routed}}
}

// policies has twins, which are APIs with the same path and Service, and policies that the route might lose.
func policies() Case {
	const shopOnly = "CORS: {enabled: true, allowOrigins: 'https://shop.example.com'}"
	return Case{World{Name: "policies", settings: []string{"UNSUPPORTEDPOLICIES=ignore"}, Steps: [][]string{
		{
			canvasGateway, service("a/one"), service("a/two"),
			api("a/orders-v4", "/orders", "one:8080", "CORS: {enabled: true}"),
			api("a/shop", "/shop", "two:8080"),
			api("a/shop-v4", "/shop/stock", "one:8080", shopOnly),
			api("a/no-cache", "/no-cache", "one:8080",
				"CORS: {enabled: true, handlePreflightRequests: {enabled: true, maxAge: 0}}"),
			api("a/unusable", "/unusable", "one:8080",
				"CORS: {enabled: true, handlePreflightRequests: {enabled: true, allowMethods: get}}"),
			api("a/methods", "/methods", "one:8080",
				"CORS: {enabled: true, handlePreflightRequests: {enabled: true, allowMethods: '*'}}"),
			api("a/wildcard", "/wildcard", "one:8080", "CORS: {enabled: true, allowOrigins: 'https://*.example.com'}"),
			api("a/template", "/template", "one:8080", "template: 'https://example.com/plugins.yaml'"),
		}, {
			api("a/orders-v5", "/orders", "one:8080", shopOnly),
			api("a/shop-v5", "/shop/stock", "one:8080", shopOnly),
		},
	}}, map[string]status{
		"a/orders-v4": routed, "a/orders-v5": notRouted, "a/shop": routed, "a/shop-v4": routed, "a/shop-v5": routed,
		"a/wildcard": routed, "a/no-cache": reportsPolicy, "a/template": reportsPolicy, "a/unusable": reportsPolicy,
		"a/methods": routed,
	}}
}

func refusedPolicies() Case {
	return Case{World{Name: "refuse", settings: []string{"UNSUPPORTEDPOLICIES=refuse"}, Steps: [][]string{{
		canvasGateway, service("a/one"),
		api("a/plain", "/plain", "one:8080"),
		api("a/template", "/template", "one:8080", "template: 'https://example.com/plugins.yaml'"),
		api("a/limited", "/limited", "one:8080", "rateLimit: {enabled: true}"),
		api("a/url-as-host", "/url-as-host", "one:8080", "hostname: 'https://api.example.com'"),
	}}}, map[string]status{"a/plain": routed, "a/template": closed, "a/limited": closed, "a/url-as-host": notRouted}}
}

// hostFromSpec has a route for every host and a route for one host, which Istio merges into one virtual host.
func hostFromSpec() Case {
	return Case{World{Name: "hosts", settings: []string{"HOSTFROMSPEC=true"}, Steps: [][]string{
		{gateway(secure(443, "a.example.com")), service("a/one"), service("a/two"), api("a/crew", "/crew", "one:8080")},
		{
			api("a/metrics", "/crew/metrics", "two:8080", "hostname: a.example.com"),
			api("a/unserved", "/unserved", "two:8080", "hostname: b.example.com"),
		},
	}}, map[string]status{
		"a/crew":     {routed: "True", url: "https://a.example.com/crew"},
		"a/metrics":  {routed: "True", url: "https://a.example.com/crew/metrics"},
		"a/unserved": {routed: "False HostNotServed"},
	}}
}

// oneAPI returns a case with a Gateway and the API /shop.
func oneAPI(w World, gateway string, want status) Case {
	w.Steps = [][]string{{gateway, service("a/one"), api("a/shop", "/shop", "one:8080")}}
	return Case{w, map[string]status{"a/shop": want}}
}

// uselessGateways serve nothing behind the load balancer. Istio does not match the ports of a Service by name.
func uselessGateways() []Case {
	const namedHTTPS = "{port: {name: https, number: 8443, protocol: HTTPS}, hosts: ['*'], " +
		"tls: {mode: SIMPLE, credentialName: certificate}}"
	return []Case{
		oneAPI(World{Name: "no-pod"}, gatewayFor("gw/component-gateway", "nobody", secure(443, "*")), notRouted),
		oneAPI(World{Name: "port-name", ports: []corev1.ServicePort{port("http2", 80, 8080), port("https", 443, 443)}},
			gateway(namedHTTPS, plain(8000, "*")), status{routed: "False GatewayPortNotExposed"}),
	}
}

// tlsAtTheLoadBalancer has Gateways that get plain HTTP from a load balancer that ends TLS.
func tlsAtTheLoadBalancer() []Case {
	return []Case{
		oneAPI(World{
			Name: "tls-443", settings: []string{"PUBLICSCHEME=https"},
			ports: []corev1.ServicePort{port("https", 443, 8080)}, endsTLS: map[int32]int32{443: 443},
		}, gateway(plain(443, "*")), status{routed: "True", url: "https://" + balancerIP + "/shop"}),
		oneAPI(World{
			Name: "tls-8443", endsTLS: map[int32]int32{8443: 80},
			settings: []string{"PUBLICSCHEME=https", "PUBLICPORT=8443", "PUBLICHOSTNAME=a.example.com"},
		}, gateway(plain(80, "*")), status{routed: "True", url: "https://a.example.com:8443/shop"}),
	}
}
