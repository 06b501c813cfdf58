// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// changedInputs returns the names of the Secrets or ConfigMaps whose content differs between two revisions.
//
// The function compares only what both revisions use. With the same spec, only a chart value adds or drops an input, or
// selects other keys of an input. If the hashes of the keys are unknown, every changed hash counts, so that a renewal
// never waits.
func changedInputs(before, after Revision, kind string) []string {
	a := hashesOf(before, kind)
	b := hashesOf(after, kind)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(a)), func(name string) bool {
		hash, isShared := b[name]
		if !isShared || hash == a[name] {
			return true
		}
		input := InputName(kind, name)
		keysBefore, isKnownBefore := before.Keys[input]
		keysAfter, isKnownAfter := after.Keys[input]
		return isKnownBefore && isKnownAfter && selectsOnlyOtherKeys(keysBefore, keysAfter)
	})
}

func hashesOf(r Revision, kind string) map[string]string {
	if kind == revision.Secret {
		return r.Secrets
	}
	return r.ConfigMaps
}

// selectsOnlyOtherKeys reports whether two uses of an input differ in their keys, and in no value that both use.
func selectsOnlyOtherKeys(a, b UsedKeys) bool {
	hasOtherKeys := false
	for key := range sets.KeySet(a.Hashes).Union(sets.KeySet(b.Hashes)) {
		switch isShared := a.Has(key) && b.Has(key); {
		case !isShared:
			hasOtherKeys = true
		case a.Hashes[key] != b.Hashes[key]:
			return false
		}
	}
	return hasOtherKeys
}
