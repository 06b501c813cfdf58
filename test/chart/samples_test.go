// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// sample is a DataPowerService.
type sample struct {
	release release
	spec    map[string]any
}

// samples reads resources as users write them. It prunes unknown fields as the API server does, and fills in
// license.license as the conversion does.
func samples(t *testing.T) map[string]sample {
	t.Helper()
	found := map[string]sample{}
	for file, object := range env.Published(t) {
		spec := object.Object["spec"].(map[string]any)
		prune(t, spec)
		if license := spec["license"].(map[string]any); license["license"] == nil {
			license["license"] = "L-EYGU-PVGRBC"
		}
		found[strings.TrimSuffix(file, filepath.Ext(file))] = sample{release{object.GetName(), cmp.Or(object.GetNamespace(), "default")}, spec}
	}
	require.NotEmpty(t, found)
	return found
}

// serviceDefinition is the CRD of DataPowerService. The file is large, so all tests share one parsed copy.
var serviceDefinition = sync.OnceValues(func() (*apiextensionsv1.CustomResourceDefinition, error) {
	text, err := os.ReadFile(filepath.Join(crdFolder, "datapower.ibm.com_datapowerservices.yaml"))
	if err != nil {
		return nil, err
	}
	definition := &apiextensionsv1.CustomResourceDefinition{}
	return definition, yaml.UnmarshalStrict(text, definition)
})

// specSchema is the schema of spec of a DataPowerService of version v1beta3.
func specSchema(t testing.TB) apiextensionsv1.JSONSchemaProps {
	t.Helper()
	definition, err := serviceDefinition()
	require.NoError(t, err)
	for _, version := range definition.Spec.Versions {
		if version.Name == "v1beta3" {
			return version.Schema.OpenAPIV3Schema.Properties["spec"]
		}
	}
	require.Fail(t, "no v1beta3")
	return apiextensionsv1.JSONSchemaProps{}
}

// prune removes from a spec what the schema does not know, as the API server does.
func prune(t *testing.T, spec map[string]any) {
	t.Helper()
	schema := specSchema(t)
	var internal apiextensions.JSONSchemaProps
	require.NoError(t, apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&schema, &internal, nil))
	structural, err := structuralschema.NewStructural(&internal)
	require.NoError(t, err)
	pruning.Prune(spec, structural, false)
}
