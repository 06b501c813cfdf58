// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package chart_test tests what an administrator's null does to each default of the charts. The operator's renderer
// renders the charts, and a real API server judges the objects.
package chart_test

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

// repository is the top of the repository, seen from this package.
const repository = "../../../../"

// relyingOnDefaults are specs that switch features on, and leave their settings to the chart.
var relyingOnDefaults = []string{
	"license: {accept: true, use: production}",
	`{license: {accept: true, use: nonproduction}, healthCheck: {watchdog: {enabled: true}},
	  snmp: {exporter: {enabled: true}}, podAutoScaling: {method: HPA, hpa: {minReplicas: 2, maxReplicas: 3}}}`,
	`{license: {accept: true, use: developers}, runAsRoot: true,
	  snmp: {exporter: {enabled: true}, generator: {config: a}}}`,
	"{license: {accept: true, use: developers-limited}, podAutoScaling: {method: VPA}}",
}

// keysOfDefaults returns the keys that lead to each value that is not null.
func keysOfDefaults(values map[string]any, above ...string) (all [][]string) {
	for _, key := range slices.Sorted(maps.Keys(values)) {
		if values[key] != nil {
			keys := append(slices.Clone(above), key)
			below, _ := values[key].(map[string]any)
			all = append(append(all, keys), keysOfDefaults(below, keys...)...)
		}
	}
	return all
}

// withNull loads new chart values with one null, as the operator does.
func withNull(t *testing.T, file string, keys []string) (*config.Config, error) {
	t.Helper()
	given := map[string]any{}
	require.NoError(t, unstructured.SetNestedField(given, nil, keys...))
	text, err := json.Marshal(given)
	require.NoError(t, err)
	site := config.ChartValues{file: string(text)}
	loaded, err := config.LoadWith(repository+"watches.yaml", func(string) string { return "" }, site)
	if err != nil {
		return nil, err
	}
	return loaded, cmp.Or(defaults.Validate(loaded.Service), site.RefuseNewNulls(nil))
}

func load(t *testing.T, files []*loader.BufferedFile) *render.Chart {
	t.Helper()
	chart, err := render.LoadFiles(files)
	require.NoError(t, err)
	return chart
}

// renderWith renders a spec. A later text of the spec replaces the top-level keys of the earlier texts.
func renderWith(t *testing.T, chart *render.Chart, spec ...string) []*unstructured.Unstructured {
	t.Helper()
	capabilities := chartutil.DefaultCapabilities.Copy()
	capabilities.KubeVersion = chartutil.KubeVersion{Version: "v1.36.3", Major: "1", Minor: "36"}
	capabilities.APIVersions = slices.Concat(capabilities.APIVersions, chartutil.VersionSet{
		"autoscaling.k8s.io/v1/VerticalPodAutoscaler", "networking.istio.io/v1/VirtualService",
		"monitoring.coreos.com/v1/ServiceMonitor",
	})
	request := render.Request{Name: "gw", Namespace: "default", Capabilities: capabilities}
	for _, text := range spec {
		require.NoError(t, yaml.Unmarshal([]byte(text), &request.Values))
	}
	rendered, err := chart.Render(request)
	require.NoError(t, err)
	return rendered.Objects
}

// specOf returns the spec of the first object of a kind, or nil.
func specOf(objects []*unstructured.Unstructured, kind string) map[string]any {
	for _, object := range objects {
		if object.GetKind() == kind {
			return object.Object["spec"].(map[string]any)
		}
	}
	return nil
}

func podOf(t *testing.T, objects []*unstructured.Unstructured) map[string]any {
	t.Helper()
	pod, found, err := unstructured.NestedMap(specOf(objects, "StatefulSet"), "template", "spec")
	require.NoError(t, err)
	require.True(t, found)
	return pod
}

