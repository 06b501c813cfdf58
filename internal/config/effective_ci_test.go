// SPDX-License-Identifier: Apache-2.0

//go:build slow

package config_test

import (
	"encoding/json"
	"maps"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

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
