// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"context"
	"iter"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// storedParts reads the parts of the desired and the stable revision. It checks no seal, because the assembly compares
// the content of each archive that it keeps.
type storedParts struct {
	in  Inputs
	ctx context.Context
	// err is the first failed read. The assembly is then void, because it may have renamed an unchanged archive.
	err error
}

// revisions is a [gatewayconfig.Stored].
func (s *storedParts) revisions(maxBytes int) iter.Seq[map[string][]byte] {
	return func(yield func(map[string][]byte) bool) {
		stored := s.read(revision.ConfigMap, rolloutrecord.RecordName(s.in.Service.Name))
		record, _ := rolloutrecord.DecodeRecord(stored[rolloutrecord.RecordKey]) // A new service has no record.
		if yield(s.partsOf(record.Desired, maxBytes)) && record.HasCandidate() {
			yield(s.partsOf(*record.Stable, maxBytes))
		}
	}
}

func (s *storedParts) partsOf(r rolloutrecord.Revision, maxBytes int) map[string][]byte {
	template, err := r.PodTemplate()
	if err != nil {
		return nil
	}
	volumes := slices.DeleteFunc(template.Spec.Volumes, func(v corev1.Volume) bool { return v.Name != revision.Volume })
	refs := revision.NamedBy(nil, &corev1.PodSpec{Volumes: volumes})
	parts := map[string][]byte{}
	size := 0
	for _, ref := range refs[:min(len(refs), revision.MaxInputObjects)] {
		if ref.Kind != revision.Secret || !revision.IsName(s.in.Service.Name, ref.Name) || size > maxBytes {
			continue
		}
		data := s.read(ref.Kind, ref.Name)
		maps.Copy(parts, data)
		for _, content := range data {
			size += len(content)
		}
	}
	return parts
}

// read returns nil for an object that is missing or cannot be read.
func (s *storedParts) read(kindName, name string) (data map[string][]byte) {
	if s.err != nil {
		return nil
	}
	ref := Reference(kindName, name)
	content, err := s.in.Cluster.Content(s.ctx, ref, s.in.Service.Namespace)
	if content != nil {
		data, err = s.in.Cluster.Data(s.ctx, ref, s.in.Service.Namespace)
	}
	s.err = err
	return data
}
