// SPDX-License-Identifier: Apache-2.0

package archive

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/util/gzippool"
)

// PieceBytes is the size of the pieces of an archive. It leaves room for the scripts in an object of 1 MiB.
const PieceBytes = 900 << 10

// chunkBytes is how much is compressed between two checks of the size and the context.
const chunkBytes = 900 << 10

// Write returns a tar.gz archive that depends only on paths and content. A path that ends in a slash is a folder.
func Write(files []File) ([]byte, error) {
	pieces, err := WriteContext(context.Background(), files, MaxPackedBytes)
	return slices.Concat(pieces...), err
}

// WriteContext returns the archive in pieces of [PieceBytes]. It fails if the result would exceed room bytes.
func WriteContext(ctx context.Context, files []File, room int) ([][]byte, error) {
	var packed pieceWriter
	zipped := gzippool.Get(&packed)
	defer gzippool.Put(zipped)
	if err := writeTar(ctx, files, zipped, func() bool { return packed.size > room }); err != nil {
		return nil, err
	}
	if err := zipped.Close(); err != nil {
		return nil, fmt.Errorf("pack files: %w", err)
	}
	if packed.size > room {
		return nil, ErrPackedSize
	}
	return packed.pieces, nil
}

// writeTar writes the uncompressed archive. It returns ErrPackedSize as soon as isFull is true.
func writeTar(ctx context.Context, files []File, to io.Writer, isFull func() bool) error {
	writer := tar.NewWriter(to)
	byPath := func(a, b File) int { return strings.Compare(a.Path, b.Path) }
	for _, file := range slices.SortedStableFunc(slices.Values(files), byPath) {
		// Unlike PAX, the GNU format holds names as bytes, whatever the locale of tar.
		header := &tar.Header{Name: file.Path, Size: int64(len(file.Data)), Mode: 0o660, Format: tar.FormatGNU}
		if file.Executable || strings.HasSuffix(file.Path, "/") {
			header.Mode = 0o770
		}
		if err := writer.WriteHeader(header); err != nil {
			return fmt.Errorf("pack %q: %w", file.Path, err)
		}
		for chunk := range slices.Chunk(file.Data, chunkBytes) {
			_, err := writer.Write(chunk)
			if err := errors.Join(err, ctx.Err()); err != nil {
				return fmt.Errorf("pack %q: %w", file.Path, err)
			}
			if isFull() {
				return ErrPackedSize
			}
		}
	}
	if err := writer.Close(); err != nil {
		return fmt.Errorf("pack files: %w", err)
	}
	return nil
}

// pieceWriter collects bytes in pieces. One buffer would need up to three times their size while it grows.
type pieceWriter struct {
	pieces [][]byte
	size   int
}

func (w *pieceWriter) Write(data []byte) (int, error) {
	for rest := data; len(rest) > 0; {
		if w.size%PieceBytes == 0 { // The first piece starts empty, because most archives are small.
			w.pieces = append(w.pieces, make([]byte, 0, min(w.size, PieceBytes)))
		}
		last := &w.pieces[len(w.pieces)-1]
		count := min(len(rest), PieceBytes-len(*last))
		*last, rest, w.size = append(*last, rest[:count]...), rest[count:], w.size+count
	}
	return len(data), nil
}

// ErrPackedSize is returned for a service whose archives exceed [MaxPackedBytes].
var ErrPackedSize = fmt.Errorf("%w of %d MiB of compressed files for one service: remove files, or put them into a "+
	"custom image", ErrLimit, MaxPackedBytes>>20)
