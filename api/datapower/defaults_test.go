// SPDX-License-Identifier: Apache-2.0

package datapower_test

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// constantOfField names the constant of each field that has a default in a CRD.
var constantOfField = map[string]string{
	"DataPowerMonitor v1beta2 .spec.lifecycleDebounceMs":            "DefaultLifecycleDebounceMs",
	"DataPowerMonitor v1beta2 .spec.metrics.enabled":                "DefaultMetricsEnabled",
	"DataPowerMonitor v1beta2 .spec.metrics.intervalSeconds":        "DefaultMetricsIntervalSeconds",
	"DataPowerMonitor v1beta2 .spec.monitorGatewayPeering":          "DefaultMonitorGatewayPeering",
	"DataPowerMonitor v1beta2 .spec.peeringRecoveryCheckIntervalMs": "DefaultPeeringRecoveryCheckIntervalMs",
	"DataPowerMonitor v1beta2 .spec.restManagement.port":            "DefaultRestManagementPort",

	"DataPowerService v1beta1 .spec.replicas":                       "DefaultReplicas",
	"DataPowerService v1beta2 .spec.replicas":                       "DefaultReplicas",
	"DataPowerService v1beta3 .spec.replicas":                       "DefaultReplicas",
	"DataPowerService v1beta3 .spec.podAutoScaling.hpa.minReplicas": "DefaultMinReplicas",
	"DataPowerService v1beta3 .spec.rolloutGate.timeoutSeconds":     "DefaultGateTimeoutSeconds",

	"DataPowerMonitor v1beta2 .status.observedGeneration":           "DefaultObservedGeneration",
	"DataPowerMustGather v1beta1 .status.observedGeneration":        "DefaultObservedGeneration",
	"DataPowerMustGatherManager v1beta1 .status.observedGeneration": "DefaultObservedGeneration",
	"DataPowerRollout v1beta1 .status.observedGeneration":           "DefaultObservedGeneration",
	"DataPowerService v1beta3 .status.observedGeneration":           "DefaultObservedGeneration",
	"ExposedAPI v1 .status.observedGeneration":                      "DefaultObservedGeneration",
	"ExposedAPI v1beta3 .status.observedGeneration":                 "DefaultObservedGeneration",
	"ExposedAPI v1beta4 .status.observedGeneration":                 "DefaultObservedGeneration",
}

func TestTheCRDsAndTheConstantsHaveTheSameDefaults(t *testing.T) {
	inCRDs, constants := defaultsOfCRDs(t), defaultConstants(t)
	for field := range inCRDs {
		_, isListed := constantOfField[field]
		assert.True(t, isListed, "%s has a default. Declare a constant below its type, and add it to constantOfField.",
			field)
	}
	for field, name := range constantOfField {
		assert.Contains(t, constants, name, "No version of the API declares the constant of %s.", field)
		assert.Equal(t, constants[name], inCRDs[field],
			"%s must have the value of %s. Change the marker and the constant together, and run make generate.",
			field, name)
	}
	listed := slices.Collect(maps.Values(constantOfField))
	for name := range constants {
		assert.True(t, slices.Contains(listed, name), "%s needs a marker, and a line in constantOfField.", name)
	}
}

// defaultConstants returns the source text of each constant of an API version whose name begins with Default.
func defaultConstants(t *testing.T) map[string]string {
	t.Helper()
	paths, err := filepath.Glob("../*/v*/*.go")
	require.NoError(t, err)
	constants := map[string]string{}
	for _, path := range paths {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		for node := range ast.Preorder(file) {
			if spec, isValue := node.(*ast.ValueSpec); isValue && strings.HasPrefix(spec.Names[0].Name, "Default") {
				name := spec.Names[0].Name
				require.NotContains(t, constants, name, "%s declares the constant a second time.", path)
				require.Len(t, spec.Values, 1, "Declare %s alone, with a literal.", name)
				constants[name] = types.ExprString(spec.Values[0])
			}
		}
	}
	return constants
}

// fieldDefaults has the defaults of fields as JSON. The keys have the form of those in constantOfField.
type fieldDefaults map[string]string

// ofKubernetes matches the defaults that come from the markers of Kubernetes' own types.
var ofKubernetes = regexp.MustCompile(`\.(name=""|grpc\.service=""|fileKeyRef\.optional=false)$`)

// defaultsOfCRDs returns the defaults that the project's markers put into the generated CRDs.
func defaultsOfCRDs(t *testing.T) fieldDefaults {
	t.Helper()
	defaults := fieldDefaults{}
	for _, pattern := range []string{"../../config/crd/bases/*.yaml", "../../config/crd/oda/bases/*.yaml"} {
		paths, err := filepath.Glob(pattern)
		require.NoError(t, err)
		for _, path := range paths {
			text, err := os.ReadFile(path)
			require.NoError(t, err)
			var crd apiextensionsv1.CustomResourceDefinition
			require.NoError(t, yaml.Unmarshal(text, &crd), path)
			for _, version := range crd.Spec.Versions {
				defaults.addSchema(crd.Spec.Names.Kind+" "+version.Name+" ", *version.Schema.OpenAPIV3Schema)
			}
		}
	}
	maps.DeleteFunc(defaults, func(field, value string) bool { return ofKubernetes.MatchString(field + "=" + value) })
	return defaults
}

func (d fieldDefaults) addSchema(field string, schema apiextensionsv1.JSONSchemaProps) {
	if schema.Default != nil {
		d.addValue(field, schema.Default.Raw)
	}
	for name, property := range schema.Properties {
		d.addSchema(field+"."+name, property)
	}
	if schema.Items != nil {
		d.addSchema(field+"[]", *schema.Items.Schema)
	}
	if values := schema.AdditionalProperties; values != nil && values.Schema != nil {
		d.addSchema(field+".*", *values.Schema)
	}
}

// addValue adds a default. An object counts as the defaults of its keys, so an empty object needs no constant.
func (d fieldDefaults) addValue(field string, value json.RawMessage) {
	var object map[string]json.RawMessage
	if err := json.Unmarshal(value, &object); err != nil {
		d[field] = string(value)
		return
	}
	for key, inner := range object {
		d.addValue(field+"."+key, inner)
	}
}
