// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"cmp"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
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

// omittedByFlux are the names of the files and folders that Flux leaves out of a repository by default.
var omittedByFlux = strings.Fields(`*.gif *.jpeg *.jpg *.png *.flv *.wmv *.zip *.tar.gz
	.circleci .drone.yml .flux.yaml .git .gitattributes .github .gitignore .gitlab-ci.yml .gitmodules .goreleaser.yml
	.sops.yaml .travis.yml appveyor.yml cloudbuild.yaml codeship-services.yml codeship-steps.yml`)

// filterLikeFlux deletes what Flux's source controller omits, which includes all symbolic links.
func filterLikeFlux(t *testing.T, folder string) {
	t.Helper()
	var omitted []string
	require.NoError(t, filepath.WalkDir(folder, func(name string, entry fs.DirEntry, err error) error {
		for _, pattern := range omittedByFlux {
			if matches, _ := path.Match(pattern, entry.Name()); matches || entry.Type() == fs.ModeSymlink {
				omitted = append(omitted, name)
			}
		}
		return err
	}))
	for _, name := range omitted {
		require.NoError(t, os.RemoveAll(name))
	}
}

// built returns the objects of a kustomization.
func built(t *testing.T, folder string) (objects []map[string]any) {
	t.Helper()
	read, err := manifest.Read(manifest.Sources{Files: []string{folder}})
	require.NoError(t, err)
	for _, object := range read {
		objects = append(objects, object.Object)
	}
	return objects
}

// applied returns the service of the import in the folder gateway, and what its gateways have as local:///a.js.
func applied(t *testing.T) (*v1beta3.DataPowerService, string) {
	t.Helper()
	service, started := assembled(t, secretsOf(FilesOf(t, "gateway")["create-secrets.sh"]), "gateway")
	return service, string(started[simulated.FileAt("shop", "local:///a.js")])
}

// noise returns text that cannot be compressed.
func noise(seed byte, size int) string {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{seed}).Read(data)
	return string(data)
}

func TestWhatFluxKeepsOfAnImportBuildsToTheSameObjects(t *testing.T) {
	in := Files{"shop.cfg": "statistics", "local/1.bin": noise(1, 600<<10), "local/2.bin": noise(2, 600<<10)}
	for _, pattern := range omittedByFlux {
		in["local/files/"+strings.ReplaceAll(pattern, "*", "a")] = "x"
	}
	require.NoError(t, offline(t, in.Below("in/")).Run("import", "in"))
	written := FilesOf(t, "gateway")
	require.Contains(t, written, "domains/shop/local-2.tar.gz")
	assert.NotContains(t, written, ".sourceignore", "it would turn off Flux's default patterns in the whole repository")
	before := built(t, "gateway")
	filterLikeFlux(t, "gateway")
	assert.Equal(t, before, built(t, "gateway"))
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

func TestImportsCanBeCombinedAndOverlaid(t *testing.T) {
	component := FilesOf(t, "../../../../config/gitops").Below("prod/gitops/")
	u := offline(t, component.With(Files{
		"in/shop.cfg": "statistics", "in/local/a.js": "a",
		"prod/kustomization.yaml": "{resources: [../a, ../b], components: [gitops], namespace: prod, namePrefix: p-}",
	}))
	require.NoError(t, u.Run("import", "in", "--name", "a"))
	require.NoError(t, u.Run("import", "in", "--name", "b"))
	require.NoError(t, u.Run("lint", "prod"))
	assert.NotContains(t, u.Out.String(), "[missing-object]")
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

func TestEveryLayoutOfTheArchivesCanBePackedAgain(t *testing.T) {
	const tgz, tarGz = "gateway/domains/shop/local.tgz", "gateway/domains/shop/local.tar.gz"
	const released = `{resources: [datapowerservice.yaml], generatorOptions: {disableNameSuffixHash: true},
  configMapGenerator: [{name: gateway-shop-config, files: [domains/shop/shop.cfg]},
  {name: gateway-shop-local, files: [domains/shop/local.tar.gz]}]}`
	for name, layout := range map[string]func(packed string) Files{
		"of an earlier version": func(packed string) Files {
			return Files{tarGz: packed, "gateway/kustomization.yaml": released}
		},
		"with a copy for the link": func(packed string) Files { return Files{tgz: packed, tarGz: packed} },
		"without the link":         func(packed string) Files { return Files{tgz: packed} },
		"from Git without links":   func(packed string) Files { return Files{tgz: packed, tarGz: "local.tgz"} },
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, Files{"in/shop.cfg": "statistics", "in/local/a.js": "old"})
			require.NoError(t, u.Run("import", "in"))
			old := FilesOf(t, ".")[tarGz]
			require.NoError(t, os.Remove(tarGz))
			require.NoError(t, os.Remove(tgz))
			layout(old).Write(t)
			require.NoError(t, u.Run("lint", "gateway"), u.Out.String())

			Files{"gateway/domains/shop/local/a.js": "new"}.Write(t)
			require.ErrorIs(t, u.Run("lint", "gateway"), lint.ErrFindings)
			require.NoError(t, u.Run("import", "--repack", "gateway"))
			require.NoError(t, u.Run("lint", "gateway"), u.Out.String())
			_, content := applied(t)
			assert.Equal(t, "new", content)

			after := FilesOf(t, ".")
			want := layout(cmp.Or(after[tgz], after[tarGz]))
			assert.Equal(t, []string{want[tgz], want[tarGz]}, []string{after[tgz], after[tarGz]}, "the layout stays")
		})
	}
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

// A script that builds the archive from its own sources has no use for the folder local.
func TestAnArchiveThatReplacedTheLinkIsNamedWithoutTheFolderLocal(t *testing.T) {
	const link, tgz = "gateway/domains/shop/local.tar.gz", "gateway/domains/shop/local.tgz"
	u := offline(t, Files{"in/shop.cfg": "statistics", "in/local/a.js": "old"})
	require.NoError(t, u.Run("import", "in"))
	require.NoError(t, os.RemoveAll("gateway/domains/shop/local"))
	packed, err := archive.Write([]archive.File{{Path: "a.js", Data: []byte("new")}})
	require.NoError(t, err)
	require.NoError(t, os.Remove(link))
	Files{link: string(packed)}.Write(t)

	require.ErrorIs(t, u.Run("lint", "gateway"), lint.ErrFindings)
	assert.Contains(t, u.Out.String(), link+": error: ")
	require.ErrorContains(t, u.Run("import", "--repack", "gateway"), link)
	assert.NotContains(t, u.Out.String(), "up to date")

	Files{tgz: string(packed)}.Write(t)
	require.NoError(t, u.Run("lint", "gateway"), u.Out.String())
	_, content := applied(t)
	assert.Equal(t, "new", content)
}
