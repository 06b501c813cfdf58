// SPDX-License-Identifier: Apache-2.0

package archive

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gzippool"
)

// chunkBytes is how much is compressed between two checks of the size and the context.
const chunkBytes = 900 << 10

// Write returns a tar.gz archive that depends only on paths and content. A path that ends in a slash is a folder.
func Write(files []File) ([]byte, error) {
	return WriteContext(context.Background(), files, io.Discard, MaxPackedBytes)
}

// WriteContext also copies the uncompressed archive to plain. It fails if the result would exceed room bytes.
func WriteContext(ctx context.Context, files []File, plain io.Writer, room int) ([]byte, error) {
	var packed bytes.Buffer
	zipped := gzippool.Get(&packed)
	defer gzippool.Put(zipped)
	writer := tar.NewWriter(io.MultiWriter(zipped, plain))
	byPath := func(a, b File) int { return strings.Compare(a.Path, b.Path) }
	for _, file := range slices.SortedStableFunc(slices.Values(files), byPath) {
		// Unlike PAX, the GNU format holds names as bytes, whatever the locale of tar.
		header := &tar.Header{Name: file.Path, Size: int64(len(file.Data)), Mode: 0o660, Format: tar.FormatGNU}
		if file.Executable || strings.HasSuffix(file.Path, "/") {
			header.Mode = 0o770
		}
		if err := writer.WriteHeader(header); err != nil {
			return nil, fmt.Errorf("pack %q: %w", file.Path, err)
		}
		for chunk := range slices.Chunk(file.Data, chunkBytes) {
			_, err := writer.Write(chunk)
			if err := errors.Join(err, ctx.Err()); err != nil {
				return nil, fmt.Errorf("pack %q: %w", file.Path, err)
			}
			if packed.Len() > room {
				return nil, errPackedSize
			}
		}
	}
	if err := errors.Join(writer.Close(), zipped.Close()); err != nil {
		return nil, fmt.Errorf("pack files: %w", err)
	}
	if packed.Len() > room {
		return nil, errPackedSize
	}
	return packed.Bytes(), nil
}

var errPackedSize = fmt.Errorf("%w of %d MiB of compressed files for one service: remove files, or put them into a "+
	"custom image", ErrLimit, MaxPackedBytes>>20)
