package env

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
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
