//go:build slow

package exposedapi_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// nextSecond waits, because creation times have whole seconds and what is to be younger has to be made in a later one.
func nextSecond() {
	time.Sleep(time.Until(time.Now().Truncate(time.Second).Add(1050 * time.Millisecond)))
}

// destinations are the implementations that a route leads to, the longest path first.
const destinations = ".spec.http[*].route[*].destination.host"

// withoutProtection are the variables that give upstream's routes to all APIs outside of the segment coreFunction. Only
// the chart values can publish all segments.
var withoutProtection = []string{
	"APIOPERATORISTIO_SEGMENTSAFEPREFIX=false", "APIOPERATORISTIO_CORS=false",
	"APIOPERATORISTIO_UNSUPPORTEDPOLICIES=ignore", "APIOPERATORISTIO_INTERNALSEGMENTS=coreFunction",
}

func TestResourcesOfEveryVersionAreRoutedAsUpstreamRoutesThem(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob(env.File(t, "test/exposedapichart/testdata/v1*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	s := open(t, shared.With(t), "published", withoutProtection...)
	manifests := []string{env.ExposedAPI("ctk-productcatalogmanagement-productcatalogmanagement-with-a-name-of-many-letters", "/long")}
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		manifests = append(manifests, string(content))
	}
	for _, manifest := range manifests {
		api := env.Objects(t, manifest)[0]
		api.Object["metadata"] = map[string]any{"name": api.GetName()}
		delete(api.Object["spec"].(map[string]any), "segment")
		text, err := api.MarshalJSON()
		require.NoError(t, err)
		s.Apply(string(text))
		route := s.There("virtualservice/" + api.GetName())
		assert.Equal(t, map[string]any{
			"hosts": []any{"*"}, "gateways": []any{"component-gateway"},
			"http": []any{map[string]any{
				"match": []any{map[string]any{"uri": map[string]any{"prefix": env.Field(api, ".spec.path")}}},
				"route": []any{map[string]any{"destination": map[string]any{
					"host": env.Field(api, ".spec.implementation"), "port": map[string]any{"number": api.Object["spec"].(map[string]any)["port"]},
				}}},
			}},
		}, route.Object["spec"], api.GetName())
		assert.Equal(t, api.GetKind()+" "+api.GetName(), env.Field(route, ".metadata.ownerReferences[*]['kind','name']"))
		assert.Equal(t, map[string]string{"helm.sh/resource-policy": "keep"}, route.GetAnnotations())
		assert.Equal(t, "networking.istio.io/v1alpha3", route.GetManagedFields()[0].APIVersion, "the version that upstream writes")
		_, err = s.TryKubectl(string(text), "delete", "--filename=-") // another one has the same path
		require.NoError(t, err)
		s.Gone("virtualservice/" + api.GetName())
	}
}

// Components never become complete when one of their APIs has no URL, and people publish these.
func TestEveryAPIOfAComponentHasItsURL(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "nested")
	s.gateway()
	for name, api := range map[string][2]string{
		"desk": {"desk", "/crew"}, "collector": {"collector", "/crew/otel-metrics"}, "deeper": {"deeper", "/crew/otel-metrics/x"},
		"slash": {"slash", "/perm/v4/"}, "bare": {"bare", "/perm/v4"}, "catalog-v4": {"catalog", "/catalog"}, "catalog-v5": {"catalog", "/catalog"},
	} {
		s.api(name, api[1], "implementation: "+api[0])
	}
	for name, want := range map[string]string{
		"desk": "deeper collector desk", "collector": "deeper collector", "deeper": "deeper", "bare": "slash bare", "slash": "slash",
	} {
		s.Becomes("virtualservice/"+name, destinations, want)
	}
	s.Apply(env.ExposedAPI("taken", "/crew", "implementation: other"))
	assert.Empty(t, env.Field(s.Says("exposedapi/taken", "Routed", "False PathConflict"), url))
	s.Event("taken", "PathConflict", "ExposedAPI nested/desk")

	s.api("locked", "/locked", "apiKeyVerification: {enabled: true}")
	s.Says("exposedapi/locked", "PoliciesEnforced", "False PolicyNotEnforced", "spec.apiKeyVerification (")
}

