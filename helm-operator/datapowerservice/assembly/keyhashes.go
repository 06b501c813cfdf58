// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"cmp"
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// keyHashes returns the [rolloutrecord.Revision.Keys] of the inputs. The inputs with the fewest used keys come first,
// because a chart value usually selects single keys.
func keyHashes(hashKey string, in gatewayconfig.Input) map[string]rolloutrecord.UsedKeys {
	used := revision.UsedKeys(in.Name, in.Spec, in.Secrets)
	count := func(ref revision.Ref) int {
		if used[ref].All {
			return max(len(objectsOf(in, ref.Kind)[ref.Name]), 1)
		}
		return len(used[ref].Names)
	}
	refs := slices.SortedFunc(maps.Keys(used), func(a, b revision.Ref) int {
		return cmp.Or(count(a)-count(b), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	})
	all := map[string]rolloutrecord.UsedKeys{}
	room := rolloutrecord.MaxUsedKeys
	for _, ref := range refs {
		room -= count(ref)
		if room < 0 {
			break
		}
		name := rolloutrecord.InputName(ref.Kind, ref.Name)
		hashes := map[string]string{}
		for _, key := range used[ref].Names {
			hashes[key] = ""
		}
		for key, value := range used[ref].Of(objectsOf(in, ref.Kind)[ref.Name]) {
			// With the names in the hash, a reader of the record cannot see that two keys have the same value.
			hashes[key] = keyed(hashKey, name+"/"+key+"/"+string(value))[:8]
		}
		all[name] = rolloutrecord.UsedKeys{All: used[ref].All, Hashes: hashes}
	}
	return all
}
