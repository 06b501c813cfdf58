// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"crypto/sha256"
	"fmt"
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
	// Digest identifies the content. Unless an archive is split, it does not depend on the compressor's version.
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

// pack compresses and splits the tree. The first part also has the scripts.
func (t *tree) pack(scripts scriptSet) ([]Part, error) {
	var parts []Part
	archives, total := t.archives(), 0
	for _, name := range slices.Sorted(maps.Keys(archives)) {
		plain := sha256.New()
		pieces, err := archive.WriteContext(t.ctx, archives[name], plain, archive.MaxPackedBytes-total)
		if err != nil {
			return nil, err
		}
		for i, piece := range pieces {
			total += len(piece)
			key := fmt.Sprintf("%s%s%03d", name, pieceInfix, i)
			data := map[string][]byte{key: piece}
			identity := piece
			if len(pieces) == 1 {
				identity = plain.Sum(nil)
			}
			sums := sumsOf(map[string][]byte{key: identity})
			if len(parts) == 0 {
				maps.Copy(data, scripts.data)
				maps.Copy(sums, scripts.sums)
			}
			parts = append(parts, Part{
				Secret: name == secretArchive, MountPath: RevisionPath, Data: data, Digest: digestOfSums(sums),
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
