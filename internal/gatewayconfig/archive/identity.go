// SPDX-License-Identifier: Apache-2.0

package archive

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"hash"
	"io"
)

// Identity identifies an archive by its uncompressed bytes, so it does not depend on the compressor.
type Identity struct {
	Sum  [sha256.Size]byte
	size int64
}

// Identify returns the identity of the archive that [WriteContext] makes of some files.
func Identify(ctx context.Context, files []File) (Identity, error) {
	w := &identityWriter{sum: sha256.New()}
	err := writeTar(ctx, files, w, func() bool { return false })
	return w.identity(), err
}

// MayBeSplit reports whether some compressor may need several pieces. Compression adds far less than a tenth.
func (id Identity) MayBeSplit() bool { return id.size > PieceBytes*9/10 }

// IsIn reports whether the pieces are this archive, from any compressor. It unpacks no more than the archive's size.
func (id Identity) IsIn(pieces [][]byte) bool {
	unzipped, err := gzip.NewReader(concatenated(pieces))
	if err != nil || !areRegular(pieces) {
		return false
	}
	w := &identityWriter{sum: sha256.New()}
	_, err = io.Copy(w, io.LimitReader(unzipped, id.size+1))
	return err == nil && w.identity() == id
}

// areRegular reports whether the pieces have the lengths that [WriteContext] gives them. The limit of their size then
// keeps their number below 1,000, from where a pod would join them in another order.
func areRegular(pieces [][]byte) bool {
	for i, piece := range pieces {
		isRest := i == len(pieces)-1 && len(piece) > 0 && len(piece) < PieceBytes
		if len(piece) != PieceBytes && !isRest {
			return false
		}
	}
	return true
}

func concatenated(pieces [][]byte) io.Reader {
	readers := make([]io.Reader, len(pieces))
	for i, piece := range pieces {
		readers[i] = bytes.NewReader(piece)
	}
	return io.MultiReader(readers...)
}

type identityWriter struct {
	sum  hash.Hash
	size int64
}

func (w *identityWriter) Write(data []byte) (int, error) {
	w.size += int64(len(data))
	return w.sum.Write(data)
}

func (w *identityWriter) identity() Identity {
	return Identity{Sum: [sha256.Size]byte(w.sum.Sum(nil)), size: w.size}
}
