package env

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// ownFields are the fields that IBM's definitions do not have.
var ownFields = map[string][]string{
	"datapowerservices": {
		"spec.expose", "status.observedGeneration", "status.deployedRelease", "status.summary", "status.rolloutState",
		"status.refusedObjects", "status.readyReplicas", "status.desiredReplicas", "status.gateways",
		"status.warnings", "status.requestedVersion", "status.observedVersions",
	},
	"datapowermonitors": {"spec.restManagement", "spec.metrics", "status.observedGeneration", "status.lastWork", "status.gateways"},
	"datapowerrollouts": {"status.observedGeneration", "status.gateways"},
	"datapowermustgathers": {
		"status.observedGeneration", "status.conditions", "status.available.pod", "status.available.size", "status.available.sha256", "status.expired.reason",
	},
	"datapowermustgathermanagers": {"status.observedGeneration", "status.conditions"},
}

// requiredFields are those that IBM's definitions require and ours do not, by the object that has them.
var requiredFields = map[string]map[string][]string{
	"datapowerservices": {
		"spec":                               {"license", "replicas", "users", "version"},
		"status":                             {"conditions", "customImages", "mgmtPorts", "phase", "versions"},
		"status.versions":                    {"available", "reconciled"},
		"status.versions.available":          {"channels", "versions"},
		"status.versions.available.channels": {"licenses", "name"},
		"status.versions.available.versions": {"licenses", "name"},
		"status.versions.available.channels.licenses": {"link", "matchesCurrentType", "name"},
		"status.versions.available.versions.licenses": {"link", "matchesCurrentType", "name"},
	},
	"datapowermonitors": {"status": {"conditions", "lastEvent", "phase", "workInProgress", "workPending"}},
	"datapowerrollouts": {"status": {"readyPartition", "workComplete", "workInProgress"}},
}

// IBMDefinitions are the definitions of IBM's operator 1.17, which API Connect's file ibm-apiconnect-crds.yaml puts in place of ours. They are
// made from ours by the differences in api/datapower/testdata/differences.txt: one version each, without rules and list types.
func IBMDefinitions(t testing.TB) string {
	t.Helper()
	files, err := filepath.Glob(File(t, "config", "crd", "bases", "*.yaml"))
	require.NoError(t, err)
	require.Len(t, files, len(ownFields))
	var all strings.Builder
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		crd := &apiextensionsv1.CustomResourceDefinition{}
		require.NoError(t, yaml.Unmarshal(content, crd))
		crd.Annotations["datapower.ibm.com/operator-version"] = "1.17.0"
		crd.Spec.Versions = slices.DeleteFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return !v.Storage })
		asIBM(crd.Spec.Versions[0].Schema.OpenAPIV3Schema, crd.Spec.Names.Plural, "")
		content, err = yaml.Marshal(crd)
		require.NoError(t, err)
		all.WriteString("---\n" + string(content))
	}
	return all.String()
}

// asIBM changes a schema of ours, at a path in the object, to IBM's.
func asIBM(schema *apiextensionsv1.JSONSchemaProps, plural, path string) {
	schema.XValidations, schema.XListType, schema.XListMapKeys = nil, nil, nil
	if required, known := requiredFields[plural][path]; known {
		schema.Required = required
	}
	if schema.Items != nil {
		asIBM(schema.Items.Schema, plural, path)
	}
	for _, name := range slices.Collect(maps.Keys(schema.Properties)) {
		below := strings.TrimPrefix(path+"."+name, ".")
		property := schema.Properties[name]
		if slices.Contains(ownFields[plural], below) {
			delete(schema.Properties, name)
			continue
		}
		if plural == "datapowermonitors" || below == "status" {
			property.Default = nil
		}
		asIBM(&property, plural, below)
		schema.Properties[name] = property
	}
}
