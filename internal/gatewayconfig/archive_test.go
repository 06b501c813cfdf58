// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"archive/tar"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const localSpec = "domains: [{name: shop, dpApp: {local: [c]}}]\n"

func TestFormsOfLocalFiles(t *testing.T) {
	plain := tarOf(t, tar.Header{Name: "./", Typeflag: tar.TypeDir}, tar.Header{Name: "./a/b"})
	links := tarOf(t, tar.Header{Name: "a"}, tar.Header{Name: "hard", Typeflag: tar.TypeLink, Linkname: "./a"},
		tar.Header{Name: "raid0", Typeflag: tar.TypeSymlink, Linkname: "/gone"})
	for key, c := range map[string]struct {
		data     string
		files    keys
		findings []string
	}{
		"x.tar":             {plain, keys{"a/b": "./a/b"}, nil},
		"any.name":          {gzipOf(t, plain), keys{"a/b": "./a/b"}, nil},
		"padded.tgz":        {gzipOf(t, plain) + strings.Repeat("\x00", 999), keys{"a/b": "./a/b"}, nil},
		"barely-padded.tgz": {gzipOf(t, plain) + "\x00", keys{"a/b": "./a/b"}, nil},
		"empty.tgz":         {gzipOf(t, tarOf(t)), keys{}, nil},
		"x.ZIP":             {zipOf(t, `a\b`, "__MACOSX/a/._b"), keys{"a/b": "zipped"}, nil},
		"x.jar":             {zipOf(t, "a"), keys{"x.jar": zipOf(t, "a")}, nil},
		"x.js.gz":           {gzipOf(t, "js"), keys{"x.js.gz": gzipOf(t, "js")}, nil},
		"x.xml":             {"\ufeff<a/>\r\n", keys{"x.xml": "\ufeff<a/>\r\n"}, nil},
		"x.bin":             {noise(1, 2000), keys{"x.bin": noise(1, 2000)}, nil},
		"links.tar":         {links, keys{"a": "a", "hard": "a"}, []string{"warning skipped-file c/links.tar:0"}},
		"top.zip":           {zipOf(t, "local/a"), keys{"local/a": "zipped"}, []string{"warning top-folder c/top.zip:0"}},
		"pod.zip":           {zipOf(t, inventoryName), keys{}, nil},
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
	good := gzipOf(t, tarOf(t, tar.Header{Name: "a"}))
	for name, c := range map[string]struct{ data, message string }{
		"absolute":          {tarOf(t, tar.Header{Name: "/a"}), "leads outside"},
		"parent":            {zipOf(t, `a\..\..\b`), "leads outside"},
		"text":              {"H4sIAAAA", "is not a tar"},
		"empty":             {"", "is not a tar"},
		"truncated":         {good[:40], "damaged"},
		"no checksum":       {good[:len(good)-4], "damaged"},
		"gzip checksum":     {good[:len(good)-8] + "12345678", "damaged"},
		"ZIP checksum":      {strings.Replace(zipOf(t, "a"), "zipped", "zapped", 1), "damaged"},
		"deep":              {zipOf(t, strings.Repeat("a/", maxDepth)+"a"), "64 levels"},
		"long name":         {zipOf(t, strings.Repeat("a", 256)), "255 bytes"},
		"huge":              {huge.String(), "128 MiB"},
		"file, then folder": {zipOf(t, "a", "a/b"), "both a file and a folder"},
		"folder, then file": {zipOf(t, "a/b", "a"), "both a file and a folder"},
	} {
		r := Assemble(input(t, localSpec, keys{"configmap/c/x.tgz": c.data}))
		assert.Nil(t, r.Parts, name)
		assert.ErrorContains(t, r.Findings.Err(), "ConfigMap c, key x.tgz: ", name)
		assert.ErrorContains(t, r.Findings.Err(), c.message, name)
	}
}

func TestBudgetIsShared(t *testing.T) {
	for name, data := range map[string]string{
		"files":   zipOf(t, "a", "b", "c"),
		"padding": gzipOf(t, strings.Repeat("\x00", 60_000)),
	} {
		budget := &Budget{Bytes: 100_000, Files: 4}
		_, _, err := ReadArchive([]byte(data), budget)
		require.NoError(t, err, name)
		_, _, err = ReadArchive([]byte(data), budget)
		assert.ErrorIs(t, err, ErrLimit, name)
	}
}

func FuzzReadArchive(f *testing.F) {
	plain := tarOf(f, tar.Header{Name: "a/b"}, tar.Header{Name: "c", Typeflag: tar.TypeLink, Linkname: "a/b"})
	for _, seed := range []string{plain, gzipOf(f, plain), zipOf(f, "a", `b\c`)} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		const limit = 1 << 16
		var files []File
		var err error
		requireBoundedMemory(t, len(data), func() {
			files, _, err = ReadArchive(data, &Budget{Bytes: limit, Files: 100})
		})
		if err != nil {
			require.Empty(t, files)
			return
		}
		size := 0
		for _, file := range files {
			require.True(t, filepath.IsLocal(file.Path), file.Path)
			size += len(file.Data)
		}
		require.LessOrEqual(t, size, limit)
		packed, err := WriteArchive(files)
		require.NoError(t, err)
		again, _, err := ReadArchive(packed, NewBudget())
		require.NoError(t, err)
		require.ElementsMatch(t, files, again)
	})
}