// One gateway for all namespaces: here two releases can have one path.
func TestOfTwoAPIsWithOnePathTheOlderIsRoutedWhoeverIsSeenFirst(t *testing.T) {
	t.Parallel()
	const everywhere, sharedGateway, host = "WATCH_NAMESPACE=one,two,three", "APIOPERATORISTIO_COMPONENTGATEWAY=canvas/component-gateway", "APIOPERATORISTIO_PUBLICHOSTNAME=components.example.com"
	two, three := shared.In(t, "two"), shared.In(t, "three")
	one := open(t, shared.With(t), "one", everywhere, sharedGateway, host)
	const api, route = "exposedapi/catalog", "virtualservice/catalog"
	three.Apply(env.ExposedAPI("idle", "/idle"))
	nextSecond()
	one.Apply(env.ExposedAPI("catalog", "/catalog/v4"))
	one.Becomes(route, "{.spec.hosts[*]} {.spec.gateways[*]}", "components.example.com canvas/component-gateway")
	nextSecond()
	two.Apply(env.ExposedAPI("catalog", "/catalog/v4")) // equal
	two.Says(api, "Deployed", "True")
	nextSecond()
	three.Apply(env.ExposedAPI("catalog", "/catalog/v4/hub")) // overlapping
	three.Says(api, "Deployed", "True")

	// The same after a restart, in whatever order resources come.
	one.stop()
	one.Delete(route)
	one.restart(everywhere, sharedGateway, host)
	served := one.There(route).GetUID()
	one.StaysIdle(one.user, one.Idle(one.user))
	assert.Nil(t, two.Get(route))
	assert.Nil(t, three.Get(route))

	// An API that is older still takes no path that is served.
	three.Patch("exposedapi/idle", `{"spec":{"path":"/catalog/v4"}}`)
	three.Gone("virtualservice/idle")
	one.Idle(one.user)
	assert.Equal(t, served, one.Get(route).GetUID())
	three.Patch("exposedapi/idle", `{"spec":{"path":"/idle"}}`)
	three.There("virtualservice/idle")

	// When the winner moves away, the next has the path by itself; the last overlaps with that one.
	one.Patch(api, `{"spec":{"path":"/elsewhere"}}`)
	two.There(route)
	assert.Nil(t, three.Get(route))
	two.Delete(api)
	three.There(route)
}

func TestAPathIsLeftToTheRouteThatSomebodyElseMadeFirst(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "foreign")
	foreign := func(name, gateways, match string) {
		s.Apply(fmt.Sprintf(`
apiVersion: networking.istio.io/v1
kind: VirtualService
metadata: {name: %s}
spec: {hosts: ["*"], gateways: [%s], http: [{match: [%s], route: [{destination: {host: x}}]}]}`, name, gateways, match))
	}
	foreign("theirs", "mesh, foreign/component-gateway", `{uri: {regex: ".*"}}, {uri: {prefix: /catalog}, headers: {a: {exact: b}}}, {uri: {prefix: /catalog/v4}}`)
	nextSecond()
	s.Apply(env.ExposedAPI("catalog", "/catalog/v4"))
	s.Apply(env.ExposedAPI("other", "/catalog/v5"))
	s.There("virtualservice/other")
	s.Says("exposedapi/catalog", "Deployed", "True")
	assert.Nil(t, s.Get("virtualservice/catalog"))
	nextSecond()
	foreign("late", "component-gateway", "{uri: {prefix: /catalog/v5}}") // a younger one takes nothing away
	s.Idle(s.user)
	assert.NotNil(t, s.Get("virtualservice/other"))
	s.Delete("virtualservice/theirs")
	s.There("virtualservice/catalog")
}

func TestTheRouteThatUpstreamsOperatorMadeIsTakenOver(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "adopt")
	s.stop()
	s.Apply(env.ExposedAPI("catalog", "/adopt/v4"))
	s.Apply(fmt.Sprintf(`
apiVersion: networking.istio.io/v1alpha3
kind: VirtualService
metadata:
  name: catalog
  ownerReferences: [{apiVersion: oda.tmforum.org/v1, kind: ExposedAPI, name: catalog, uid: %s, controller: true, blockOwnerDeletion: true}]
spec:
  hosts: ["*"]
  gateways: [component-gateway]
  http: [{match: [{uri: {prefix: /before/v4}}], route: [{destination: {host: old, port: {number: 1}}}]}]`, s.Field("exposedapi/catalog", ".metadata.uid")))
	before := s.Get("virtualservice/catalog").GetUID()
	s.restart()
	s.Becomes("virtualservice/catalog", ".spec.http[*].match[*].uri.exact", "/adopt/v4")
	assert.Equal(t, before, s.Get("virtualservice/catalog").GetUID(), "it is the same object")
}

