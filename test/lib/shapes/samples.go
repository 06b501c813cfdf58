// SPDX-License-Identifier: Apache-2.0

package shapes

import (
	"archive/tar"
	"archive/zip"
	"compress/gzip"
	"io"
	"runtime/metrics"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Awkward are texts that break code which quotes badly.
var Awkward = []string{
	"with space", " leading and trailing ", `quote"s`, "apostrophe's", "$(touch ran)", "`touch ran`",
	"${HOME}", "%s%n%d%%",
	";exit", "&& x", "> ran", "*", "[a-z]", "-n", `back\slash`, `\n\t\0`, `\\`, "# @PEERS@", "Müller", "密码", "🔑",
	"%if% available", "<no value>", "{{ .Values }}", "@PORT@", "\u00a0",
}

// Tar packs members whose content is their name.
func Tar(t testing.TB, headers ...tar.Header) string {
	t.Helper()
	var out strings.Builder
	writer := tar.NewWriter(&out)
	for _, header := range headers {
		if header.Typeflag == 0 {
			header.Size = int64(len(header.Name))
		}
		require.NoError(t, writer.WriteHeader(&header))
		_, err := io.WriteString(writer, header.Name[:header.Size])
		require.NoError(t, err)
	}
	require.NoError(t, writer.Close())
	return out.String()
}

// Gzip compresses a text.
func Gzip(t testing.TB, text string) string {
	t.Helper()
	var out strings.Builder
	writer := gzip.NewWriter(&out)
	_, err := io.WriteString(writer, text)
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	return out.String()
}

// ZIP packs members whose content is "zipped", without compression.
func ZIP(t testing.TB, names ...string) string {
	t.Helper()
	var out strings.Builder
	writer := zip.NewWriter(&out)
	for _, name := range names {
		member, err := writer.CreateHeader(&zip.FileHeader{Name: name})
		require.NoError(t, err)
		_, err = io.WriteString(member, "zipped")
		require.NoError(t, err)
	}
	require.NoError(t, writer.Close())
	return out.String()
}

// RequireBoundedMemory fails if read allocates much more than the size of its input. The constant part is for the
// compressor and for the buffers of the archive readers.
func RequireBoundedMemory(t *testing.T, inputBytes int, read func()) {
	t.Helper()
	allocated := func() int {
		sample := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
		metrics.Read(sample)
		return int(sample[0].Value.Uint64())
	}
	before := allocated()
	read()
	require.Less(t, allocated()-before, 8<<20+500*inputBytes, "allocated bytes")
}
