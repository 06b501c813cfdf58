// SPDX-License-Identifier: Apache-2.0

package gitops_test

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	operator "github.com/datapower-operator/datapower-operator"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// renaming gives the Secret, the ConfigMap and the image of [nameIn] the prefix "new-".
const renaming = `
configurations: [name-references.yaml]
resources: [object.yaml]
namePrefix: new-
generatorOptions: {disableNameSuffixHash: true}
secretGenerator: [{name: secret}]
configMapGenerator: [{name: configmap}]
images: [{name: image, newName: new-image}]
`

var (
	mention = regexp.MustCompile(`(?i)secret|configmap|image`)
	// namesNothing matches the fields whose path or description has a mention, but whose value is something else.
	namesNothing = regexp.MustCompile(
		`/(key|passwordKey|path|command|use|cryptoMode|passwordHashAlgorithm|serviceAccountName|\w+PullPolicy)$`)
)

// nameIn returns "secret", "configmap" or "image" for a field of text that names such a thing, and else "".
func nameIn(field, description string) string {
	if namesNothing.MatchString(field) {
		return ""
	}
	// The end of the path decides, because imagePullSecrets names no image.
	if inPath := mention.FindAllString(field, -1); len(inPath) > 0 {
		return strings.ToLower(inPath[len(inPath)-1])
	}
	return strings.ToLower(mention.FindString(description))
}

// withNames returns a value that has exactly the fields of [nameIn], each with a prefix. It is nil if there are none.
func withNames(schema apiextensionsv1.JSONSchemaProps, field, prefix string) any {
	switch schema.Type {
	case "string":
		if name := nameIn(field, schema.Description); name != "" {
			return prefix + name
		}
	case "array":
		item := *schema.Items.Schema
		item.Description = cmp.Or(item.Description, schema.Description)
		if value := withNames(item, field, prefix); value != nil {
			return []any{value}
		}
	case "object":
		fields := map[string]any{}
		for name, property := range schema.Properties {
			if value := withNames(property, path.Join(field, name), prefix); value != nil {
				fields[name] = value
			}
		}
		if len(fields) > 0 {
			return fields
		}
	}
	return nil
}

// kustomizedSpec returns the spec of an object after a kustomization.
func kustomizedSpec(t *testing.T, kustomization, apiVersion, kind string, spec any) string {
	t.Helper()
	files := filesys.MakeFsInMemory()
	object := map[string]any{
		"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"name": "shop"}, "spec": spec,
	}
	for name, text := range map[string]string{
		"kustomization.yaml": kustomization, "name-references.yaml": operator.NameReferences,
		"object.yaml": asYAML(t, object),
	} {
		require.NoError(t, files.WriteFile(name, []byte(text)))
	}
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, ".")
	require.NoError(t, err)
	result, err := built.Resources()[0].Map()
	require.NoError(t, err)
	return asYAML(t, result["spec"])
}

func asYAML(t *testing.T, value any) string {
	t.Helper()
	text, err := yaml.Marshal(value)
	require.NoError(t, err)
	return string(text)
}

// The definitions are generated from the API's types, and also have their comments.
func TestKustomizeReachesEachFieldOfTheAPIThatNamesASecretAConfigMapOrAnImage(t *testing.T) {
	definitions, err := filepath.Glob(filepath.Join(root, "config/crd/bases/*.yaml"))
	require.NoError(t, err)
	var checked []string
	for _, file := range definitions {
		var definition apiextensionsv1.CustomResourceDefinition
		require.NoError(t, yaml.Unmarshal([]byte(env.ReadFile(t, file)), &definition))
		for _, version := range definition.Spec.Versions {
			schema := version.Schema.OpenAPIV3Schema.Properties["spec"]
			spec := withNames(schema, "spec", "")
			if spec == nil {
				continue
			}
			apiVersion, kind := definition.Spec.Group+"/"+version.Name, definition.Spec.Names.Kind
			checked = append(checked, kind)
			assert.Equal(t, asYAML(t, withNames(schema, "spec", "new-")),
				kustomizedSpec(t, renaming, apiVersion, kind, spec),
				"%s %s: add the field to config/gitops/name-references.yaml, or to namesNothing", kind, version.Name)
		}
	}
	assert.Subset(t, checked, []string{"DataPowerService", "DataPowerMonitor"})
}

func TestKustomizeSetsTheReplicasOfAService(t *testing.T) {
	const scaling = "configurations: [name-references.yaml]\nresources: [object.yaml]\n" +
		"replicas: [{name: shop, count: 3}]"
	for _, spec := range []map[string]int{{}, {"replicas": 1}} {
		got := kustomizedSpec(t, scaling, "datapower.ibm.com/v1beta3", "DataPowerService", spec)
		assert.Equal(t, "replicas: 3\n", got, spec)
	}
}
