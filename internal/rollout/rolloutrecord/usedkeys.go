// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

// MaxUsedKeys is the number of keys that [Revision.Keys] has at most, in all inputs together.
const MaxUsedKeys = 100

// UsedKeys describes the keys of a Secret or ConfigMap that a revision uses.
type UsedKeys struct {
	// All is true for an object that is used as a whole.
	All bool `json:"all,omitempty"`
	// Hashes has a short keyed hash of each used key. The hash is empty for an optional key that the object lacks.
	Hashes map[string]string `json:"hashes,omitzero"`
}

// Has reports whether the revision uses a key, or would use the key if the object had it.
func (k UsedKeys) Has(key string) bool {
	_, isUsed := k.Hashes[key]
	return k.All || isUsed
}

// InputName returns the name of a Secret or ConfigMap in [Revision.Keys].
func InputName(kind, name string) string { return kind + "/" + name }
