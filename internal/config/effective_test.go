// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"encoding/json"
	"maps"
	"slices"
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

// seenByChart returns the spec in the values that Helm gives to the templates.
func seenByChart(t require.TestingT, service *config.Service, defaults, stored map[string]any) string {
	given, err := service.Overrides.Merge(stored, nil)
	require.NoError(t, err)
	defaults = config.WithoutReplacedHandlers(defaults, given) // as the package render does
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
