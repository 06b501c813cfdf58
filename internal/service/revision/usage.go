package revision

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Keys selects keys of a Secret or ConfigMap. The zero value selects none.
type Keys struct {
	// All is true for an object that is used as a whole.
	All bool
	// Names are sorted. They include optional keys that the object lacks.
	Names []string
}

// Has reports whether a key is selected.
func (k Keys) Has(key string) bool {
	_, found := slices.BinarySearch(k.Names, key)
	return k.All || found
}

// Of returns the selected part of data. The result is never nil.
func (k Keys) Of(data map[string][]byte) map[string][]byte {
	selected := map[string][]byte{}
	for key, value := range data {
		if k.Has(key) {
			selected[key] = value
		}
	}
	return selected
}

// UsedKeys returns the keys that the gateways of a service use of each input. Other keys must not change a revision.
// secrets has the data of the input Secrets. It may be nil if only the ConfigMaps matter.
func UsedKeys(service string, spec *v1beta3.DataPowerServiceSpec, secrets map[string]map[string][]byte) map[Ref]Keys {
	u := newUsage()
	for _, user := range spec.Users {
		u.addUser(user, secrets[user.PasswordSecret])
	}
	for _, domain := range spec.Domains {
		u.addDomain(service, domain)
	}
	for _, peering := range spec.Peering {
		tls, password := peering.Secrets(service)
		u.add(Secret, tls, corev1.TLSCertKey, corev1.TLSPrivateKeyKey, "ca.crt")
		u.add(Secret, password, v1beta3.PasswordKey)
	}
	u.addWhole(ConfigMap, spec.ExtraExe...)
	u.addCopied(spec)
	return u.keys()
}

// CopiedKeys returns the part of [UsedKeys] that the kubelet reads for variables and volumes. A revision has a plain
// copy of these keys.
func CopiedKeys(spec *v1beta3.DataPowerServiceSpec) map[Ref]Keys {
	u := newUsage()
	u.addCopied(spec)
	return u.keys()
}

// SNMPGeneratorConfig returns the name of the ConfigMap that the SNMP generator reads, or "" if no generator runs.
func SNMPGeneratorConfig(spec *v1beta3.DataPowerServiceSpec) string {
	if snmp := spec.SNMP; snmp != nil && snmp.Generator != nil && snmp.Exporter != nil && snmp.Exporter.Enabled {
		return snmp.Generator.Config
	}
	return ""
}

const hashedPasswordKey = "password-hashed"

// usage collects the results of [UsedKeys].
type usage struct {
	names map[Ref]sets.Set[string]
	whole map[Ref]Keys
}

func newUsage() usage { return usage{names: map[Ref]sets.Set[string]{}, whole: map[Ref]Keys{}} }

func (u usage) keys() map[Ref]Keys {
	used := map[Ref]Keys{}
	for ref, names := range u.names {
		used[ref] = Keys{Names: sets.List(names)}
	}
	maps.Copy(used, u.whole)
	return used
}

func (u usage) add(kind, name string, keys ...string) {
	ref := Ref{Kind: kind, Name: name}
	if u.names[ref] == nil {
		u.names[ref] = sets.New[string]()
	}
	u.names[ref].Insert(keys...)
}

func (u usage) addWhole(kind string, names ...string) {
	for _, name := range names {
		u.whole[Ref{Kind: kind, Name: name}] = Keys{All: true}
	}
}

func (u usage) addUser(user v1beta3.User, secret map[string][]byte) {
	u.add(Secret, user.PasswordSecret, cmp.Or(user.PasswordKey, v1beta3.PasswordKey))
	readsHash := user.PasswordKey == ""
	if readsHash {
		u.add(Secret, user.PasswordSecret, hashedPasswordKey)
	}
	if !readsHash || !slices.Contains(secret[hashedPasswordKey], '$') {
		u.add(Secret, user.PasswordSecret, "method", "salt") // They only say how the operator makes a hash.
	}
}

func (u usage) addDomain(service string, domain v1beta3.Domain) {
	for _, cert := range domain.Certs {
		u.addWhole(Secret, cert.Secret)
	}
	if app := domain.DPApp; app != nil {
		u.addWhole(ConfigMap, slices.Concat(app.Config, app.Local)...)
	}
	if name, key := passphraseSecret(service, domain); name != "" {
		u.add(Secret, name, cmp.Or(key, v1beta3.PassphraseKey))
	}
	for _, entry := range domain.PasswordMap {
		generated := v1beta3.GeneratedSecretName(service, domain.Name, entry.Alias)
		u.add(Secret, cmp.Or(entry.Secret, generated), cmp.Or(entry.Key, v1beta3.PasswordKey))
	}
}

// passphraseSecret returns the name of the Secret with the passphrase of a domain, or "" if the domain has none.
// The key is empty unless the spec names one.
func passphraseSecret(service string, domain v1beta3.Domain) (name, key string) {
	if domain.Settings == nil || domain.Settings.Passphrase == nil {
		return domain.PassphraseSecret, ""
	}
	passphrase := domain.Settings.Passphrase
	if passphrase.Secret == "" && ptr.Deref(passphrase.Generate, false) {
		return v1beta3.GeneratedSecretName(service, domain.Name, ""), ""
	}
	return cmp.Or(passphrase.Secret, domain.PassphraseSecret), passphrase.Key
}

func (u usage) addCopied(spec *v1beta3.DataPowerServiceSpec) {
	if name := SNMPGeneratorConfig(spec); name != "" {
		u.addWhole(ConfigMap, name)
	}
	u.addVariables(spec.Env)
	for _, container := range spec.ExtraInitContainers {
		u.addVariables(container.Env)
	}
	for _, volume := range spec.ExtraVolumes {
		if source := volume.Secret; source != nil {
			u.addFiles(Secret, source.SecretName, source.Items)
		}
		if source := volume.ConfigMap; source != nil {
			u.addFiles(ConfigMap, source.Name, source.Items)
		}
	}
}

// addFiles adds the items of a volume. A volume without items uses the whole object.
func (u usage) addFiles(kind, name string, items []corev1.KeyToPath) {
	if len(items) == 0 {
		u.addWhole(kind, name)
	}
	for _, item := range items {
		u.add(kind, name, item.Key)
	}
}

// addVariables adds the last variable of each name, because it replaces the earlier ones.
func (u usage) addVariables(env []corev1.EnvVar) {
	last := map[string]*corev1.EnvVarSource{}
	for _, variable := range env {
		last[variable.Name] = variable.ValueFrom
	}
	for _, from := range last {
		if from != nil && from.SecretKeyRef != nil {
			u.add(Secret, from.SecretKeyRef.Name, from.SecretKeyRef.Key)
		}
		if from != nil && from.ConfigMapKeyRef != nil {
			u.add(ConfigMap, from.ConfigMapKeyRef.Name, from.ConfigMapKeyRef.Key)
		}
	}
}
