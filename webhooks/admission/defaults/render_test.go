package defaults_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	helmchart "helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

// refused is the prefix of render's result for a spec that the chart rejects.
const refused = "refused: "

var sharedChart = sync.OnceValues(func() (*helmchart.Chart, error) { return loader.Load(chartFolder) })

// render returns the objects that the chart renders for a spec, or its error.
func render(t testing.TB, spec map[string]any) string {
	t.Helper()
	chart, err := sharedChart()
	require.NoError(t, err)
	text, err := yaml.Marshal(spec)
	require.NoError(t, err)
	values, err := chartutil.ReadValues(text)
	require.NoError(t, err)
	release := chartutil.ReleaseOptions{Name: "gw", Namespace: "ns", Revision: 1, IsInstall: true}
	top, err := chartutil.ToRenderValues(chart, values, release, chartutil.DefaultCapabilities)
	if err != nil {
		return refused + err.Error()
	}
	files, err := engine.Render(chart, top)
	if err != nil {
		return refused + err.Error()
	}
	var out strings.Builder
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintf(&out, "# %s\n%s\n", name, files[name])
	}
	return out.String()
}

// requireKept requires that no value was replaced. An empty list of users counts as absent.
func requireKept(t *testing.T, before, after any, path string) {
	t.Helper()
	was, isMap := before.(map[string]any)
	if !isMap {
		require.Equal(t, before, after, path)
		return
	}
	for name, value := range was {
		if list, isList := value.([]any); !isList || len(list) > 0 {
			requireKept(t, value, after.(map[string]any)[name], path+"."+name)
		}
	}
}

const license = `license: {accept: true, use: production, license: L-EYGU-PVGRBC}, version: 10.6.0.1`

// TestRenderingIsTheSameAfterDefaulting also checks that defaulting replaces no value and is idempotent.
func TestRenderingIsTheSameAfterDefaulting(t *testing.T) {
	t.Parallel()
	for name, spec := range map[string]string{
		"a minimal service":                       ``,
		"an empty list of users":                  `users: []`,
		"a probe with scalars":                    `livenessProbe: {initialDelaySeconds: 0, periodSeconds: 7}, readinessProbe: {failureThreshold: 9}`,
		"a probe with another handler":            `livenessProbe: {tcpSocket: {port: 9090}}, readinessTimeoutSeconds: 600`,
		"an empty affinity":                       `affinity: {}`,
		"an affinity of the user":                 `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}`,
		"a CPU request as a number":               `resources: {requests: {cpu: 2}}`,
		"a CPU request as text":                   `resources: {requests: {cpu: 2500m}}`,
		"a CPU limit below the default":           `resources: {limits: {cpu: "1.5"}}`,
		"a memory request above the default":      `resources: {requests: {memory: 16Gi}}`,
		"memory in bytes":                         `resources: {limits: {memory: 3221225472}}`,
		"a health check":                          `healthCheck: {}`,
		"a health check port":                     `healthCheck: {probe: {port: 8001}}`,
		"a watchdog":                              `healthCheck: {watchdog: {enabled: true}}`,
		"a watchdog with a short timeout":         `healthCheck: {watchdog: {enabled: true, hardTimeoutSeconds: 30}}`,
		"a watchdog with a long soft":             `healthCheck: {watchdog: {enabled: true, softTimeoutSeconds: 90}}`,
		"a watchdog and a probe":                  `healthCheck: {watchdog: {enabled: true, hardTimeoutSeconds: 100}}, livenessProbe: {periodSeconds: 3}`,
		"a watchdog and a threshold of zero":      `healthCheck: {watchdog: {enabled: true}}, livenessProbe: {failureThreshold: 0}`,
		"a watchdog that is off":                  `healthCheck: {watchdog: {enabled: false, hardTimeoutSeconds: 20}}`,
		"an empty snmp":                           `snmp: {}`,
		"an snmp agent":                           `snmp: {config: {}}`,
		"an snmp exporter":                        `snmp: {exporter: {enabled: true}, generator: {config: c}}`,
		"an autoscaler":                           `podAutoScaling: {method: HPA, hpa: {maxReplicas: 4}}`,
		"an autoscaler by memory":                 `podAutoScaling: {method: HPA, hpa: {maxReplicas: 4, targetMemoryUtilizationPercentage: 70}}`,
		"refused: an autoscaler without a target": `podAutoScaling: {method: HPA, hpa: {maxReplicas: 4, targetCPUUtilizationPercentage: 0}}`,
		"a vertical autoscaler":                   `podAutoScaling: {method: VPA, vpa: {}}`,
		"automatic updates":                       `updateStrategy: {mode: automatic}`,
		"automatic updates with all history":      `updateStrategy: {mode: automatic, rolloutHistoryLimit: 0}`,
		"manual updates":                          `updateStrategy: {mode: manual, partition: 2}`,
		"a watchdog and scalars of a probe":       `healthCheck: {probe: {port: 8000}, watchdog: {enabled: true, softTimeoutSeconds: 100}}, livenessProbe: {periodSeconds: 7, initialDelaySeconds: 0}`,
		"refused: a limit below a request":        `resources: {requests: {cpu: "8", memory: 5368709120}, limits: {cpu: "0.5", memory: 4G}}`,
		"a health check and a handler":            `healthCheck: {watchdog: {enabled: true}}, livenessProbe: {exec: {command: [a]}}, readinessProbe: {exec: {command: [a]}}`,
		"no replicas":                             `replicas: 0`,
		"FIPS mode":                               `cryptoMode: fips-140-3-l1, rbm: {}`,
		"as root":                                 `runAsRoot: true, debug: true`,
		"pull secrets":                            `imagePullSecrets: [s]`,
	} {
		refuses := strings.HasPrefix(name, "refused")
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			object := service(t, "v1beta3", `{`+license+`, `+spec+`}`)
			before := render(t, object["spec"].(map[string]any))
			require.Equal(t, refuses, strings.HasPrefix(before, refused), "%.300s", before)

			filled := runtime.DeepCopyJSON(object)
			require.NoError(t, defaults.Object(filled, chartDefaults(t)))
			requireKept(t, object["spec"], filled["spec"], "spec")
			if after := render(t, filled["spec"].(map[string]any)); !refuses || !strings.HasPrefix(after, refused) { // messages may differ
				require.Equal(t, before, after)
			}
			again := runtime.DeepCopyJSON(filled)
			require.NoError(t, defaults.Object(again, chartDefaults(t)))
			require.Equal(t, filled, again)
		})
	}
}