func TestTheSettingsBeyondUpstream(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "settings", "APIOPERATORISTIO_HOSTFROMSPEC=true",
		"APIOPERATORISTIO_SEGMENTSAFEPREFIX=true",
		"APIOPERATORISTIO_INTERNALSEGMENTS=managementFunction,securityFunction", "APIOPERATORISTIO_CORS=true",
		"APIOPERATORISTIO_UNSUPPORTEDPOLICIES=refuse", "APIOPERATORISTIO_VIRTUALSERVICEVERSION=v1", "OPENMETRICS_IMPLEMENTATION=datadogannotations")
	s.Apply(env.ExposedAPI("catalog", "/v4", "hostname: api.example.com",
		"CORS: {enabled: true, allowOrigins: 'https://a.example.com, https://b.example.com', allowCredentials: true}"))
	route := s.There("virtualservice/catalog")
	assert.Equal(t, "api.example.com", env.Field(route, ".spec.hosts[*]"))
	assert.Equal(t, "networking.istio.io/v1", route.GetManagedFields()[0].APIVersion)
	assert.Equal(t, "/v4 /v4/", env.Field(route, "{.spec.http[*].match[*].uri.exact} {.spec.http[*].match[*].uri.prefix}"))
	assert.Equal(t, "https://a.example.com https://b.example.com", env.Field(route, ".spec.http[*].corsPolicy.allowOrigins[*].exact"))

	nextSecond() // /v4x is no part of /v4 any more
	s.Apply(env.ExposedAPI("other", "/v4x", "hostname: api.example.com"))
	s.There("virtualservice/other")

	s.Apply(env.ExposedAPI("internal", "/metrics", "apiType: prometheus", "segment: managementFunction"))
	s.Says("exposedapi/internal", "Deployed", "True")
	assert.Nil(t, s.Get("virtualservice/internal"))
	assert.Nil(t, s.Get("servicemonitor/internal"), "its pods are annotated instead")

	s.Apply(env.ExposedAPI("limited", "/limited", `rateLimit: {enabled: true, limit: "100"}`, "apiKeyVerification: {enabled: true}"))
	s.Says("exposedapi/limited", "Routed", "False PolicyNotEnforced", "spec.rateLimit", "spec.apiKeyVerification")
	assert.Equal(t, "503", s.Field("virtualservice/limited", responses))
}

func TestAnAPIThatChangesItsTypeKeepsItsRouteAndLosesItsServiceMonitor(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "type")
	s.service("prodcatapi")
	s.Apply(env.ExposedAPI("catalog", "/metrics", "apiType: openmetrics", "segment: coreFunction",
		"basicAuth: {username: {name: login, key: user}, password: {name: login, key: pass}}"))
	monitor := s.There("servicemonitor/catalog")
	assert.Equal(t, "prodcatapi", env.Field(monitor, ".spec.selector.matchLabels.name"))
	assert.Equal(t, "/metrics user pass", env.Field(monitor, "{.spec.endpoints[*].path} {.spec.endpoints[*].basicAuth['username','password'].key}"))
	s.Says("exposedapi/catalog", "Monitored", "True ServiceMonitorInPlace")
	s.Patch("exposedapi/catalog", `{"spec":{"apiType":"openapi"}}`)
	s.Gone("servicemonitor/catalog")
	assert.NotNil(t, s.Get("virtualservice/catalog"))
}

func TestWhereADefinitionIsMissing(t *testing.T) {
	s := open(t, serve(t, env.CanvasCRD(t, "Component", "v1")), "incomplete")
	s.service("prodcatapi")
	time.Sleep(time.Second)
	const api, route = "exposedapis.v1beta4.oda.tmforum.org/metrics", "virtualservice/metrics"
	env.InstallCRDs(t, s.Config, env.CanvasCRD(t, "ExposedAPI", "v1beta4", "v1beta3")) // from before v1
	published := env.ExposedAPI("metrics", "/metrics", "apiType: prometheus", "segment: coreFunction")
	s.Apply(strings.Replace(published, "/v1\n", "/v1beta4\n", 1))
	s.Says(api, "Deployed", "False KindNotServed", "CustomResourceDefinition virtualservices.networking.istio.io",
		"CustomResourceDefinition servicemonitors.monitoring.coreos.com")
	s.Event("metrics", "KindNotServed")
	s.Says(api, "Routed", "False IstioNotInstalled")
	s.Says(api, "Monitored", "False PrometheusOperatorNotInstalled")

	env.InstallCRDs(t, s.Config, env.IstioCRDs(t))
	s.Becomes(route, ".metadata.ownerReferences[*].apiVersion", "oda.tmforum.org/v1beta4") // a missing ServiceMonitor blocks no route
	env.InstallCRDs(t, s.Config, env.ServiceMonitorCRD(t))
	s.There("servicemonitor/metrics")
	s.Says(api, "Deployed", "True")
	s.Says(api, "Routed", "False GatewayNotFound")
	s.Says(api, "Monitored", "True ServiceMonitorInPlace")

	s.Delete("crd/servicemonitors.monitoring.coreos.com") // it may go again, too
	s.Says(api, "Deployed", "False")
	uid := s.Field(route, ".metadata.uid")
	s.Delete(route)
	s.Changes(route, ".metadata.uid", uid)
}
