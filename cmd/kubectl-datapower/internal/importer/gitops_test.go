// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/lint"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/plugintest"
)

// applied returns the service of the import in the folder gateway, and what its gateways have as local:///a.js.
func applied(t *testing.T) (*v1beta3.DataPowerService, string) {
	t.Helper()
	service, started := assembled(t, secretsOf(FilesOf(t, "gateway")["create-secrets.sh"]), "gateway")
	return service, string(started[simulated.FileAt("shop", "local:///a.js")])
}

func TestGitKeepsTheArchivesOfARepositoryThatIgnoresCharts(t *testing.T) {
	u := offline(t, Files{"in/shop.cfg": "statistics", "in/local/a.js": "a", ".gitignore": "*.tgz\n"})
	require.NoError(t, u.Run("import", "in"))
	const untracked = "git init -q && git ls-files -o --exclude-standard"
	out, err := exec.CommandContext(t.Context(), "sh", "-c", untracked).Output()
	require.NoError(t, err)
	assert.Contains(t, string(out), "gateway/domains/shop/local.tgz\n")
}

// Flux and Argo CD wait for the operator only if the service has a new generation.
func TestEachEditOfAnImportChangesTheSpec(t *testing.T) {
	u := offline(t, Files{"in/shop.cfg": "statistics", "in/local/a.js": "old"})
	require.NoError(t, u.Run("import", "in", "--namespace", "prod"))
	for _, file := range []string{"gateway/domains/shop/shop.cfg", "gateway/domains/shop/local/a.js"} {
		before, _ := applied(t)
		Files{file: "# edited\n"}.Write(t)
		require.NoError(t, u.Run("import", "--repack", "gateway"))
		after, _ := applied(t)
		assert.NotEqual(t, before.Spec, after.Spec, file)
	}
}

func TestFluxSubstitutesNoVariablesInAnImportedDomain(t *testing.T) {
	require.NoError(t, offline(t, Files{"shop.cfg": "statistics"}).Run("import", "shop.cfg"))
	objects, err := manifest.Read(manifest.Sources{Files: []string{"gateway"}})
	require.NoError(t, err)
	substitution := map[string]string{}
	for _, object := range objects {
		substitution[object.GetKind()] = object.GetAnnotations()["kustomize.toolkit.fluxcd.io/substitute"]
	}
	assert.Equal(t, map[string]string{"ConfigMap": "disabled", "DataPowerService": ""}, substitution)
}

func TestScriptsCanUseTheReleasedNames(t *testing.T) {
	u := offline(t, Files{"in/shop.cfg": "statistics", "in/local/a.js": "old"})
	require.NoError(t, u.Run("import", "in", "--append-hash=false"))
	packed, err := archive.Write([]archive.File{{Path: "a.js", Data: []byte("new")}})
	require.NoError(t, err)
	Files{"gateway/domains/shop/local.tar.gz": string(packed)}.Write(t)
	_, content := applied(t)
	assert.Equal(t, "new", content)

	objects, err := manifest.Read(manifest.Sources{Files: []string{"gateway"}})
	require.NoError(t, err)
	local, found := manifest.Find(objects, "ConfigMap", "", "gateway-shop-local")
	require.True(t, found)
	data, err := manifest.Data(local.Unstructured)
	require.NoError(t, err)
	assert.Equal(t, map[string][]byte{"local.tar.gz": packed}, data)
}

func TestLintFindsAnArchiveThatReplacedTheLink(t *testing.T) {
	const link = "gateway/domains/shop/local.tar.gz"
	u := offline(t, Files{"in/shop.cfg": "statistics", "in/local/a.js": "old"})
	require.NoError(t, u.Run("import", "in"))
	require.NoError(t, os.Remove(link))
	Files{link: "another archive"}.Write(t)
	require.ErrorIs(t, u.Run("lint", "gateway"), lint.ErrFindings)
	assert.Contains(t, u.Out.String(), "[outdated-archive]")
}
