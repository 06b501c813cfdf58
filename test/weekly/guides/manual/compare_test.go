//go:build slow

package manual_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/diff"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// requireApplied waits until the Helm releases of the services and APIs in manifests have the objects of a preview.
func requireApplied(e *env.Env, manifests, preview string) {
	e.Helper()
	want := normalize(e, preview)
	require.NotEmpty(e, want)
	e.Until("the operator applies the preview", func() error {
		var applied []string
		for _, object := range env.Objects(e, manifests) {
			if object.GetKind() == "DataPowerService" || object.GetKind() == "ExposedAPI" {
				release, err := e.TryHelm("", "get", "manifest", render.ReleaseName(object.GetName()))
				if err != nil {
					return err
				}
				applied = append(applied, release)
			}
		}
		got := normalize(e, documents(applied...))
		difference := string(diff.Diff("preview", []byte(want), "applied", []byte(got)))
		if difference != "" {
			return fmt.Errorf("the preview (-) differs from the applied objects (+):\n%s", difference)
		}
		return nil
	})
	for _, object := range env.Objects(e, preview) { // The release lacks the settings of a monitor.
		if spec, _ := object.Object["spec"].(map[string]any); object.GetKind() == "DataPowerMonitor" {
			for name := range spec {
				e.Becomes("dpm/"+object.GetName(), ".spec."+name, env.Field(object, ".spec."+name))
			}
		}
	}
}

// normalize returns the lines of the sorted objects, without what only the cluster can know.
func normalize(t testing.TB, manifests string) string {
	var texts []string
	for _, object := range env.Objects(t, manifests) {
		unstructured.RemoveNestedField(object.Object, "metadata", "annotations", "helm.sh/resource-policy")
		if len(object.GetAnnotations()) == 0 {
			object.SetAnnotations(nil)
		}
		if object.GetKind() == "DataPowerMonitor" {
			delete(object.Object, "spec")
		}
		if object.GetKind() == "StatefulSet" {
			path := []string{"spec", "template", "spec", "volumes"}
			volumes, _, _ := unstructured.NestedSlice(object.Object, path...)
			volumes = slices.DeleteFunc(volumes, func(v any) bool {
				return v.(map[string]any)["name"] == "revision-inputs"
			})
			require.NoError(t, unstructured.SetNestedSlice(object.Object, volumes, path...))
			removeRevision(object.Object)
		}
		text, err := yaml.Marshal(object.Object)
		require.NoError(t, err)
		texts = append(texts, string(text))
	}
	slices.Sort(texts)
	return strings.Join(texts, "---\n")
}

// ofRevision matches the fields of a pod template that name the objects of a revision, or have hashes of its inputs.
var ofRevision = regexp.MustCompile(`^(datapower\.ibm\.com/(.*\.reconciled|login|generated-secrets)|sources)$`)

func removeRevision(value any) {
	switch value := value.(type) {
	case map[string]any:
		maps.DeleteFunc(value, func(name string, field any) bool {
			removeRevision(field)
			return ofRevision.MatchString(name)
		})
	case []any:
		for _, item := range value {
			removeRevision(item)
		}
	}
}
