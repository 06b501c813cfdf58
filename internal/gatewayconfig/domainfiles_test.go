// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"archive/tar"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

const localSpec = "domains: [{name: shop, dpApp: {local: [c]}}]\n"

func TestFormsOfLocalFiles(t *testing.T) {
	plain := shapes.Tar(t, tar.Header{Name: "./", Typeflag: tar.TypeDir}, tar.Header{Name: "./a/b"})
	top := shapes.ZIP(t, "local/a")
	links := shapes.Tar(t, tar.Header{Name: "a"}, tar.Header{Name: "hard", Typeflag: tar.TypeLink, Linkname: "./a"},
		tar.Header{Name: "raid0", Typeflag: tar.TypeSymlink, Linkname: "/gone"})
	for key, c := range map[string]struct {
		data     string
		files    keys
		findings []string
	}{
		"x.tar":             {plain, keys{"a/b": "./a/b"}, nil},
		"any.name":          {shapes.Gzip(t, plain), keys{"a/b": "./a/b"}, nil},
		"padded.tgz":        {shapes.Gzip(t, plain) + strings.Repeat("\x00", 999), keys{"a/b": "./a/b"}, nil},
		"barely-padded.tgz": {shapes.Gzip(t, plain) + "\x00", keys{"a/b": "./a/b"}, nil},
		"empty.tgz":         {shapes.Gzip(t, shapes.Tar(t)), keys{}, nil},
		"x.ZIP":             {shapes.ZIP(t, `a\b`, "__MACOSX/a/._b"), keys{"a/b": "zipped"}, nil},
		"x.jar":             {shapes.ZIP(t, "a"), keys{"x.jar": shapes.ZIP(t, "a")}, nil},
		"x.js.gz":           {shapes.Gzip(t, "js"), keys{"x.js.gz": shapes.Gzip(t, "js")}, nil},
		"x.xml":             {"\ufeff<a/>\r\n", keys{"x.xml": "\ufeff<a/>\r\n"}, nil},
		"x.bin":             {noise(1, 2000), keys{"x.bin": noise(1, 2000)}, nil},
		"links.tar":         {links, keys{"a": "a", "hard": "a"}, []string{"warning skipped-file c/links.tar:0"}},
		"top.zip":           {top, keys{"local/a": "zipped"}, []string{"warning top-folder c/top.zip:0"}},
		"pod.zip":           {shapes.ZIP(t, inventoryName), keys{}, nil},
	} {
		t.Run(key, func(t *testing.T) {
			r, files := Assemble(input(t, localSpec, keys{"configmap/c/" + key: c.data})), keys{}
			for name, text := range unpacked(t, r) {
				if name, found := strings.CutPrefix(name, "local/shop/"); found {
					files[name] = text
				}
			}
			assert.Equal(t, c.files, files)
			assert.Equal(t, c.findings, places(r))
		})
	}
}

func TestBadArchivesAreRefused(t *testing.T) {
	var huge strings.Builder
	require.NoError(t, tar.NewWriter(&huge).WriteHeader(&tar.Header{Name: "a", Size: 1 << 40}))
	good := shapes.Gzip(t, shapes.Tar(t, tar.Header{Name: "a"}))
	for name, c := range map[string]struct{ data, message string }{
		"absolute":          {shapes.Tar(t, tar.Header{Name: "/a"}), "leads outside"},
		"parent":            {shapes.ZIP(t, `a\..\..\b`), "leads outside"},
		"text":              {"H4sIAAAA", "is not a tar"},
		"empty":             {"", "is not a tar"},
		"truncated":         {good[:40], "damaged"},
		"no checksum":       {good[:len(good)-4], "damaged"},
		"gzip checksum":     {good[:len(good)-8] + "12345678", "damaged"},
		"ZIP checksum":      {strings.Replace(shapes.ZIP(t, "a"), "zipped", "zapped", 1), "damaged"},
		"deep":              {shapes.ZIP(t, strings.Repeat("a/", 64)+"a"), "64 levels"},
		"long name":         {shapes.ZIP(t, strings.Repeat("a", 256)), "255 bytes"},
		"huge":              {huge.String(), "128 MiB"},
		"file, then folder": {shapes.ZIP(t, "a", "a/b"), "both a file and a folder"},
		"folder, then file": {shapes.ZIP(t, "a/b", "a"), "both a file and a folder"},
	} {
		r := Assemble(input(t, localSpec, keys{"configmap/c/x.tgz": c.data}))
		assert.Nil(t, r.Parts, name)
		assert.ErrorContains(t, r.Findings.Err(), "ConfigMap c, key x.tgz: ", name)
		assert.ErrorContains(t, r.Findings.Err(), c.message, name)
	}
}
