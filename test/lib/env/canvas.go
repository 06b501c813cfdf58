// SPDX-License-Identifier: Apache-2.0

package env

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// ExposedAPICRDs returns the paths of all definitions that the operator can use for ExposedAPIs: our own, those of the
// legacy kinds, and those of Component, Istio and ServiceMonitor.
func ExposedAPICRDs(t testing.TB) []string {
	t.Helper()
	return []string{
		File(t, "config/crd/oda/bases"), File(t, "config/crd/oda/legacy"), CanvasCRD(t, "Component", "v1"),
		IstioCRDs(t), ServiceMonitorCRD(t),
	}
}

// CanvasCRD writes the definition of a kind as ODA Canvas installs it, and returns the file's path. The definition has
// no status subresource, and declares no field of the spec or the status. The first version is stored.
func CanvasCRD(t testing.TB, kind string, versions ...string) string {
	t.Helper()
	singular := strings.ToLower(kind)
	text := fmt.Sprintf(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[1]ss.oda.tmforum.org}
spec:
  group: oda.tmforum.org
  scope: Namespaced
  names: {kind: %[2]s, listKind: %[2]sList, plural: %[1]ss, singular: %[1]s}
  versions:
`, singular, kind)
	const open = "{type: object, x-kubernetes-preserve-unknown-fields: true}"
	const schema = "{openAPIV3Schema: {type: object, properties: {spec: " + open + ", status: " + open + "}}}"
	for i, version := range versions {
		text += fmt.Sprintf("  - {name: %s, served: true, storage: %t, schema: %s}\n", version, i == 0, schema)
	}
	path := filepath.Join(t.TempDir(), singular+".yaml")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}
