// SPDX-License-Identifier: Apache-2.0

//go:build slow

package chart_test

import (
	"maps"
	"sort"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// ignored are the fields of the spec that are accepted and have no effect on the objects. NOTES.txt warns of them.
var ignored = map[string]bool{
	"createServiceBinding":   true,
	"readOnlyRootFilesystem": true,
	"odTracing":              true,
	"jaegerTracing":          true,
	"storage[].volumeMode":   true,
}

// operators are the fields whose effect is not in what the chart renders but in what the operator does beside it;
// its tests show it.
var operators = map[string]bool{
	"storage[].deleteClaim":   true, // helm-operator/datapowerservice/claims
	"readinessTimeoutSeconds": true, // sidecar/monitor
	// sidecar/rollout
	"rolloutGate.timeoutSeconds": true, "rolloutGate.ignore[].domain": true, "rolloutGate.ignore[].class": true,
	"rolloutGate.ignore[].name": true, "updateStrategy.rolloutHistoryLimit": true,
	"rolloutGate.soakSeconds": true, "rolloutGate.autoPromote": true, // sidecar/gate
	"rolloutGate.requests": true, // internal/rollout/gaterequest
}

// passedOn are fields of Kubernetes types, which reach the pod as they are. One effect stands for all fields within.
var passedOn = map[string]bool{
	"affinity": true, "livenessProbe": true, "readinessProbe": true, "lifecycle": true, "tolerations[]": true,
	"env[].valueFrom": true, "storage[].selector": true,
	"topologySpreadConstraints": true, "expose.loadBalancerSourceRanges": true,
	"extraInitContainers": true, "extraVolumeMounts": true, "extraVolumes": true,
}

// alternatives are values that a field may have instead: none, the others of an enumeration, a longer or larger one.
func alternatives(schema apiextensionsv1.JSONSchemaProps, value any) []any {
	out := []any{nil}
	for _, allowed := range schema.Enum {
		out = append(out, strings.Trim(string(allowed.Raw), `"`))
	}
	switch value := value.(type) {
	case string:
		out = append(out, value+"1")
	case float64:
		out = append(out, value+1)
	case bool:
		out = append(out, !value)
	case map[string]any:
		out = append(out, map[string]any{})
	}
	return out
}

// eachField visits the fields of a spec that have no fields of their own, by the paths of leaves.
func eachField(
	path string, schema apiextensionsv1.JSONSchemaProps, value any, replace func(any),
	visit func(string, []any, func(any)),
) {
	items, isList := value.([]any)
	fields, isMap := value.(map[string]any)
	switch {
	case value == nil || ignored[path]:
	case isList && !passedOn[path]:
		for i, item := range items {
			eachField(path+"[]", *schema.Items.Schema, item, func(v any) { items[i] = v }, visit)
		}
	case isMap && !passedOn[path] && len(schema.Properties) > 0:
		for name, field := range schema.Properties {
			below := strings.TrimPrefix(path+"."+name, ".")
			eachField(below, field, fields[name], func(v any) { fields[name] = v }, visit)
		}
	default:
		visit(leaves(path, schema)[0], alternatives(schema, value), replace)
		replace(value)
	}
}

// The golden files of testdata/values show which effect a field has.
func TestEveryFieldOfTheSpecHasAnEffect(t *testing.T) {
	effective := map[string]bool{
		"license.accept":                   true, // TestALicenceMustBeAccepted
		"domains[].passwordMap[].generate": true, // the chart refuses an alias without it or a Secret

		"expose.ports[].route.parentRefs[].group": true, // its only value is the default
		"extraVolumes": true, // The fixture's mounts need the volumes, and its golden file shows them.
		"expose.type":  true, // the fixture's other fields allow no other type, and its golden file shows the type
	}
	routes := []string{"gateway.networking.k8s.io/v1/HTTPRoute", "gateway.networking.k8s.io/v1/TLSRoute"}
	for name, f := range fixtures(t) {
		rendered := func() map[string]string {
			assembled, err := f.assemble(t)
			if err != nil {
				return nil // the operator refuses the alternative
			}
			files, err := renderFiles(loadChart(t), f.release, assembled, routes...)
			if err != nil {
				return nil // the chart refuses the alternative
			}
			maps.DeleteFunc(files, func(file, _ string) bool { return strings.HasSuffix(file, "NOTES.txt") })
			return files
		}
		before := rendered()
		require.NotNil(t, before, name)
		eachField("", specSchema(t), f.values, func(any) {}, func(path string, others []any, replace func(any)) {
			for _, other := range others {
				if !effective[path] {
					replace(other)
					after := rendered()
					effective[path] = after != nil && !maps.Equal(before, after)
				}
			}
		})
	}
	for _, path := range leaves("", specSchema(t)) {
		list, _, _ := strings.Cut(path, "[]") // A list in operators stands for the fields of its entries.
		assert.True(t, effective[path] || ignored[path] || operators[path] || operators[list],
			"%s changes nothing: set it in a file of testdata/values", path)
	}
}

// leaves are the paths of the fields of a schema that have no fields of their own: lists end in [], maps in {}.
func leaves(path string, schema apiextensionsv1.JSONSchemaProps) []string {
	if passedOn[path] || ignored[path] {
		return []string{path}
	}
	if schema.Items != nil && schema.Items.Schema != nil {
		return leaves(path+"[]", *schema.Items.Schema)
	}
	if len(schema.Properties) == 0 {
		if schema.Type == "object" {
			path += "{}"
		}
		return []string{path}
	}
	var found []string
	for name, field := range schema.Properties {
		found = append(found, leaves(strings.TrimPrefix(path+"."+name, "."), field)...)
	}
	sort.Strings(found)
	return found
}
