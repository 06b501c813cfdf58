package assembly

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/lanes"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// Inputs say what to assemble, and where to read it.
type Inputs struct {
	// Service has the effective spec.
	Service *v1beta3.DataPowerService
	// Key is the [SealKey] of the service.
	Key      string
	Cluster  kind.Cluster
	Settings func() (gatewayconfig.Settings, error)
	// Offline is true if nothing creates the generated Secrets, which may then be missing.
	Offline bool
	// Enter admits inputs of a class, or returns [kind.ErrBusy]. It returns the largest class that is admitted.
	Enter func(lanes.Class) (lanes.Class, error)

	// [Cache.describeInputs] sets the following fields.
	contents map[kind.Reference]kind.Content
	// contentDigest changes whenever the revision may change. versionsDigest also changes with the inputs' metadata.
	contentDigest, versionsDigest string
}

// Unlimited is an [Inputs.Enter] that admits all inputs.
func Unlimited(class lanes.Class) (lanes.Class, error) { return class, nil }

func (in Inputs) packer() revision.Packer {
	return revision.Packer{Service: in.Service.Name, Key: []byte(in.Key)}
}

// digest returns a keyed hash of the spec and of further facts. It leaves out the replicas and the plain variables,
// which no assembly uses, so that their edits read no input again.
func (in Inputs) digest(facts ...any) (string, error) {
	spec := in.Service.Spec
	spec.Replicas, spec.Env = nil, nil
	text, err := json.Marshal([]any{spec, sourcedVariables(in.Service.Spec.Env), facts})
	if err != nil {
		return "", fmt.Errorf("hash the inputs: %w", err)
	}
	return keyed(in.Key, string(text)), nil
}

func (in Inputs) size() (size revision.InputSize) {
	for _, content := range in.contents {
		size.Add(revision.InputSize{Objects: 1, Keys: content.Keys, Bytes: content.Size})
	}
	return size
}

func (in Inputs) read(ctx context.Context) (input gatewayconfig.Input, secretHashes map[string]string, err error) {
	spec := in.Service.Spec.DeepCopy()
	for i, p := range spec.Peering {
		spec.Peering[i].TLSSecret, spec.Peering[i].PasswordSecret = p.Secrets(in.Service.Name)
	}
	// Unlike the UID, the key survives when a service is restored or created again over its orphaned pods.
	input = gatewayconfig.Input{
		Name: in.Service.Name, Spec: spec, Seed: keyed(in.Key, "salt"), Offline: in.Offline,
		ConfigMaps: gatewayconfig.Objects{}, Secrets: gatewayconfig.Objects{},
	}
	refs := slices.Collect(maps.Keys(in.contents))
	if in.Key != "" { // The revision keeps a copy of the hash key.
		refs = append(refs, Reference(revision.Secret, HashKeyOf(in.Service.Name).Name))
	}
	for _, ref := range refs {
		into := input.ConfigMaps
		if ref.Kind == revision.Secret {
			into = input.Secrets
		}
		if into[ref.Name], err = in.Cluster.Data(ctx, ref, in.Service.Namespace); err != nil {
			return input, nil, err
		}
	}
	return input, hashesOf(in.Key, usedInputs(input, revision.Secret)), nil
}
