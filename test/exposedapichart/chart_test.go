// SPDX-License-Identifier: Apache-2.0

// Package exposedapichart_test renders the chart exposedapi as the operator does: the spec of a resource, what the operator
// adds, and the overrides of watches.yaml, expanded from an environment.
package exposedapichart_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	"pgregory.net/rapid"
	sigsyaml "sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

const repository = "../.."

// served is what the API server of a complete cluster offers.
var served = chartutil.VersionSet{
	"networking.istio.io/v1alpha3/VirtualService", "networking.istio.io/v1beta1/VirtualService", "networking.istio.io/v1/VirtualService",
	"monitoring.coreos.com/v1/ServiceMonitor",
}

// bench is the chart with the overrides of watches.yaml.
type bench struct {
	chart     *render.Chart
	overrides map[string]any
}

func newBench(t testing.TB) bench {
	t.Helper()
	configured, err := config.Load(filepath.Join(repository, "watches.yaml"), os.Getenv)
	require.NoError(t, err)
	for _, w := range configured.Watches {
		if w.Kind == oda.KindExposedAPI {
			src, err := render.Load(w.ChartPath)
			require.NoError(t, err)
			return bench{chart: src, overrides: w.OverrideValues}
		}
	}
	require.Fail(t, "watches.yaml has no ExposedAPI")
	return bench{}
}

// render returns the objects that a resource becomes in the environment of the process.
func (b bench) render(cr *unstructured.Unstructured, offered chartutil.VersionSet, operator map[string]any) ([]*unstructured.Unstructured, error) {
	overrides, err := config.ParseOverrides(b.overrides, nil)
	if err != nil {
		return nil, err
	}
	labels := map[string]any{}
	for k, v := range cr.GetLabels() {
		labels[k] = v
	}
	known := map[string]any{"name": cr.GetName(), "labels": labels}
	for k, v := range operator {
		known[k] = v
	}
	spec, _, err := unstructured.NestedMap(cr.Object, "spec")
	if err != nil {
		return nil, err
	}
	vals, err := overrides.Merge(spec, map[string]any{"operator": known})
	if err != nil {
		return nil, err
	}
	caps := chartutil.DefaultCapabilities.Copy()
	caps.APIVersions = offered
	caps.KubeVersion = chartutil.KubeVersion{Version: "v1.36.0", Major: "1", Minor: "36"}
	out, err := b.chart.Render(render.Request{Name: cr.GetName(), Namespace: cr.GetNamespace(), Values: vals, Capabilities: caps})
	return out.Objects, err
}

func resource(t testing.TB, text string) *unstructured.Unstructured {
	t.Helper()
	cr := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(text), &cr.Object))
	if cr.GetNamespace() == "" {
		cr.SetNamespace("components")
	}
	return cr
}

// api1 is the API of upstream's test CREATE_APISTATUS_1, api2 that of CREATE_APISTATUS_2, with further fields.
func api1(t testing.TB, fields string) *unstructured.Unstructured {
	return resource(t, `
apiVersion: oda.tmforum.org/v1
kind: ExposedAPI
metadata: {name: catalog, labels: {oda.tmforum.org/componentName: prdcat3}}
spec: {name: catalog, apiType: openapi, implementation: prodcatapi, path: /prdcat3/v4, port: 8080, `+fields+`}`)
}

func api2(t testing.TB, fields string) *unstructured.Unstructured {
	return resource(t, `
apiVersion: oda.tmforum.org/v1
kind: ExposedAPI
metadata: {name: metrics}
spec: {name: metrics, apiType: prometheus, implementation: prdcat3-sm, path: /prdcat3/metrics, port: 4000, `+fields+`}`)
}

// likeUpstream sets the variables that give the routes of upstream's operator.
func likeUpstream(t *testing.T) {
	t.Setenv("APIOPERATORISTIO_SEGMENTSAFEPREFIX", "false")
	t.Setenv("APIOPERATORISTIO_CORS", "false")
	t.Setenv(oda.EnvPolicies, "ignore")
	t.Setenv(oda.EnvInternalSegments, oda.SegmentSecurity)
}

