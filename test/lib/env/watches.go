package env

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// ServiceValuesFile is the path of the default values of DataPowerService, relative to the folder of watches.yaml.
const ServiceValuesFile = "helm-charts/datapowerservice/values.yaml"

// WatchesFile copies watches.yaml and the charts into a temporary folder, and returns the path of the watches file.
// The copy has the short list of versions switched on, because the complete list slows the API server down.
func WatchesFile(t testing.TB) string {
	t.Helper()
	folder := t.TempDir()
	require.NoError(t, os.CopyFS(filepath.Join(folder, "helm-charts"), os.DirFS(File(t, "helm-charts"))))
	EditFile(t, filepath.Join(folder, ServiceValuesFile), "listOlderVersions: true", "listOlderVersions: false")
	watches, err := os.ReadFile(File(t, "watches.yaml"))
	require.NoError(t, err)
	path := filepath.Join(folder, "watches.yaml")
	require.NoError(t, os.WriteFile(path, watches, 0o600))
	return path
}

// EditFile replaces every occurrence of a text in a file. The test fails if the file does not contain the text.
func EditFile(t testing.TB, path, from, to string) {
	t.Helper()
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Contains(t, string(content), from, path)
	require.NoError(t, os.WriteFile(path, []byte(strings.ReplaceAll(string(content), from, to)), 0o600))
}
