// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"encoding/json"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func fields(t testing.TB, text string) (parsed map[string]any) {
	t.Helper()
	require.NoError(t, utilyaml.Unmarshal([]byte(text), &parsed))
	return parsed
}

func fieldsIn(t testing.TB, path string) map[string]any {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return fields(t, string(text))
}

// examples returns some values for each top-level field of the spec. It fails if a new field has none.
func examples(t *testing.T) map[string][]any {
	t.Helper()
	specs := []map[string]any{
		fieldsIn(t, "../../api/datapower/testdata/datapowerservice-v1beta3.yaml")["spec"].(map[string]any),
		fieldsIn(t, "../../test/chart/testdata/values/full.yaml"),
		fieldsIn(t, "../../test/chart/testdata/values/horizontal.yaml"),
		fields(t, "{rolloutGate: {}, snmp: {}, labels: {}, peering: [], users: [], debug: false, replicas: 0}"),
		fields(t, "{rolloutGate: {ignore: []}, livenessProbe: {exec: {command: []}}}"),
		fields(t, "{rolloutGate: {ignore: [{name: a}]}, livenessProbe: {exec: {command: [a]}}}"),
	}
	found := map[string][]any{}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[v1beta3.DataPowerServiceSpec]()) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		for _, spec := range specs {
			if value, has := spec[name]; has {
				found[name] = append(found[name], value)
			}
		}
		require.NotEmpty(t, found[name], "add an example of spec.%s", name)
	}
	return found
}

// seenByChart returns the spec in the values that Helm gives to the templates.
func seenByChart(t require.TestingT, service *config.Service, defaults, stored map[string]any) string {
	given, err := service.Overrides.Merge(stored, nil)
	require.NoError(t, err)
	seen, err := chartutil.CoalesceValues(&chart.Chart{Metadata: &chart.Metadata{}, Values: defaults}, given)
	require.NoError(t, err)
	if users, _ := seen["users"].([]any); len(users) == 0 { // as templates/_domains.tpl does
		seen["users"], _, _ = unstructured.NestedFieldNoCopy(seen, "defaults", "users")
	}
	var spec v1beta3.DataPowerServiceSpec
	require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(seen, &spec))
	return encoded(t, spec)
}

func encoded(t require.TestingT, value any) string {
	text, err := json.Marshal(value)
	require.NoError(t, err)
	return string(text)
}

func TestEveryFieldOfTheEffectiveSpecIsWhatTheChartSees(t *testing.T) {
	own := fieldsIn(t, serviceChart+"/values.yaml")
	own["catalogue"] = map[string]any{} // it is large, and no part of the spec
	for name, values := range examples(t) {
		// A nil value stands for an absent field.
		choices := append([]any{nil}, values...)
		with := func(base map[string]any, value any) map[string]any {
			if base = maps.Clone(base); value != nil {
				base[name] = value
			}
			return base
		}
		for _, chartValue := range choices {
			for _, override := range choices {
				defaults := with(own, chartValue)
				service, err := config.NewService(defaults, with(map[string]any{}, override), nil)
				require.NoError(t, err)
				for _, stored := range choices {
					checkEffectiveSpec(t, service, defaults, with(map[string]any{}, stored))
				}
			}
		}
	}
}

// checkEffectiveSpec checks the unstructured service of the helm-operator and the typed service of the sidecar.
func checkEffectiveSpec(t *testing.T, service *config.Service, defaults, stored map[string]any) {
	t.Helper()
	want := seenByChart(t, service, defaults, stored)
	before := encoded(t, []any{stored, service.Values})

	decoded, err := service.Decode(&unstructured.Unstructured{Object: map[string]any{"spec": stored}})
	require.NoError(t, err)
	require.JSONEq(t, want, encoded(t, decoded.Spec), "stored: %v", stored)
	require.Equal(t, before, encoded(t, []any{stored, service.Values}), "the inputs are only read")

	if probe, _ := stored["livenessProbe"].(map[string]any); probe["initialDelaySeconds"] == int64(0) {
		return // the Go type loses this zero, as the comment of Effective says
	}
	// The API server stores no service without these fields.
	complete := fields(t, "{license: {accept: true, use: production, license: L-EYGU-PVGRBC}, version: 10.6-lts}")
	maps.Copy(complete, stored)
	typed := &v1beta3.DataPowerService{}
	require.NoError(t, json.Unmarshal([]byte(encoded(t, complete)), &typed.Spec))
	unchanged := typed.DeepCopy()
	effective, err := service.Effective(typed)
	require.NoError(t, err)
	require.JSONEq(t, seenByChart(t, service, defaults, complete), encoded(t, effective.Spec), "stored: %v", stored)
	require.Equal(t, unchanged, typed, "the stored service is only read")
}

func TestOverridesOfNestedFieldsAreWhatTheChartSees(t *testing.T) {
	defaults := fields(t, `{catalogue: {}, rolloutGate: {timeoutSeconds: 5, ignore: [{name: a}]}, labels: {a: b},
  env: [{name: A, value: a}, {name: B}]}`)
	specs := []string{"{}", "{rolloutGate: {timeoutSeconds: 7}, labels: {c: d}}", "{env: [{name: C, value: c}]}"}
	paths := map[string]any{
		"rolloutGate.timeoutSeconds": 9, "rolloutGate.ignore": nil, "labels.a": nil, "labels.e": "f",
		"env[0].name": "D", "updateStrategy.mode": "manual",
	}
	rapid.Check(t, func(r *rapid.T) {
		overrides := map[string]any{}
		for _, path := range slices.Sorted(maps.Keys(paths)) {
			if rapid.Bool().Draw(r, path) {
				overrides[path] = paths[path]
			}
		}
		service, err := config.NewService(defaults, overrides, nil)
		require.NoError(r, err)
		stored := fields(t, rapid.SampledFrom(specs).Draw(r, "spec"))
		got, err := service.Decode(&unstructured.Unstructured{Object: map[string]any{"spec": stored}})
		require.NoError(r, err)
		require.JSONEq(r, seenByChart(r, service, defaults, stored), encoded(r, got.Spec))
	})
}

func TestOnlyValuesThatControllersDecideFromCountAsAChange(t *testing.T) {
	before, err := withServiceValues("")
	require.NoError(t, err)
	for values, same := range map[string]bool{
		mirrored:                       true,
		"defaults: {drainSeconds: 10}": true,
		"rolloutGate: {}":              false,
		"readinessTimeoutSeconds: 100": false,
		"defaults: {startupProbe: {failureThreshold: 360}}":                          false,
		"defaults: {updateStrategy: {rolloutHistoryLimit: 3}}":                       false,
		"defaults: {users: [{name: a, passwordSecret: a, accessLevel: privileged}]}": false,
	} {
		after, err := withServiceValues(values)
		require.NoError(t, err)
		assert.Equal(t, same, before.Service.DecidesLike(after.Service), values)
	}
}
