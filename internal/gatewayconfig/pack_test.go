// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
)

// withLocalFile has one large domain.
func withLocalFile(t *testing.T, content string) Input {
	return input(t, "domains: [{name: shop, dpApp: {local: [a]}}]", keys{"configmap/a/a": content})
}

func storedOf(revisions ...map[string][]byte) Stored {
	return func(int) iter.Seq[map[string][]byte] { return slices.Values(revisions) }
}

// shopArchive is the archive of the domain in [withLocalFile].
var shopArchive = packedArchive{name: fmt.Sprintf("domain-%.8x", sha256.Sum256([]byte("shop")))}

// recompressed returns the files of a revision as another compressor would have made them.
func recompressed(t *testing.T, r Result, level int) map[string][]byte {
	files := mounted(t, r)
	var packed bytes.Buffer
	for i := 0; files[shopArchive.key(i)] != nil; i++ {
		packed.Write(files[shopArchive.key(i)])
		delete(files, shopArchive.key(i))
	}
	reader, err := gzip.NewReader(&packed)
	require.NoError(t, err)
	var other bytes.Buffer
	writer, err := gzip.NewWriterLevel(&other, level)
	require.NoError(t, err)
	_, err = io.Copy(writer, reader)
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	for i, piece := range slices.Collect(slices.Chunk(other.Bytes(), archive.PieceBytes)) {
		files[shopArchive.key(i)] = piece
	}
	return files
}

func TestAnUnchangedArchiveKeepsThePiecesOfAnotherCompressor(t *testing.T) {
	for name, content := range map[string]string{
		"both split it":        noise(1, 2<<20),
		"only the other split": fmt.Sprintf("%x", noise(1, 600<<10)),
	} {
		in := withLocalFile(t, content)
		fresh := Assemble(in)
		stored := recompressed(t, fresh, gzip.NoCompression)
		require.False(t, maps.EqualFunc(stored, mounted(t, fresh), bytes.Equal), name)
		candidate := mounted(t, Assemble(withLocalFile(t, content+"edited")))

		in.Stored = storedOf(candidate, stored)
		assert.True(t, maps.EqualFunc(stored, mounted(t, Assemble(in)), bytes.Equal), name)
	}
}

func TestPiecesWithAnyOtherContentAreNotKept(t *testing.T) {
	in := withLocalFile(t, noise(1, 2<<20))
	fresh := Assemble(in)
	first, last := shopArchive.key(0), shopArchive.key(2)
	for name, damage := range map[string]func(files map[string][]byte){
		"a lost piece":        func(files map[string][]byte) { delete(files, shopArchive.key(1)) },
		"a changed byte":      func(files map[string][]byte) { files[first][5000]++ },
		"a missing checksum":  func(files map[string][]byte) { files[last] = files[last][:len(files[last])-8] },
		"a further piece":     func(files map[string][]byte) { files[shopArchive.key(3)] = files["secret.tgz.000"] },
		"an empty last piece": func(files map[string][]byte) { files[shopArchive.key(3)] = []byte{} },
		"a short piece": func(files map[string][]byte) {
			files[shopArchive.key(3)] = files[last][1:]
			files[last] = files[last][:1]
		},
		"a piece that is too large": func(files map[string][]byte) {
			files[shopArchive.key(1)] = slices.Concat(files[shopArchive.key(1)], files[last])
			delete(files, last)
		},
	} {
		stored := recompressed(t, fresh, gzip.NoCompression)
		damage(stored)
		in.Stored = storedOf(stored)
		assert.True(t, maps.EqualFunc(mounted(t, fresh), mounted(t, Assemble(in)), bytes.Equal), name)
	}
}

func TestStoredPartsAreReadOnlyForALargeArchiveAndWithinTheShare(t *testing.T) {
	reads := 0
	tooLarge := func(maxBytes int) iter.Seq[map[string][]byte] {
		reads++
		return storedOf(map[string][]byte{"a": make([]byte, maxBytes+1)})(maxBytes)
	}
	for size, want := range map[int]error{500 << 10: nil, 1 << 20: ErrShareExceeded} {
		in := withLocalFile(t, noise(1, size))
		in.Stored, in.Share = tooLarge, 64
		_, err := AssembleContext(t.Context(), in)
		assert.Equal(t, want, err)
	}
	assert.Equal(t, 1, reads)
}
