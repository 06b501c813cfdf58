//go:build slow

package exposedapi_test

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestRoutedFollowsTheHostsOfGatewayAndOtherRoutes(t *testing.T) {
	t.Parallel()
	const api = "exposedapi/orders"
	s := open(t, shared.With(t), "hosts", "APIOPERATORISTIO_CORS=true",
		oda.EnvGateway+"=component-gateway.hosts.svc.cluster.local")
	s.gateway()
	s.service("prodcatapi")
	serve := func(host string) {
		s.Patch("gateway/component-gateway", `{"spec":{"servers":[{"port":{"number":80,"name":"http","protocol":"HTTP"},"hosts":["`+host+`"]}]}}`)
	}
	s.api("orders", "/orders", "apiType: sse", "CORS: {enabled: true, handlePreflightRequests: {enabled: false}}")
	s.Says(api, "Routed", "True")
	s.Says(api, "PoliciesEnforced", "False", "spec.CORS.handlePreflightRequests")

	serve("./apis.example.com")
	s.Becomes(api, url, "http://apis.example.com/orders")
	serve("other/*")
	s.Says(api, "Routed", "False NamespaceNotAdmitted")
	serve("*")
	s.Patch(api, `{"spec":{"hostname":"apis.example.com"}}`)
	s.Says(api, "Routed", "True")
	s.Apply(`{apiVersion: networking.istio.io/v1, kind: VirtualService, metadata: {name: login}, spec: {hosts: [apis.example.com],
gateways: [component-gateway], http: [{match: [{uri: {regex: /auth.*}}], route: [{destination: {host: login}}]}]}}`)
	s.Says(api, "Routed", "False HostTaken", "VirtualService hosts/login")
	s.Delete("virtualservice/login")
	s.Says(api, "Routed", "True")
}

// prometheus-operator compares port with the names of a Service's ports, and targetPort with those that containers declare.
func TestTheServiceMonitorFollowsThePortOfTheService(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "ports")
	s.Apply(env.ExposedAPI("metrics", "/metrics", "apiType: openmetrics"))
	s.Says("exposedapi/metrics", "Monitored", "False ServiceNotFound")
	s.service("prodcatapi")
	for port, want := range map[string]string{
		`{"name":"metrics","port":8080,"targetPort":9464}`: "metrics||",
		`{"name":"web","port":80,"targetPort":8080}`:       "web||",
		`{"port":8080,"targetPort":"otel"}`:                "|otel|",
		`{"port":8080,"targetPort":9464}`:                  "||.+:9464",
	} {
		s.Patch("service/prodcatapi", `{"spec":{"ports":[`+port+`]}}`)
		s.Becomes("servicemonitor/metrics", "{.spec.endpoints[0].port}|{.spec.endpoints[0].targetPort}|"+
			"{.spec.endpoints[0].relabelings[1].regex}", want)
		s.Says("exposedapi/metrics", "Monitored", "True")
	}
	s.Becomes("servicemonitor/metrics", ".spec.endpoints[0].relabelings[0].regex", "prodcatapi") // only its own Service
}

func TestPodsAreAnnotatedWithTheirOwnPort(t *testing.T) {
	t.Parallel()
	const target = `{.metadata.annotations.prometheus\.io/scrape} {.metadata.annotations.prometheus\.io/port}` +
		`{.metadata.annotations.prometheus\.io/path}`
	s := open(t, shared.With(t), "pod-ports", oda.EnvMetrics+"=PrometheusAnnotations")
	s.service("prodcatapi")
	s.Patch("service/prodcatapi", `{"spec":{"ports":[{"port":8080,"targetPort":"otel"}]}}`)
	for name, annotations := range map[string]string{"plain": "", "meshed": `prometheus.io/port: "15020", prometheus.io/path: /stats`} {
		s.Apply(`{apiVersion: v1, kind: Pod, metadata: {name: ` + name + `, labels: {app: prodcatapi, tier: api},
annotations: {` + annotations + `}}, spec: {containers: [{name: app, image: x, ports: [{name: otel, containerPort: 9464}]}]}}`)
	}
	s.Apply(env.ExposedAPI("first", "/first", "apiType: prometheus") + "---\n" + env.ExposedAPI("second", "/second", "apiType: prometheus"))
	s.Becomes("pod/plain", target, "true 9464/first")
	s.Becomes("pod/meshed", target, "true 15020/stats")
	s.Says("exposedapi/second", "Monitored", "False AnnotationsTaken", "pod-ports/first")
	s.Delete("exposedapi/first")
	s.Becomes("pod/plain", target, "true 9464/second")
	s.Says("exposedapi/second", "Monitored", "True")
}

func TestRoutedFollowsAnotherGatewayOnTheSamePods(t *testing.T) {
	t.Parallel()
	const api = "exposedapi/orders"
	s := open(t, shared.With(t), "neighbour")
	s.gateway()
	s.service("prodcatapi")
	s.Apply(env.ExposedAPI("orders", "/orders", "hostname: a.example.com"))
	s.Says(api, "Routed", "True")
	s.Apply(`{apiVersion: networking.istio.io/v1, kind: Gateway, metadata: {name: other}, spec: {
selector: {istio: neighbour}, servers: [{port: {number: 443, name: https, protocol: HTTPS}, hosts: [a.example.com],
tls: {mode: SIMPLE, credentialName: c}}]}}`)
	s.Says(api, "Routed", "False HostTaken")
	s.Delete("gateway/other")
	s.Says(api, "Routed", "True")
}