// TestDefaultsOfOldVersionsDoNotReplaceWhatTheyCannotShow reads and writes a service in an old version.
func TestDefaultsOfOldVersionsDoNotReplaceWhatTheyCannotShow(t *testing.T) {
	t.Parallel()
	for _, version := range []string{"v1beta1", "v1beta2"} {
		for _, resources := range []string{
			`{requests: {cpu: 500m}}`, `{limits: {cpu: 600m}}`, `{requests: {cpu: 4500m, memory: 3221225472}}`, `{requests: {cpu: "8"}}`,
		} {
			stored := service(t, "v1beta3", `{`+license+`, resources: `+resources+`}`)
			raw, err := json.Marshal(stored)
			require.NoError(t, err)
			shown, err := conversion.Converter{}.ConvertObject(raw, "datapower.ibm.com/"+version)
			require.NoError(t, err)
			written, err := defaults.JSON(shown, nil, chartDefaults(t))
			require.NoError(t, err)
			back := toHub(t, parse(t, string(written)))
			assert.Equal(t, render(t, stored["spec"].(map[string]any)), render(t, back["spec"].(map[string]any)), "%s %s", version, resources)
		}
	}
}

func toHub(t *testing.T, object map[string]any) map[string]any {
	t.Helper()
	raw, err := yaml.Marshal(object)
	require.NoError(t, err)
	raw, err = yaml.YAMLToJSON(raw)
	require.NoError(t, err)
	// The chart's schema requires a licence ID, which old versions lack.
	converter := conversion.Converter{LicenseID: func(string, string) string { return "L-EYGU-PVGRBC" }}
	raw, err = converter.ConvertObject(raw, "datapower.ibm.com/v1beta3")
	require.NoError(t, err)
	return parse(t, string(raw))
}

// A service without a CPU limit was stored through v1beta2, or without the webhook.
func TestAnUpdateThatKeepsTheSpecKeepsTheRenderedObjects(t *testing.T) {
	t.Parallel()
	for _, resources := range []string{
		`{}`, `{requests: {cpu: 100m}}`, `{requests: {cpu: 0.25}, limits: {memory: 5Gi}}`, `{requests: {cpu: 500m}}`,
		`{requests: {cpu: 100m}, limits: {cpu: 500m}}`, `{limits: {cpu: 600m}}`,
	} {
		stored := service(t, "v1beta3", `{`+license+`, resources: `+resources+`}`)
		updated := runtime.DeepCopyJSON(stored)
		require.NoError(t, defaults.Update(updated, stored, chartDefaults(t)))
		before, after := stored["spec"].(map[string]any), updated["spec"].(map[string]any)
		assert.Equal(t, render(t, before), render(t, after), resources)
	}
}
