// SPDX-License-Identifier: Apache-2.0

//go:build slow

package importer_test

import (
	"cmp"
	"io/fs"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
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
	require.Contains(t, written, "domains/shop/local-2.tgz")
	assert.NotContains(t, written, ".sourceignore", "it would turn off Flux's default patterns in the whole repository")
	before := built(t, "gateway")
	filterLikeFlux(t, "gateway")
	assert.Equal(t, before, built(t, "gateway"))
}

func TestImportsCanBeCombinedAndOverlaid(t *testing.T) {
	component := FilesOf(t, "../../../../../config/gitops").Below("prod/gitops/")
	u := offline(t, component.With(Files{
		"in/shop.cfg": "statistics", "in/local/a.js": "a",
		"prod/kustomization.yaml": "{resources: [../a, ../b], components: [gitops], namespace: prod, namePrefix: p-}",
	}))
	require.NoError(t, u.Run("import", "in", "--name", "a"))
	require.NoError(t, u.Run("import", "in", "--name", "b"))
	require.NoError(t, u.Run("lint", "prod"))
	assert.NotContains(t, u.Out.String(), "[missing-object]")
}

func TestEveryLayoutOfTheArchivesCanBePackedAgain(t *testing.T) {
	const tgz, tarGz = "gateway/domains/shop/local.tgz", "gateway/domains/shop/local.tar.gz"
	const released = `{resources: [datapowerservice.yaml], generatorOptions: {disableNameSuffixHash: true},
  configMapGenerator: [{name: gateway-shop-config, files: [domains/shop/shop.cfg]},
  {name: gateway-default-rest-mgmt, files: [domains/default/rest-mgmt.cfg]},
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
			old := FilesOf(t, ".")[tgz]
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
