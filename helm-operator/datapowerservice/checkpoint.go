package datapowerservice

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	readers "github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/revision"
)

// checkpoint is the result of the last assembly, without any content. With it, a new process neither reads the inputs
// nor verifies the objects of the revision again.
//
// The checkpoint is a part of the rollout record, which a tenant can forge. It is only a cache: without a
// checkpoint that fits, the operator reads the inputs. So its format needs no migration.
type checkpoint struct {
	// Program is the [programDigest] of the writer.
	Program string `json:"program"`
	// Versions is the result of [Values.versionsDigest] for the inputs of the assembly.
	Versions string           `json:"versions"`
	Objects  []verifiedObject `json:"objects"`
	assembled
}

// verifiedObject is an immutable object, so its UID identifies its content.
type verifiedObject struct {
	revision.Ref
	UID types.UID
}

// maxCheckpoint is the size in bytes above which no checkpoint is stored, so that the record fits into its ConfigMap.
const maxCheckpoint = 64 << 10

// checkpointOf returns the encoded checkpoint of a service. It returns nil unless the last assembly has succeeded and
// all objects of its revision are stored.
func (s *store) checkpointOf(cr metav1.Object) json.RawMessage {
	state := s.stateOf(cr)
	if state.versions == "" {
		return nil
	}
	c := checkpoint{Program: programDigest(), Versions: state.versions, assembled: state.assembled}
	for _, ref := range c.refs {
		uid, isVerified := state.verified[ref]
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

// isOfThisProgram reports whether this executable has written an encoded checkpoint.
func isOfThisProgram(encoded json.RawMessage) bool {
	var c struct{ Program string }
	return json.Unmarshal(encoded, &c) == nil && c.Program == programDigest()
}

// resume restores the assembly from an encoded checkpoint if the versions of the inputs match.
func (state *serviceState) resume(service string, encoded json.RawMessage, versions string) {
	isForeign := func(o verifiedObject) bool {
		return !revision.IsName(service, o.Name) || (o.Kind != revision.Secret && o.Kind != revision.ConfigMap)
	}
	var c checkpoint
	if json.Unmarshal(encoded, &c) != nil || c.Versions != versions || slices.ContainsFunc(c.Objects, isForeign) {
		return
	}
	state.versions, state.assembled = versions, c.assembled
	for _, object := range c.Objects {
		state.assembled.refs = append(state.assembled.refs, object.Ref)
		state.verified[object.Ref] = object.UID
	}
}

// isAssembled reports whether the assembly of the present inputs is known, either from an earlier reconcile or from the
// checkpoint. It compares the versions in the cache, and sends no request.
func (v Values) isAssembled(ctx context.Context, in inputs) (bool, error) {
	if v.store == nil {
		return false, nil
	}
	cached := map[string]string{}
	for _, ref := range references(in.service, false) {
		object := metadataOf(ref.Kind)
		err := v.store.cached.Get(ctx, client.ObjectKey{Namespace: in.service.Namespace, Name: ref.Name}, object)
		if client.IgnoreNotFound(err) != nil {
			return false, fmt.Errorf("read %s %s: %w", ref.Kind, ref.Name, err)
		}
		if err == nil {
			cached[ref.Kind+"/"+ref.Name] = readers.VersionOf(object)
		}
	}
	versions, err := v.versionsDigest(in, cached)
	if err != nil {
		return false, err
	}
	state := v.store.stateOf(in.service)
	if isFirstAssembly := state.versions == "" && state.inputs == ""; isFirstAssembly {
		state.resume(in.service.Name, v.store.record(in.service).Checkpoint, versions)
	}
	return state.versions == versions, nil
}

// versionsDigest covers everything that an assembly depends on. versions has the version of each input that exists.
func (v Values) versionsDigest(in inputs, versions map[string]string) (string, error) {
	settings, _ := v.assembler.settings() // The assembly reports invalid settings.
	return in.digest(programDigest(), settings, versions)
}

// programDigest identifies this executable, because another build may assemble other files from the same inputs. If the
// executable cannot be read, the digest is random, and no checkpoint of another process fits.
var programDigest = sync.OnceValue(func() string {
	path, _ := os.Executable() // Open fails for an empty path.
	file, err := os.Open(path)
	if err != nil {
		return rand.Text()
	}
	defer file.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, file); err != nil {
		return rand.Text()
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
})
