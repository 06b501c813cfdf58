// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"crypto/sha256"
	"fmt"
	"iter"
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
)

// The folders at which a pod mounts the parts.
const (
	RevisionPath = "/opt/datapower-operator"
	ExtraPath    = "/usr/local/extra"
)

const (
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
	// Digest identifies the content. For the piece of a split archive, it depends on the compressor: see [Stored].
	// It allows guessing passwords: publish only a keyed hash of it.
	Digest [sha256.Size]byte
}

const commonArchive, secretArchive = "common", "secret"

// archives distributes the entries over archives, by their names.
func (t *tree) archives() map[string][]archive.File {
	sizes := map[string]int{}
	for _, e := range t.Entries {
		if !e.Secret {
			sizes[e.Domain] += len(e.Data)
		}
	}
	archives := map[string][]archive.File{}
	for _, e := range t.Entries {
		name := commonArchive
		if e.Secret {
			name = secretArchive
		} else if e.Domain != "" && sizes[e.Domain] >= largeDomainBytes {
			name = fmt.Sprintf("domain-%.8x", sha256.Sum256([]byte(e.Domain)))
		}
		archives[name] = append(archives[name], e.File)
	}
	return archives
}

// Stored yields the data of the parts of each revision in use. It may leave out the parts that follow after more than
// maxBytes of one revision, as [StoredBytes] counts them.
//
// Another version of Go compresses to other bytes, and to another number of pieces. That must restart no gateway, so an
// archive that may be split keeps the pieces that such a revision has for the same content.
type Stored func(maxBytes int) iter.Seq[map[string][]byte]

// StoredBytes estimates the memory that the data of stored parts take.
func StoredBytes(data map[string][]byte) (size int) {
	const bytesPerEntry = 100
	for key, content := range data {
		size += bytesPerEntry + len(key) + len(content)
	}
	return size
}

// packedArchive is one archive of a revision.
type packedArchive struct {
	name   string
	files  []archive.File
	id     archive.Identity
	pieces [][]byte
}

func (a *packedArchive) key(piece int) string {
	return fmt.Sprintf("%s%s%03d", a.name, pieceInfix, piece)
}

// keep takes the pieces of a stored revision if they have the archive's content.
func (a *packedArchive) keep(stored map[string][]byte) bool {
	var pieces [][]byte
	for stored[a.key(len(pieces))] != nil {
		pieces = append(pieces, stored[a.key(len(pieces))])
	}
	if a.id.IsIn(pieces) {
		a.pieces = pieces
	}
	return a.pieces != nil
}

// keepStored gives the unchanged archives their stored pieces. It reads only as many revisions as it needs.
func (t *tree) keepStored(archives []*packedArchive, stored Stored) {
	open := slices.DeleteFunc(slices.Clone(archives), func(a *packedArchive) bool { return !a.id.MayBeSplit() })
	if len(open) == 0 || stored == nil {
		return
	}
	maxBytes := 2 * archive.MaxPackedBytes / t.share
	for data := range stored(maxBytes) {
		if StoredBytes(data) > maxBytes && t.share > 1 {
			t.overLimit = true
			return
		}
		open = slices.DeleteFunc(open, func(a *packedArchive) bool { return a.keep(data) })
		if len(open) == 0 {
			return
		}
	}
}

// compress returns the archives of the tree with their pieces, by name.
func (t *tree) compress(stored Stored) (all []*packedArchive, err error) {
	archives := t.archives()
	for _, name := range slices.Sorted(maps.Keys(archives)) {
		a := &packedArchive{name: name, files: archives[name]}
		if a.id, err = archive.Identify(t.ctx, a.files); err != nil {
			return nil, err
		}
		all = append(all, a)
	}
	t.keepStored(all, stored)
	if err := t.err(); err != nil {
		return nil, err
	}
	room := archive.MaxPackedBytes
	for _, a := range all {
		if a.pieces == nil {
			if a.pieces, err = archive.WriteContext(t.ctx, a.files, room); err != nil {
				return nil, err
			}
		}
		for _, piece := range a.pieces {
			room -= len(piece)
		}
		if room < 0 {
			return nil, archive.ErrPackedSize
		}
	}
	return all, nil
}

// pack compresses and splits the tree. The first part also has the scripts.
func (t *tree) pack(scripts scriptSet, stored Stored) ([]Part, error) {
	archives, err := t.compress(stored)
	if err != nil {
		return nil, err
	}
	var parts []Part
	for _, a := range archives {
		for i, piece := range a.pieces {
			key := a.key(i)
			data := map[string][]byte{key: piece}
			identity := piece
			if len(a.pieces) == 1 {
				identity = a.id.Sum[:]
			}
			sums := sumsOf(map[string][]byte{key: identity})
			if len(parts) == 0 {
				maps.Copy(data, scripts.data)
				maps.Copy(sums, scripts.sums)
			}
			parts = append(parts, Part{
				Secret: a.name == secretArchive, MountPath: RevisionPath, Data: data, Digest: digestOfSums(sums),
			})
		}
	}
	return parts, nil
}

func digest(data map[string][]byte) [sha256.Size]byte { return digestOfSums(sumsOf(data)) }

func sumsOf(data map[string][]byte) map[string]string {
	sums := make(map[string]string, len(data))
	for key, content := range data {
		sums[key] = fmt.Sprintf("%x", sha256.Sum256(content))
	}
	return sums
}

func digestOfSums(sums map[string]string) [sha256.Size]byte {
	hash := sha256.New()
	for _, key := range slices.Sorted(maps.Keys(sums)) {
		fmt.Fprintf(hash, "%q %s\n", key, sums[key])
	}
	return [sha256.Size]byte(hash.Sum(nil))
}
