package datapowerservice

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/lanes"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/revision"
)

var errNoData = errors.New("a revision needs a cluster that implements values.DataReader")

// assembler turns the inputs of services into revisions.
type assembler struct {
	settings func() (gatewayconfig.Settings, error)
}

// newAssembler returns nil for a chart that takes no revision: an administrator's copy that mounts the inputs itself.
func newAssembler(service *config.Service) *assembler {
	if _, found, _ := unstructured.NestedFieldNoCopy(service.Values, values.Key, "revision"); !found {
		return nil
	}
	a := &assembler{}
	a.settings = sync.OnceValues(func() (gatewayconfig.Settings, error) { return gatewayconfig.SettingsFrom(service.Values) })
	return a
}

// inputs are what one reconcile knows of the inputs of a revision.
type inputs struct {
	service  *v1beta3.DataPowerService
	contents map[values.Reference]values.Content
	key      string
	cluster  values.Cluster
	// preview is true outside of the operator, where generated Secrets may not exist yet.
	preview bool
}

func (in inputs) packer() revision.Packer {
	return revision.Packer{Service: in.service.Name, Key: []byte(in.key)}
}

// digest changes whenever the revision may change.
func (in inputs) digest() ([sha256.Size]byte, error) {
	hashes := map[string]string{}
	for ref, content := range in.contents {
		hashes[ref.Kind+"/"+ref.Name] = content.Hash
	}
	spec := in.service.Spec
	spec.Replicas = nil // scaling reads no input again
	text, err := json.Marshal([]any{in.key, hashes, spec})
	return sha256.Sum256(text), err
}

func (in inputs) size() (size revision.InputSize) {
	for _, content := range in.contents {
		size.Add(revision.InputSize{Objects: 1, Keys: content.Keys, Bytes: content.Size})
	}
	return size
}

// build reads the inputs and assembles them. Small inputs can need much work, for example an archive of zeros. So an
// assembly that exceeds the share of its class starts again in the next lane.
func (v Values) build(ctx context.Context, in inputs, digest [sha256.Size]byte) (assembled, []revision.Object, error) {
	state := v.store.stateOf(in.service)
	class := max(lanes.ClassOf(in.size()), state.work.classFor(digest), state.ticket.Class())
	if err := v.store.enter(in.service, class); err != nil {
		return assembled{}, nil, err
	}
	input, secretHashes, err := in.read(ctx)
	if err != nil {
		return assembled{}, nil, err
	}
	if input.Settings, err = v.assembler.settings(); err != nil {
		return assembled{}, nil, &values.BlockedError{Reason: datapower.ReasonValuesError, Message: err.Error()}
	}
	for {
		input.Share = class.Share()
		result, objects, err := assemble(ctx, in.packer(), input, secretHashes)
		if !errors.Is(err, gatewayconfig.ErrShareExceeded) {
			return result, objects, err
		}
		class++ // The share of the last class is the whole, which cannot be exceeded.
		state.work = neededLane[[sha256.Size]byte]{digest, class}
		if err := v.store.enter(in.service, class); err != nil {
			return assembled{}, nil, err
		}
	}
}

func (in inputs) read(ctx context.Context) (input gatewayconfig.Input, secretHashes map[string]string, err error) {
	reader, ok := in.cluster.(values.DataReader)
	if !ok {
		return input, nil, errNoData
	}
	spec := in.service.Spec.DeepCopy()
	for i, p := range spec.Peering {
		spec.Peering[i].TLSSecret, spec.Peering[i].PasswordSecret = p.Secrets(in.service.Name)
	}
	// Unlike the UID, the key survives when a service is restored or created again over its orphaned pods.
	input = gatewayconfig.Input{
		Name: in.service.Name, Spec: spec, Seed: keyed(in.key, "salt"), Offline: in.preview,
		ConfigMaps: gatewayconfig.Objects{}, Secrets: gatewayconfig.Objects{},
	}
	refs := slices.Collect(maps.Keys(in.contents))
	if in.key != "" { // The revision keeps a copy of the hash key.
		refs = append(refs, reference(revision.Secret, hashKeyOf(in.service.Name).Name))
	}
	for _, ref := range refs {
		into := input.ConfigMaps
		if ref.Kind == revision.Secret {
			into = input.Secrets
		}
		if into[ref.Name], err = reader.Data(ctx, ref, in.service.Namespace); err != nil {
			return input, nil, err
		}
	}
	return input, hashesOf(in.key, usedInputs(input, revision.Secret)), nil
}

// revisionValues returns the values operator.revision and operator.references.
// It assembles only when the inputs have changed.
func (v Values) revisionValues(ctx context.Context, in inputs) (map[string]any, error) {
	state := v.store.stateOf(in.service)
	digest, err := in.digest()
	if err != nil {
		return nil, fmt.Errorf("hash the inputs: %w", err)
	}
	var objects []revision.Object
	if state.inputs != digest {
		var result assembled
		if result, objects, err = v.build(ctx, in, digest); err != nil {
			return nil, err
		}
		state.inputs, state.assembled = digest, result
	}
	if problems := state.assembled.problems; len(problems) > 0 {
		return nil, unusableError(strings.Join(problems, "; "))
	}
	state.desired = desiredRevision{packer: in.packer(), refs: state.assembled.refs}
	state.desired.objects = func(ctx context.Context) (_ []revision.Object, err error) {
		if objects == nil {
			_, objects, err = v.build(ctx, in, digest)
		}
		return objects, err
	}
	names := state.assembled.names
	if v.store != nil {
		if names.Leftovers, err = v.store.leftovers(ctx, in.service); err != nil {
			return nil, err
		}
	}
	hashes := state.assembled.hashes
	return runtime.DefaultUnstructuredConverter.ToUnstructured(&struct {
		Revision   revisionNames                `json:"revision"`
		References map[string]map[string]string `json:"references"`
	}{names, map[string]map[string]string{
		"secrets": hashes[revision.Secret], "configMaps": hashes[revision.ConfigMap],
	}})
}
