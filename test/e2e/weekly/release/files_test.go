// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package release_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

func (d download) read(name string) []byte {
	d.Helper()
	content, err := os.ReadFile(filepath.Join(d.folder, name))
	require.NoError(d, err)
	return content
}

func (d download) verifyChecksums() {
	const list = "SHA256SUMS"
	files, err := os.ReadDir(d.folder)
	require.NoError(d, err)
	var want []string
	for _, file := range files {
		if file.Name() != list {
			want = append(want, file.Name()+": OK")
		}
	}
	printed := d.shell(d.folder, "LC_ALL=C sha256sum -c "+list)
	assert.ElementsMatch(d, want, strings.Split(printed, "\n"))
}

func pluginArchive(system, architecture string) string {
	return "kubectl-datapower-" + system + "-" + architecture + ".tar.gz"
}

// krewPlatform is an entry of the plugin's manifest for krew.
type krewPlatform struct {
	Selector         struct{ MatchLabels struct{ OS, Arch string } }
	URI, SHA256, Bin string
}

func (d download) verifyPlugins() {
	var manifest struct {
		Spec struct{ Platforms []krewPlatform }
	}
	require.NoError(d, yaml.Unmarshal(d.read("datapower.yaml"), &manifest))
	var platforms []string
	for _, platform := range manifest.Spec.Platforms {
		labels := platform.Selector.MatchLabels
		platforms = append(platforms, labels.OS+"/"+labels.Arch)
		archive := pluginArchive(labels.OS, labels.Arch)
		assert.Equal(d, archive, path.Base(platform.URI))
		assert.Equal(d, fmt.Sprintf("%x", sha256.Sum256(d.read(archive))), platform.SHA256, archive)
		assert.Contains(d, strings.Fields(d.shell(d.folder, "tar -tzf "+archive)), "./"+platform.Bin)
	}
	assert.ElementsMatch(d,
		[]string{"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64"}, platforms)
}

// imageByDigest returns the name that the archive's image will have in the registry.
func (d download) imageByDigest() string {
	d.Helper()
	var index struct {
		Manifests []struct {
			Digest      string
			Annotations map[string]string
		}
	}
	require.NoError(d, json.Unmarshal([]byte(d.shell(d.folder, "tar -xOf "+imageArchive+" index.json")), &index))
	require.Len(d, index.Manifests, 1, "skopeo copies an archive only if the archive has one image")
	image := index.Manifests[0]
	repository, hasVersion := strings.CutSuffix(image.Annotations["io.containerd.image.name"], ":"+d.version)
	require.True(d, hasVersion, "the tag of %s is the version", repository)
	return repository + "@" + image.Digest
}

var imageField = regexp.MustCompile(`(?m)^[ -]*image: "?([^"\s]+)"?$`)

func (d download) compareDigests() {
	want := d.imageByDigest()
	for source, manifests := range map[string]string{
		"the chart":           d.Helm("", "template", helmRelease, d.chart()),
		"the plain manifests": string(d.read("datapower-operator.yaml")),
	} {
		images := imageField.FindAllStringSubmatch(manifests, -1)
		assert.NotEmpty(d, images, source)
		for _, image := range images {
			assert.Equal(d, want, image[1], source)
		}
	}
}
