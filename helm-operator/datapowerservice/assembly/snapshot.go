package assembly

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// usedInputs returns the inputs of one kind, reduced to the keys that gateways use. An optional object that is absent
// is empty, so that its creation with other keys changes nothing.
func usedInputs(in gatewayconfig.Input, kind string) gatewayconfig.Objects {
	all := objectsOf(in, kind)
	used := gatewayconfig.Objects{}
	for ref, keys := range revision.UsedKeys(in.Name, in.Spec, in.Secrets) {
		if ref.Kind == kind {
			used[ref.Name] = keys.Of(all[ref.Name])
		}
	}
	return used
}

// hashesOf returns a keyed hash of each object. For a Secret without unused keys, the hash is the same as in revisions
// of earlier releases, so that rollout undo can compare them.
func hashesOf(key string, objects gatewayconfig.Objects) map[string]string {
	hashes := map[string]string{}
	for name, data := range objects {
		text, _ := json.Marshal([]any{data, nil}) // Strings and bytes can always be encoded.
		sum := sha256.Sum256(text)
		hashes[name] = keyed(key, hex.EncodeToString(sum[:]))
	}
	return hashes
}

// snapshotOf returns what rollout undo needs to know about the inputs.
func snapshotOf(in gatewayconfig.Input, secretHashes map[string]string) revision.Snapshot {
	snapshot := revision.Snapshot{
		ConfigMaps: usedInputs(in, revision.ConfigMap), Keys: map[string][]string{}, Secrets: secretHashes,
	}
	for ref, keys := range revision.UsedKeys(in.Name, in.Spec, nil) {
		if ref.Kind == revision.ConfigMap && !keys.All {
			snapshot.Keys[ref.Name] = keys.Names
		}
	}
	return snapshot
}

// generatedOf returns the copies of the generated Secrets, in the order of their importance.
func generatedOf(in gatewayconfig.Input) []revision.GeneratedSecret {
	hashKey := HashKeyOf(in.Name).Name
	copies := []revision.GeneratedSecret{{Name: hashKey, Data: in.Secrets[hashKey]}}
	// The spec of an Input names the Secrets of its peerings, so GeneratedSecrets does not list them.
	tls, password := v1beta3.Peering{}.Secrets(in.Name)
	names := []string{tls, password}
	service := &v1beta3.DataPowerService{Spec: *in.Spec}
	service.Name = in.Name
	for _, generated := range v1beta3.GeneratedSecrets(service) {
		names = append(names, generated.Name)
	}
	used := usedInputs(in, revision.Secret)
	for _, name := range names {
		copies = append(copies, revision.GeneratedSecret{Name: name, Data: used[name]})
	}
	return slices.DeleteFunc(copies, func(secret revision.GeneratedSecret) bool { return len(secret.Data) == 0 })
}
