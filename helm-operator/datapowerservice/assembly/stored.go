// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"context"
	"crypto/hmac"
	"encoding/json"
	"iter"
	"maps"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// maxStoredParts is how many Secrets of one revision are read. The limits of an assembly allow fewer parts.
const maxStoredParts = 2000

// storedParts reads the parts of the desired and the stable revision. A user who may read Secrets can compute seals, so
// the reads have bounds, and the assembly compares the content of each archive that it keeps.
type storedParts struct {
	in  Inputs
	ctx context.Context
	// err is the first failed read. The assembly is then void, because it may have renamed an unchanged archive.
	err error
}

// revisions is a [gatewayconfig.Stored].
func (s *storedParts) revisions(maxBytes int) iter.Seq[map[string][]byte] {
	return func(yield func(map[string][]byte) bool) {
		stored := s.read(revision.ConfigMap, revision.RecordName(s.in.Service.Name))
		record, _ := rolloutrecord.DecodeRecord(stored[rolloutrecord.RecordKey]) // A new service has no record.
		if yield(s.partsOf(record.Desired, maxBytes)) && record.HasCandidate() {
			yield(s.partsOf(*record.Stable, maxBytes))
		}
	}
}

func (s *storedParts) partsOf(r rolloutrecord.Revision, maxBytes int) map[string][]byte {
	names := partNames(r)
	parts := map[string][]byte{}
	size := 0
	for _, name := range names[:min(len(names), maxStoredParts)] {
		if !revision.IsName(s.in.Service.Name, name) || size > maxBytes {
			continue
		}
		data := s.read(revision.Secret, name)
		maps.Copy(parts, data)
		size += gatewayconfig.StoredBytes(data)
	}
	return parts
}

// partNames returns the Secrets in [revision.Volume]. It decodes nothing else of the template.
func partNames(r rolloutrecord.Revision) (names []string) {
	type source struct{ Secret struct{ Name string } }
	type volume struct {
		Name      string
		Projected struct{ Sources []source }
	}
	var template struct{ Spec struct{ Volumes []volume } }
	_ = json.Unmarshal(r.Template, &template) // A revision without a template has no parts.
	for _, v := range template.Spec.Volumes {
		for _, source := range v.Projected.Sources {
			if v.Name == revision.Volume && source.Secret.Name != "" {
				names = append(names, source.Secret.Name)
			}
		}
	}
	return names
}

// read returns nil for an object that is missing, lacks its seal or cannot be read.
func (s *storedParts) read(kindName, name string) map[string][]byte {
	if s.err != nil {
		return nil
	}
	ref := Reference(kindName, name)
	content, err := s.in.Cluster.Content(s.ctx, ref, s.in.Service.Namespace)
	if content == nil {
		s.err = err
		return nil
	}
	object := revision.Object{Ref: revision.Ref{Kind: kindName, Name: name}}
	object.Data, s.err = s.in.Cluster.Data(s.ctx, ref, s.in.Service.Namespace)
	if !hmac.Equal([]byte(s.in.packer().Seal(object)), []byte(content.Seal)) {
		return nil
	}
	return object.Data
}
