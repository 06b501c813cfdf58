// SPDX-License-Identifier: Apache-2.0

package archive

import (
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The names of revisions depend on where an archive is split.
func TestPiecesAreTheChunksOfTheBytes(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	for _, size := range []int{1, PieceBytes - 1, PieceBytes, PieceBytes + 1, 3 * PieceBytes} {
		data := make([]byte, size)
		_, _ = random.Read(data)
		for _, step := range []int{241, PieceBytes, size} {
			var writer pieceWriter
			for chunk := range slices.Chunk(data, step) {
				_, _ = writer.Write(chunk)
			}
			isEqual := slices.EqualFunc(slices.Collect(slices.Chunk(data, PieceBytes)), writer.pieces, slices.Equal)
			assert.True(t, isEqual, "%d bytes in steps of %d", size, step)
		}
	}
}

func TestALargeArchiveIsAllocatedOnce(t *testing.T) {
	data := make([]byte, 16<<20)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := WriteContext(t.Context(), []File{{Path: "noise", Data: data}}, MaxPackedBytes)
	runtime.ReadMemStats(&after)
	require.NoError(t, err)
	assert.Less(t, int(after.TotalAlloc-before.TotalAlloc), len(data)*3/2)
}
