// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// object is a ConfigMap or Secret. One that is absent has no keys.
type object struct {
	finding.Place
	data   map[string][]byte
	absent bool
}

// unknownValue takes the place of a value that is absent offline, or invalid. It has the length of a valid passphrase.
const unknownValue = "unknown-value"

func (a *assembler) secret(name string) object { return a.object(v1beta3.KindSecret, name, a.Secrets) }
func (a *assembler) configMap(name string) object {
	return a.object(v1beta3.KindConfigMap, name, a.ConfigMaps)
}

// object returns an input. Once the assembly has stopped, every object is absent, which ends all loops over keys.
func (a *assembler) object(kind, name string, all Objects) object {
	data, found := all[name]
	o := object{Place: finding.Place{Kind: kind, Name: name}, data: data, absent: !found}
	if isCounted := len(data) > 0 || a.chargeFile(o.Place, 0); !isCounted || a.stopped() {
		return object{Place: o.Place, absent: true}
	}
	if o.absent && !a.Offline {
		a.Errorf(o.Place, finding.MissingObject, "not found: create it in the namespace of the service")
	}
	return o
}

// keys returns the keys in the order in which they apply: by name, those with a leading dot last.
func (o object) keys() []string {
	var plain, dotted []string
	for _, key := range slices.Sorted(maps.Keys(o.data)) {
		if strings.HasPrefix(key, ".") {
			dotted = append(dotted, key)
		} else {
			plain = append(plain, key)
		}
	}
	return append(plain, dotted...)
}

// read returns the content of a key, if the limits allow it. Each use counts, because each is a copy in the revision.
func (a *assembler) read(o object, key string) ([]byte, bool) {
	if o.absent || a.stopped() {
		return nil, false
	}
	data, found := o.data[key]
	if !found {
		a.Errorf(o.WithKey(key), finding.InvalidValue, "is missing: add the key")
		return nil, false
	}
	if !a.chargeFile(o.WithKey(key), len(data)) {
		return nil, false
	}
	return data, true
}

// value returns the one line of a Secret's key, or unknownValue and false.
func (a *assembler) value(o object, key string) (string, bool) {
	data, ok := a.read(o, key)
	if !ok || !a.charge(o.WithKey(key), valueBytesLimit, len(data)) {
		return unknownValue, false
	}
	value, err := textfile.SecretValue(data)
	if err != nil {
		a.Errorf(o.WithKey(key), finding.InvalidValue, "%v", err)
		return unknownValue, false
	}
	return value, true
}

// optionalValue returns "" for a key that is missing, empty or invalid. Only the last is an error.
func (a *assembler) optionalValue(o object, key string) string {
	value, err := a.peekValue(o, key)
	if err != nil && !errors.Is(err, textfile.ErrEmpty) {
		a.Errorf(o.WithKey(key), finding.InvalidValue, "%v", err)
	}
	return value
}

// peekValue is [textfile.SecretValue] for a key that may be missing. It reports only an exceeded limit.
func (a *assembler) peekValue(o object, key string) (string, error) {
	if !a.charge(o.WithKey(key), valueBytesLimit, len(o.data[key])) {
		return "", textfile.ErrEmpty
	}
	return textfile.SecretValue(o.data[key])
}

// refuse reports a file that cannot be read.
func (w *work) refuse(at finding.Place, err error) {
	rule := finding.InvalidFile
	if errors.Is(err, archive.ErrLimit) {
		rule = finding.Limit
	}
	w.Errorf(at, rule, "%v", err)
}
