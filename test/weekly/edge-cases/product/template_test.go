//go:build slow

package product_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// withoutPolicy reads a manifest without the annotation that keeps the objects when somebody calls helm uninstall.
func withoutPolicy(t *testing.T, manifest string) []*unstructured.Unstructured {
	t.Helper()
	objects := env.Objects(t, manifest)
	for _, object := range objects {
		annotations := object.GetAnnotations()
		delete(annotations, "helm.sh/resource-policy")
		if len(annotations) == 0 {
			annotations = nil
		}
		object.SetAnnotations(annotations)
	}
	return objects
}

func TestEditedChartValuesChangeWhatNewServicesGet(t *testing.T) {
	watches := env.WatchesFile(t)
	values := filepath.Join(filepath.Dir(watches), env.ServiceValuesFile)
	env.EditFile(t, values, "memory: 8Gi", "memory: 12Gi")
	const kind = "  kind: DataPowerService\n"
	env.EditFile(t, watches, kind, kind+`  overrideValues: {"defaults.users[0].passwordSecret": house-admin}`+"\n")

	s := start(t, watches).In(t, "edited-values")
	s.Apply(env.Service("gw"))
	s.Ready("gw")
	assert.Equal(t, "12Gi", s.Field("statefulset/gw", ".spec.template.spec.containers[0].resources.limits.memory"))
	assert.Empty(t, s.Field("dp/gw", ".spec.resources"), "the resource says nothing of it")

	s.Apply(env.Service("late", "users: null"))
	s.Says("dp/late", "Irreconcilable", "True", `Secret "house-admin" not found (spec.users[0].passwordSecret)`)
}