// The objects are those of upstream's operator for the same resources.
func TestTheGoldenTable(t *testing.T) {
	likeUpstream(t)
	b := newBench(t)
	for name, c := range map[string]struct {
		cr  *unstructured.Unstructured
		env map[string]string
	}{
		"_1":                         {api1(t, ""), nil},
		"_1 PUBLICHOSTNAME=10.1.2.3": {api1(t, ""), map[string]string{"APIOPERATORISTIO_PUBLICHOSTNAME": "10.1.2.3"}},
		"_4 with a public name and a gateway": {api1(t, "specification: [{url: x}]"), map[string]string{
			"APIOPERATORISTIO_PUBLICHOSTNAME": "components.example.com", "APIOPERATORISTIO_COMPONENTGATEWAY": "canvas/component-gateway"}},
		"_2 ServiceMonitor":         {api2(t, ""), nil},
		"_2 DataDogAnnotation":      {api2(t, ""), map[string]string{"OPENMETRICS_IMPLEMENTATION": "DataDogAnnotation"}},
		"_2 PrometheusAnnotations":  {api2(t, ""), map[string]string{"OPENMETRICS_IMPLEMENTATION": "prometheusannotations"}},
		"_2 + basicAuth + hostname": {api2(t, "hostname: api.example.com, basicAuth: {username: {name: a, key: b}}"), nil},
	} {
		t.Run(name, func(t *testing.T) {
			for k, v := range c.env {
				t.Setenv(k, v)
			}
			objects, err := b.render(c.cr, served, nil)
			require.NoError(t, err)
			golden(t, name, objects)
		})
	}
}

var update = flag.Bool("update", false, "rewrite the golden files")

// golden compares what is rendered for a case of the table with its file in testdata/golden.
func golden(t *testing.T, name string, objects []*unstructured.Unstructured) {
	t.Helper()
	var documents []string
	for _, o := range objects {
		text, err := sigsyaml.Marshal(o.Object)
		require.NoError(t, err)
		documents = append(documents, string(text))
	}
	got := strings.Join(documents, "---\n")
	file := filepath.Join("testdata", "golden", strings.NewReplacer(" ", "-", "+", "and", "=", "-").Replace(strings.TrimPrefix(name, "_"))+".yaml")
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Equal(t, string(want), got, file)
}

func TestResourcesOfEveryVersionRender(t *testing.T) {
	likeUpstream(t)
	b := newBench(t)
	files, err := filepath.Glob("testdata/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			cr := resource(t, string(text))
			require.NoError(t, unstructured.SetNestedField(cr.Object, oda.SegmentCore, "spec", "segment"))
			objects, err := b.render(cr, served, nil)
			require.NoError(t, err)
			api := oda.Read(cr)
			if api.External() {
				assert.Empty(t, objects)
				return
			}
			want := 1
			if oda.Metrics(api.Type) {
				want = 2
			}
			require.Len(t, objects, want)
			rules := objects[want-1].Object["spec"].(map[string]any)["http"].([]any)
			assert.Equal(t, []any{map[string]any{"uri": map[string]any{"prefix": api.Path}}}, rules[0].(map[string]any)["match"])
		})
	}
}

// What operators of other gateways document in their resources hinders no route, as upstream.
func TestFieldsOfOtherOperatorsHinderNothing(t *testing.T) {
	b := newBench(t)
	for _, cors := range []string{"false", "true"} {
		t.Setenv("APIOPERATORISTIO_CORS", cors)
		for _, fields := range []string{
			`specification: "{\"openapi\": \"3.0.0\"}", rateLimit: {limit: 500, period: 30}, CORS: {allowOrigins: ["*"], allowMethods: [GET], maxAge: 60}`,
			`specification: {url: 'https://example.com/a.yaml'}, rateLimit: {enabled: true, identifier: IP, limit: '50', interval: pm}`,
			`id: TMF642, version: v4.0.0, required: true, specification: [{url: 'https://example.com/a.json', version: v4.0.0}]`,
			`rateLimit: 5, quota: [x], OASValidation: "on", apiKeyVerification: {enabled: 1}, resources: x, required: "1", segment: 7, developerUI: {}, apiSDO: TMForum`,
		} {
			want, err := b.render(api1(t, ""), served, nil)
			require.NoError(t, err)
			got, err := b.render(api1(t, fields), served, nil)
			require.NoError(t, err)
			assert.Equal(t, want, got, fields)
		}
	}
}

func TestTheVersionOfARouteIsTheOldestThatIsServed(t *testing.T) {
	b := newBench(t)
	for offered, want := range map[string]string{"v1alpha3 v1beta1 v1": "v1alpha3", "v1beta1 v1": "v1beta1", "v1": "v1", "": ""} {
		set := chartutil.VersionSet{"apps/v1/StatefulSet"} // Every cluster serves this kind.
		for _, v := range strings.Fields(offered) {
			set = append(set, "networking.istio.io/"+v+"/VirtualService")
		}
		objects, err := b.render(api1(t, ""), set, nil)
		require.NoError(t, err)
		if want == "" {
			assert.Empty(t, objects)
			continue
		}
		require.Len(t, objects, 1)
		assert.Equal(t, "networking.istio.io/"+want, objects[0].GetAPIVersion())
	}
}

