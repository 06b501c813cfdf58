package gzippool_test

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"math/rand/v2"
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

// Some limits apply after compression, so large files that release 0.6.0 has accepted must not grow.
func TestALargeScriptIsNoLargerThanInAnEarlierRelease(t *testing.T) {
	const sizeInRelease = 195146
	var zipped bytes.Buffer
	writer := gzippool.Get(&zipped)
	_, err := writer.Write(script())
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	require.LessOrEqual(t, zipped.Len(), sizeInRelease)
}

func script() []byte {
	var text []byte
	random := rand.New(rand.NewPCG(1, 2))
	names := strings.Fields("session input output header value order customer read write length")
	name := func() string { return names[random.IntN(len(names))] }
	for len(text) < 1<<20 {
		text = fmt.Appendf(text, "var %s%d = %s.%s(%q);\n", name(), random.IntN(100), name(), name(), name())
	}
	return text
}
