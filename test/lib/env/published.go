package env

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Published returns DataPowerServices of the shapes that users of IBM's operator publish, mistakes included, by the name of
// their file in testdata/services.
func Published(t testing.TB) map[string]*unstructured.Unstructured {
	t.Helper()
	files, err := filepath.Glob(File(t, "test", "lib", "env", "testdata", "services", "*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	found := map[string]*unstructured.Unstructured{}
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		objects := Objects(t, string(content))
		require.Len(t, objects, 1, file)
		found[filepath.Base(file)] = objects[0]
	}
	return found
}

// Provide creates what a published service names: Secrets, ConfigMaps and storage classes.
func (e *Env) Provide(object *unstructured.Unstructured) {
	e.Helper()
	service := &v1beta3.DataPowerService{}
	require.NoError(e, runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, service))
	for _, ref := range v1beta3.References(service) {
		data := cmp.Or(ref.Key, ref.Name+".cfg") + ": '# content'"
		if ref.Kind == "Secret" {
			data = cmp.Or(ref.Key, ref.Name+".pem") + ": Y29udGVudA=="
		}
		if ref.Name == service.Spec.Users[0].PasswordSecret {
			data = "password: Y29udGVudA=="
		}
		e.Apply(fmt.Sprintf("{apiVersion: v1, kind: %s, metadata: {name: %s}, data: {%s}}", ref.Kind, ref.Name, data))
	}
	for _, storage := range service.Spec.Storage {
		if storage.Class != "" {
			class := &storagev1.StorageClass{Name: storage.Class, Provisioner: "cluster.datapower.test/simulated"}
			require.NoError(e, client.IgnoreAlreadyExists(e.Kube.Create(e.Context(), class)))
		}
	}
}