// tmforum-oda/oda-canvas#92: without prometheus-operator metrics APIs had no route.
func TestWithoutTheKindServiceMonitorThereIsARouteAllTheSame(t *testing.T) {
	objects, err := newBench(t).render(api2(t, "segment: coreFunction"), served[:3], nil)
	require.NoError(t, err)
	require.Len(t, objects, 1)
	assert.Equal(t, "VirtualService", objects[0].GetKind())
}

func TestWhoLostItsPathIsMonitoredAndNotRouted(t *testing.T) {
	objects, err := newBench(t).render(api2(t, "segment: coreFunction"), served, map[string]any{"conflict": "x"})
	require.NoError(t, err)
	require.Len(t, objects, 1)
	assert.Equal(t, "ServiceMonitor", objects[0].GetKind())
}

func TestWhatARouteNeedsIsAskedForByName(t *testing.T) {
	b := newBench(t)
	for field, want := range map[string]string{
		"implementation": "spec.implementation: the name of a Service is required", "path": "spec.path: a path is required",
		"port": "spec.port: the port of the Service is required",
	} {
		cr := api1(t, "")
		unstructured.RemoveNestedField(cr.Object, "spec", field)
		_, err := b.render(cr, served, nil)
		require.ErrorIs(t, err, render.ErrRefused)
		assert.ErrorContains(t, err, want)
	}
}

// The URL would be nonsense, and no request would match.
func TestAPathThatNoRequestHasIsRefused(t *testing.T) {
	b := newBench(t)
	for _, path := range []string{"orders/v4", "https://example.com/orders", "/orders?all", "/orders#x", "/my orders"} {
		cr := api1(t, "")
		require.NoError(t, unstructured.SetNestedField(cr.Object, path, "spec", "path"))
		_, err := b.render(cr, served, nil)
		require.ErrorIs(t, err, render.ErrRefused, path)
		assert.ErrorContains(t, err, fmt.Sprintf("spec.path: %q is no path of a URL", path))
	}
}

// The gateway's pods may reach Services that the author of an API may not.
func TestOnlyServicesOfTheSameNamespaceAreExposed(t *testing.T) {
	b := newBench(t)
	for _, name := range []string{"ledger.bank", "ledger.bank.svc.cluster.local", "example.com", "*", "10.0.0.1", "Ledger"} {
		cr := api1(t, "")
		require.NoError(t, unstructured.SetNestedField(cr.Object, name, "spec", "implementation"))
		_, err := b.render(cr, served, nil)
		require.ErrorIs(t, err, render.ErrRefused, name)
		assert.ErrorContains(t, err, "is not the name of a Service in the namespace of the API")
	}
}

func TestCORS(t *testing.T) {
	b := newBench(t)
	t.Setenv("APIOPERATORISTIO_CORS", "true")
	policy := func(fields string) (any, error) {
		objects, err := b.render(api1(t, "CORS: {"+fields+"}"), served, nil)
		if err != nil {
			return nil, err
		}
		return objects[0].Object["spec"].(map[string]any)["http"].([]any)[0].(map[string]any)["corsPolicy"], nil
	}
	got, err := policy("enabled: true")
	require.NoError(t, err)
	assert.Equal(t, map[string]any{ // the defaults that ExposedAPI documents
		"allowOrigins": []any{map[string]any{"regex": ".*"}}, "allowMethods": []any{"GET", "POST", "HEAD", "OPTIONS"}, "maxAge": "1800s",
		"allowHeaders":     []any{"Origin", "Accept", "X-Requested-With", "Content-Type", "Access-Control-Request-Method", "Access-Control-Request-Headers"},
		"allowCredentials": false,
	}, got)
	got, err = policy(`enabled: true, allowCredentials: true, allowOrigins: " https://a.com,https://b.com ",
  handlePreflightRequests: {enabled: true, allowHeaders: "X-A, X-B", allowMethods: "GET, PUT", maxAge: 3600}`)
	require.NoError(t, err)
	assert.Equal(t, map[string]any{
		"allowOrigins": []any{map[string]any{"exact": "https://a.com"}, map[string]any{"exact": "https://b.com"}},
		"allowMethods": []any{"GET", "PUT"}, "allowHeaders": []any{"X-A", "X-B"}, "maxAge": "3600s", "allowCredentials": true,
	}, got)
	got, err = policy(`enabled: true, allowOrigins: ["https://a.com", "https://b.com"], handlePreflightRequests: {allowHeaders: [X-A], allowMethods: [GET]}`)
	require.NoError(t, err)
	assert.Equal(t, map[string]any{ // lists, as some write them
		"allowOrigins": []any{map[string]any{"exact": "https://a.com"}, map[string]any{"exact": "https://b.com"}},
		"allowMethods": []any{"GET"}, "allowHeaders": []any{"X-A"}, "maxAge": "1800s", "allowCredentials": false,
	}, got)
	got, err = policy("enabled: false, allowOrigins: x")
	require.NoError(t, err)
	assert.Nil(t, got)
	_, err = policy("enabled: true, allowCredentials: true")
	assert.ErrorContains(t, err, "spec.CORS.allowOrigins must name the origins")
	got, err = policy("enabled: true, handlePreflightRequests: {enabled: false, maxAge: 36000}") // as in upstream's reference components
	require.NoError(t, err)
	assert.Equal(t, "36000s", got.(map[string]any)["maxAge"])
}

