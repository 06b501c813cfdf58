package gzippool_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/util/gzippool"
)

// The names of a revision's objects depend on these bytes.
func TestAReusedWriterGivesTheBytesOfANewOne(t *testing.T) {
	compress := func(w *gzip.Writer, out *bytes.Buffer) []byte {
		_, err := io.WriteString(w, strings.Repeat("matching all\n", 1000))
		require.NoError(t, err)
		require.NoError(t, w.Close())
		return out.Bytes()
	}
	var fresh, reused bytes.Buffer
	abandoned := gzippool.Get(io.Discard)
	_, err := io.WriteString(abandoned, "matching some\n")
	require.NoError(t, err)
	gzippool.Put(abandoned)

	writer, err := gzip.NewWriterLevel(&fresh, gzippool.Level)
	require.NoError(t, err)
	require.Equal(t, compress(writer, &fresh), compress(gzippool.Get(&reused), &reused))
}