func TestNullForEachDefaultIsHarmlessOrRefusedByName(t *testing.T) {
	e := env.New(t, cluster.Options{}, repository+"config/crd/bases", repository+"test/chart/testdata/crds")
	server := client.WithFieldValidation(e.Kube, metav1.FieldValidationStrict)
	shipped, err := loader.Load(repository + "helm-charts/datapowerservice")
	require.NoError(t, err)
	tried := map[string]bool{}
	tryOnce := func(t *testing.T, object *unstructured.Unstructured) {
		text, err := object.MarshalJSON()
		require.NoError(t, err)
		if !tried[string(text)] {
			tried[string(text)] = true
			configuration := client.ApplyConfigurationFromUnstructured(object.DeepCopy())
			assert.NoError(t, server.Apply(t.Context(), configuration, client.FieldOwner("test"), client.DryRunAll))
		}
	}
	for _, keys := range keysOfDefaults(shipped.Values) {
		t.Run(strings.Join(keys, "."), func(t *testing.T) {
			loaded, err := withNull(t, config.ServiceValuesKey, keys)
			if err != nil {
				assertNames(t, err, keys)
				return
			}
			assertCompleteSettings(t, loaded.Service)
			chart := load(t, loaded.Service.ChartFiles)
			for _, spec := range relyingOnDefaults {
				objects := renderWith(t, chart, "version: 10.6.0.11", spec)
				assertProtections(t, objects)
				for _, object := range objects {
					tryOnce(t, object)
				}
			}
		})
	}
}

func assertNames(t *testing.T, err error, keys []string) {
	t.Helper()
	name := keys[len(keys)-1]
	if keys[0] == "operator" { // The whole section is refused.
		name = keys[0]
	}
	assert.ErrorContains(t, err, name)
	assert.NotContains(t, err.Error(), "templates/", "the message is about a value, not a template")
}

func assertCompleteSettings(t *testing.T, service *config.Service) {
	t.Helper()
	s, err := gatewayconfig.SettingsFrom(service.Values)
	require.NoError(t, err)
	for _, setting := range []any{
		s.HealthCheckListener, s.SNMPAgent.Community, s.Defaults.Users,
		s.Defaults.HealthCheck.LogLevel, s.Defaults.HealthCheck.HardTimeoutSeconds,
	} {
		assert.NotZero(t, setting, "%+v", s)
	}
}

// assertProtections checks what the API server would accept, although clients or administrators would suffer.
func assertProtections(t *testing.T, objects []*unstructured.Unstructured) {
	t.Helper()
	pod := podOf(t, objects)
	assert.EqualValues(t, 60, pod["terminationGracePeriodSeconds"])
	gateway := pod["containers"].([]any)[0].(map[string]any)
	preStop, _, _ := unstructured.NestedFieldNoCopy(gateway, "lifecycle", "preStop")
	assert.NotNil(t, preStop)
	threshold, _, _ := unstructured.NestedFieldNoCopy(gateway, "startupProbe", "failureThreshold")
	assert.EqualValues(t, 180, threshold)
	if budget := specOf(objects, "PodDisruptionBudget"); budget != nil {
		assert.NotNil(t, budget["maxUnavailable"])
	}
}

func TestNullForTheDefaultAffinityOmitsTheField(t *testing.T) {
	const spec = `{license: {accept: true, license: L-EYGU-PVGRBC, use: nonproduction}, version: 10.6.0.1,
	  users: [{name: admin, passwordSecret: admin-credentials, accessLevel: privileged}]}`
	loaded, err := withNull(t, config.ServiceValuesKey, []string{"defaults", "affinity"})
	require.NoError(t, err)
	chart := load(t, loaded.Service.ChartFiles)
	assert.NotContains(t, podOf(t, renderWith(t, chart, spec)), "affinity")
	assert.Contains(t, podOf(t, renderWith(t, chart, spec, "affinity: {}")), "affinity")
}

func TestNullForEachDefaultOfAPIsChangesNothingOrIsRefusedByName(t *testing.T) {
	const spec = "{implementation: orders, path: /orders, port: 8080, apiType: prometheus, segment: coreFunction}"
	shipped, err := loader.Load(repository + "helm-charts/exposedapi")
	require.NoError(t, err)
	unchanged, err := config.Load(repository+"watches.yaml", func(string) string { return "" })
	require.NoError(t, err)
	want := renderWith(t, load(t, unchanged.Watches[1].ChartFiles), spec)
	require.Len(t, want, 2)
	for _, keys := range keysOfDefaults(shipped.Values) {
		loaded, err := withNull(t, config.APIValuesKey, keys)
		if err != nil {
			assertNames(t, err, keys)
			continue
		}
		assert.Equal(t, unchanged.APIs, loaded.APIs, keys)
		assert.Equal(t, want, renderWith(t, load(t, loaded.Watches[1].ChartFiles), spec), keys)
	}
}