// The operator decides with Go code who gets a route, and the chart writes it: both must see it alike.
func TestTheChartRoutesWhatTheOperatorDecidesAbout(t *testing.T) {
	b := newBench(t)
	for _, env := range []map[string]string{
		nil,
		{"APIOPERATORISTIO_SEGMENTSAFEPREFIX": "false", "APIOPERATORISTIO_INTERNALSEGMENTS": "securityFunction"},
		{"APIOPERATORISTIO_HOSTFROMSPEC": "true", "APIOPERATORISTIO_PUBLICHOSTNAME": "h", "APIOPERATORISTIO_COMPONENTGATEWAY": "c/g"},
	} {
		t.Run("", func(t *testing.T) {
			for k, v := range env {
				t.Setenv(k, v)
			}
			settings, err := config.ReadAPISettings(b.chart.Values(), b.overrides, nil)
			require.NoError(t, err)
			rapid.Check(t, func(rt *rapid.T) {
				cr := api1(t, "")
				for field, values := range map[string][]string{
					"path":           {"/", "//", "/a", "/a/", "/a/v4", `/a"b\c`, "/ä'{{x}}:"},
					"implementation": {"s", "<external>"}, "hostname": {"", "api.example.com", "API.example.com"},
					"segment": {"", "coreFunction", "managementFunction", "securityFunction"},
					"apiType": {"", "openapi", "prometheus"}, "apitype": {"", "openmetrics"},
				} {
					v := rapid.SampledFrom(values).Draw(rt, field)
					require.NoError(rt, unstructured.SetNestedField(cr.Object, v, "spec", field))
				}
				objects, err := b.render(cr, served[:3], nil)
				require.NoError(rt, err)
				a := oda.Read(cr)
				route, exposure := settings.Route(a)
				if exposure != oda.Routed {
					require.Empty(rt, objects)
					return
				}
				require.Len(rt, objects, 1)
				spec := objects[0].Object["spec"].(map[string]any)
				require.Equal(rt, []any{route.Hosts[0]}, spec["hosts"])
				require.Equal(rt, route.Gateway, oda.QualifiedGateway(spec["gateways"].([]any)[0].(string), cr.GetNamespace()))
				var matches []oda.Match
				for _, m := range spec["http"].([]any)[0].(map[string]any)["match"].([]any) {
					for kind, path := range m.(map[string]any)["uri"].(map[string]any) {
						matches = append(matches, oda.Match{Exact: kind == "exact", Path: path.(string)})
					}
				}
				require.Equal(rt, route.Matches, matches)
			})
		})
	}
}

func TestSettingsThatAreNotKnownStopTheProgram(t *testing.T) {
	b := newBench(t)
	for name, value := range map[string]string{
		"OPENMETRICS_IMPLEMENTATION": "Prometheus", "APIOPERATORISTIO_UNSUPPORTEDPOLICIES": "deny", "APIOPERATORISTIO_VIRTUALSERVICEVERSION": "v2",
		"APIOPERATORISTIO_INTERNALSEGMENTS": "other", "APIOPERATORISTIO_HOSTFROMSPEC": "perhaps",
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv(name, value)
			_, err := config.ReadAPISettings(b.chart.Values(), b.overrides, nil)
			require.ErrorIs(t, err, oda.ErrSettings)
		})
	}
}

func TestTheRulesOfLongerPathsStandFirst(t *testing.T) {
	longer := []any{map[string]any{"match": []any{map[string]any{"uri": map[string]any{"prefix": "/prdcat3/v4/hub"}}}, "route": []any{}}}
	objects, err := newBench(t).render(api1(t, ""), served, map[string]any{"longerPaths": longer})
	require.NoError(t, err)
	rules := objects[0].Object["spec"].(map[string]any)["http"].([]any)
	require.Len(t, rules, 2)
	assert.Equal(t, longer[0], rules[0])
}
