// SPDX-License-Identifier: Apache-2.0

package export

import (
	"bytes"
	"compress/gzip"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
)

const scriptWithPassword = `var password = "Zx9q8w7e6SECRET";`

func cleanedAs(name string, data []byte) []byte {
	return cleanFiles(map[string][]byte{name: data}, nil, Notes{})[name]
}

func TestACopyOfAScriptIsJudgedAsAScript(t *testing.T) {
	const computed = "password = request.field123\n"
	for _, name := range []string{
		"a.js.bak.1", "a.js.2024.01.05", "a.js_20240101", "a.js-old", "a_js", "a.gws", "a.ts", "b/A.JS~",
	} {
		assert.Equal(t, scriptStub, string(cleanedAs(name, []byte(scriptWithPassword))), name)
		assert.Equal(t, computed, string(cleanedAs(name, []byte(computed))), name)
	}
	for _, name := range []string{"a.json", "a.js/b.txt", "js.txt", "charts"} {
		assert.Empty(t, stubFor(name, nil), name)
	}
}

func TestAGzippedFileIsJudgedByItsContent(t *testing.T) {
	for _, level := range []int{gzip.NoCompression, gzip.DefaultCompression} {
		judgeGzippedFiles(t, level)
	}
}

func judgeGzippedFiles(t *testing.T, level int) {
	gzipped := func(data []byte) []byte {
		var packed bytes.Buffer
		writer, err := gzip.NewWriterLevel(&packed, level)
		require.NoError(t, err)
		_, err = writer.Write(data)
		require.NoError(t, err)
		require.NoError(t, writer.Close())
		return packed.Bytes()
	}
	script := gzipped([]byte(scriptWithPassword))
	assert.Equal(t, marker.File(marker.Archive), cleanedAs("y.js.gz", script))
	assert.Equal(t, marker.File(marker.Archive), cleanedAs("y.js.gz.gz", gzipped(script)))
	assert.Equal(t, marker.File(marker.Archive), cleanedAs("y.cfg.gz", gzipped([]byte("password hush\n"))))
	harmless := gzipped(bytes.Repeat([]byte("var a = 1;\n"), 100))
	assert.Equal(t, harmless, cleanedAs("y.js.gz", harmless))
	assert.Equal(t, []string{check}, inspectArchive("y.js.gz", harmless, &archive.Budget{Bytes: 1000, Files: 9}))
}

func TestAMarkerSaysHowToPutItsFileBackAndIsImportedAsItIs(t *testing.T) {
	for name, what := range map[string]string{
		"a.json": marker.DataFile, "a.xml": marker.AAAFile, "a.p12": marker.KeyFile, "a.zip": marker.Archive,
		"a.cfg": marker.LargeFile, "a.js": marker.Link,
	} {
		files, notes := map[string][]byte{name: marker.File(what)}, Notes{}
		assert.Regexp(t, what+`\?>\n.*To put the file back, \w+`, string(files[name]))
		assert.Equal(t, files, cleanFiles(files, nil, notes), name)
		assert.Empty(t, notes, name)
	}
	for _, stub := range stubs {
		assert.Contains(t, stub, marker.FileRemedy(marker.Program))
	}
}

func TestAFileThatTheSourceLacksBecomesAMarker(t *testing.T) {
	result, err := Make(Source{
		Domain: "shop", Files: map[string][]byte{"later": {'a'}, "folder/b": {'b'}},
		TooLarge: []string{"big.xml"}, Links: []string{"link.xsl", "later", "folder"},
	})
	require.NoError(t, err)
	assert.Equal(t, map[string][]byte{
		"later": {'a'}, "folder/b": {'b'},
		"big.xml": marker.File(marker.LargeFile), "link.xsl": marker.File(marker.Link),
	}, result.Files)
}
