// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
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

func TestAScriptCanWriteTheArchive(t *testing.T) {
	u := offline(t, Files{"in/shop.cfg": "statistics", "in/local/a.js": "old"})
	require.NoError(t, u.Run("import", "in", "--append-hash=false"))
	packed, err := archive.Write([]archive.File{{Path: "a.js", Data: []byte("new")}})
	require.NoError(t, err)
	Files{"gateway/domains/shop/local.tgz": string(packed)}.Write(t)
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

// storeWithLink imports a domain, and adds the link that the projects of release 0.6.0 have.
func storeWithLink(t *testing.T) *Terminal {
	t.Helper()
	u := offline(t, Files{"in/shop.cfg": "statistics", "in/local/a.js": "old"})
	require.NoError(t, u.Run("import", "in"))
	service := FilesOf(t, ".")["gateway/datapowerservice.yaml"]
	accepted := strings.Replace(service, "accept: false", "accept: true", 1)
	Files{"gateway/datapowerservice.yaml": accepted}.Write(t)
	require.NoError(t, os.Symlink("local.tgz", "gateway/domains/shop/local.tar.gz"))
	return u
}

func TestAStoredProjectWithALinkToItsArchiveOpens(t *testing.T) {
	const link = "gateway/domains/shop/local.tar.gz"
	u := storeWithLink(t)
	require.NoError(t, u.Run("lint", "--strict", "gateway"), u.Out.String())

	Files{"gateway/domains/shop/local/a.js": "new"}.Write(t)
	require.ErrorIs(t, u.Run("lint", "gateway"), lint.ErrFindings)
	require.NoError(t, u.Run("import", "--repack", "gateway"))
	require.NoError(t, u.Run("lint", "--strict", "gateway"), u.Out.String())
	target, err := os.Readlink(link)
	require.NoError(t, err)
	assert.Equal(t, "local.tgz", target)
	withLink, content := applied(t)
	assert.Equal(t, "new", content)

	require.NoError(t, os.Remove(link))
	withoutLink, _ := applied(t)
	assert.Equal(t, withoutLink.Spec, withLink.Spec, "The names of the ConfigMaps have the hash of their content.")
}
