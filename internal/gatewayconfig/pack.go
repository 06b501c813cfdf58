// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gzippool"
)

// The folders at which a pod mounts the parts.
const (
	RevisionPath = "/opt/datapower-operator"
	ExtraPath    = "/usr/local/extra"
)

const (
	// pieceBytes leaves room for the scripts in an object of 1 MiB.
	pieceBytes = 900 << 10
	// largeDomainBytes is the unpacked size from which a domain has parts of its own, which other changes do not touch.
	largeDomainBytes = 256 << 10
	pieceInfix       = ".tgz."
)

// Part is the content of one immutable Secret of a revision.
type Part struct {
	// Secret is true if the content derives from a Secret.
	Secret bool
	// MountPath is RevisionPath, where all keys differ, or ExtraPath, where the later part wins.
	MountPath string
	Data      map[string][]byte
	// Digest identifies the content. Unless an archive is split, it does not depend on the compressor's version.
	// It allows guessing passwords: publish only a keyed hash of it.
	Digest [sha256.Size]byte
}

// WriteArchive returns a tar.gz archive that depends only on paths and content. A path that ends in a slash is a folder.
func WriteArchive(files []File) ([]byte, error) {
	return writeArchive(context.Background(), files, io.Discard, maxPackedBytes)
}

// writeArchive also copies the uncompressed archive to plain. It fails if the result would exceed room bytes.
func writeArchive(ctx context.Context, files []File, plain io.Writer, room int) ([]byte, error) {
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
		for chunk := range slices.Chunk(file.Data, pieceBytes) {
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

var errPackedSize = fmt.Errorf("%w of %d MiB of compressed files for one service: remove files, or put them into a custom image",
	ErrLimit, maxPackedBytes>>20)

const commonArchive, secretArchive = "common", "secret"

// archives distributes the entries over archives, by their names.
func (t *tree) archives() map[string][]File {
	sizes := map[string]int{}
	for _, e := range t.entries {
		if !e.secret {
			sizes[e.domain] += len(e.Data)
		}
	}
	archives := map[string][]File{}
	for _, e := range t.entries {
		name := commonArchive
		if e.secret {
			name = secretArchive
		} else if e.domain != "" && sizes[e.domain] >= largeDomainBytes {
			name = fmt.Sprintf("domain-%.8x", sha256.Sum256([]byte(e.domain)))
		}
		archives[name] = append(archives[name], e.File)
	}
	return archives
}

// pack compresses and splits the tree. The first part also has the scripts.
func (t *tree) pack(scripts map[string][]byte) ([]Part, error) {
	var parts []Part
	archives, total := t.archives(), 0
	for _, name := range slices.Sorted(maps.Keys(archives)) {
		plain := sha256.New()
		packed, err := writeArchive(t.ctx, archives[name], plain, maxPackedBytes-total)
		if err != nil {
			return nil, err
		}
		total += len(packed)
		for i, piece := range slices.Collect(slices.Chunk(packed, pieceBytes)) {
			key := fmt.Sprintf("%s%s%03d", name, pieceInfix, i)
			data := map[string][]byte{key: piece}
			if len(parts) == 0 {
				maps.Copy(data, scripts)
			}
			identity := maps.Clone(data)
			if len(packed) <= pieceBytes {
				identity[key] = plain.Sum(nil)
			}
			parts = append(parts, Part{Secret: name == secretArchive, MountPath: RevisionPath, Data: data, Digest: digest(identity)})
		}
	}
	return parts, nil
}

func digest(data map[string][]byte) [sha256.Size]byte {
	hash := sha256.New()
	for _, key := range slices.Sorted(maps.Keys(data)) {
		fmt.Fprintf(hash, "%q %x\n", key, sha256.Sum256(data[key]))
	}
	return [sha256.Size]byte(hash.Sum(nil))
}

// Unpack returns the files of the tree that init.sh unpacks from the keys at RevisionPath.
func Unpack(mounted map[string][]byte) (map[string][]byte, error) {
	archives := map[string][]byte{}
	for _, key := range slices.Sorted(maps.Keys(mounted)) {
		if name, _, found := strings.Cut(key, pieceInfix); found {
			archives[name] = append(archives[name], mounted[key]...)
		}
	}
	// A revision has generated files and folders in addition to its inputs.
	budget := &Budget{Bytes: 2 * maxBytes, Files: 3 * maxFiles}
	unpacked := map[string][]byte{}
	for _, name := range slices.Sorted(maps.Keys(archives)) {
		files, _, err := ReadArchive(archives[name], budget)
		if err != nil {
			return nil, fmt.Errorf("archive %s of the revision %w", name, err)
		}
		for _, file := range files {
			unpacked[file.Path] = file.Data
		}
	}
	return unpacked, nil
}
