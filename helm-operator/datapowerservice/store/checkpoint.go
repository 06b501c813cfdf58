package store

import (
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// checkpoint is the result of the last assembly, without any content. With it, a new process neither reads the inputs
// nor verifies the objects of the revision again.
//
// The checkpoint is a part of the rollout record, which a tenant can forge. It is only a cache: without a
// checkpoint that fits, the operator reads the inputs. So its format needs no migration.
type checkpoint struct {
	// Program is the [assembly.ProgramDigest] of the writer.
	Program string           `json:"program"`
	Objects []verifiedObject `json:"objects"`
	assembly.Result
}

// verifiedObject is an immutable object, so its UID identifies its content.
type verifiedObject struct {
	revision.Ref
	UID types.UID
}

// maxCheckpoint is the size in bytes above which no checkpoint is stored, so that the record fits into its ConfigMap.
const maxCheckpoint = 64 << 10

// Checkpoint encodes an assembly. It returns nil unless the assembly has succeeded and all objects of its revision are
// stored.
func (s *Store) Checkpoint(assembled assembly.Result) json.RawMessage {
	if assembled.Versions == "" {
		return nil
	}
	c := checkpoint{Program: assembly.ProgramDigest(), Result: assembled}
	for _, ref := range c.Refs {
		uid, isVerified := s.Cache.verified[ref]
		if !isVerified {
			return nil
		}
		c.Objects = append(c.Objects, verifiedObject{ref, uid})
	}
	data, err := json.Marshal(c)
	if err != nil || len(data) > maxCheckpoint {
		return nil
	}
	return data
}

// IsOfThisProgram reports whether this executable has written an encoded checkpoint.
func IsOfThisProgram(encoded json.RawMessage) bool {
	var c struct{ Program string }
	return json.Unmarshal(encoded, &c) == nil && c.Program == assembly.ProgramDigest()
}

// Resume returns the assembly in an encoded checkpoint if the versions of the inputs match, and else the zero value.
func (s *Store) Resume(cr metav1.Object, encoded json.RawMessage, versions string) assembly.Result {
	isForeign := func(o verifiedObject) bool {
		return !revision.IsName(cr.GetName(), o.Name) || (o.Kind != revision.Secret && o.Kind != revision.ConfigMap)
	}
	var c checkpoint
	if json.Unmarshal(encoded, &c) != nil || c.Versions != versions || slices.ContainsFunc(c.Objects, isForeign) {
		return assembly.Result{}
	}
	for _, object := range c.Objects {
		c.Refs = append(c.Refs, object.Ref)
		s.cache().verified[object.Ref] = object.UID
	}
	return c.Result
}
