// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package release_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	imageArchive      = "datapower-operator.tar"
	bundleArchive     = "datapower-operator-bundle.tar"
	catalogueArchive  = "datapower-operator-catalog.tar"
	operatorManifests = "datapower-operator.yaml"
	crdManifests      = "datapower-operator-crds.yaml"
	krewManifest      = "datapower.yaml"
)

// platforms lists the systems and architectures for which a release has the plugin.
var platforms = []string{"linux-amd64", "linux-arm64", "darwin-amd64", "darwin-arm64", "windows-amd64"}

func (d download) read(name string) []byte {
	d.Helper()
	content, err := os.ReadFile(filepath.Join(d.folder, name))
	require.NoError(d, err)
	return content
}

func (d download) verifyChecksums() {
	want := []string{
		imageArchive, bundleArchive, catalogueArchive, "datapower-operator.sbom.json",
		filepath.Base(d.chart()), operatorManifests, crdManifests, krewManifest,
	}
	for _, platform := range platforms {
		want = append(want, pluginArchive(platform))
	}
	verified := d.shell(d.folder, "LC_ALL=C sha256sum -c SHA256SUMS | sed 's/: OK$//'")
	assert.ElementsMatch(d, want, strings.Fields(verified))
	assert.ElementsMatch(d, append(want, "SHA256SUMS"), strings.Fields(d.shell(d.folder, "ls")))
}

func pluginArchive(platform string) string { return "kubectl-datapower-" + platform + ".tar.gz" }

// krewPlatform is an entry of the plugin's manifest for krew.
type krewPlatform struct {
	Selector         struct{ MatchLabels struct{ OS, Arch string } }
	URI, SHA256, Bin string
}

func (d download) verifyPlugins() {
	var manifest struct {
		Spec struct {
			Version   string
			Platforms []krewPlatform
		}
	}
	require.NoError(d, yaml.Unmarshal(d.read(krewManifest), &manifest))
	tag := "v" + d.version
	assert.Equal(d, tag, manifest.Spec.Version)
	var offered []string
	for _, entry := range manifest.Spec.Platforms {
		labels := entry.Selector.MatchLabels
		platform := labels.OS + "-" + labels.Arch
		offered = append(offered, platform)
		archive := pluginArchive(platform)
		assert.Contains(d, entry.URI, "/releases/download/"+tag+"/"+archive)
		assert.Equal(d, fmt.Sprintf("%x", sha256.Sum256(d.read(archive))), entry.SHA256, archive)
		assert.Contains(d, strings.Fields(d.shell(d.folder, "tar -tzf "+archive)), "./"+entry.Bin)
	}
	assert.ElementsMatch(d, platforms, offered)
}

// imageByDigest returns the name that an archive's image will have in the registry.
func (d download) imageByDigest(archive string) string {
	d.Helper()
	var index struct {
		Manifests []struct {
			Digest      string
			Annotations map[string]string
		}
	}
	require.NoError(d, json.Unmarshal([]byte(d.shell(d.folder, "tar -xOf "+archive+" index.json")), &index))
	require.Len(d, index.Manifests, 1, "skopeo copies an archive only if the archive has one image")
	image := index.Manifests[0]
	repository, hasVersion := strings.CutSuffix(image.Annotations["io.containerd.image.name"], ":"+d.version)
	require.True(d, hasVersion, "the tag of %s is the version", repository)
	return repository + "@" + image.Digest
}

var imageField = regexp.MustCompile(`(?m)^[ -]*image: "?([^"\s]+)"?$`)

func (d download) compareDigests() {
	want := d.imageByDigest(imageArchive)
	for source, manifests := range map[string]string{
		"the chart":           d.Helm("", "template", helmRelease, d.chart()),
		"the plain manifests": string(d.read(operatorManifests)),
	} {
		images := imageField.FindAllStringSubmatch(manifests, -1)
		assert.NotEmpty(d, images, source)
		for _, image := range images {
			assert.Equal(d, want, image[1], source)
		}
	}
}

// filesOf returns the content of all files in an archive's image. Only the layers among the blobs are compressed.
func (d download) filesOf(archive string) string {
	d.Helper()
	return d.shell(d.TempDir(), "tar -xf "+filepath.Join(d.folder, archive)+`
		for blob in blobs/sha256/*; do
			if gzip -t "$blob" 2>/dev/null; then tar -xzOf "$blob"; fi
		done`)
}

func (d download) compareDigestsOfOLM() {
	for archive, named := range map[string]string{bundleArchive: imageArchive, catalogueArchive: bundleArchive} {
		image := d.imageByDigest(named)
		isNamed := strings.Contains(d.filesOf(archive), image)
		assert.True(d, isNamed, "%s must name %s", archive, image)
	}
}

// compareObjects makes sure that the plain manifests have the objects that the test installs with the chart.
func (d download) compareObjects() {
	namesIn := func(manifests string) (names []string) {
		for _, object := range env.Objects(d, manifests) {
			names = append(names, object.GetKind()+"/"+object.GetName())
		}
		return names
	}
	want := namesIn(d.At(installation.Namespace).Helm("", "template", helmRelease, d.chart(), "--no-hooks"))
	want = append(want, "Namespace/"+installation.Namespace)
	plain := string(d.read(crdManifests)) + "\n---\n" + string(d.read(operatorManifests))
	assert.ElementsMatch(d, want, namesIn(plain))
}
