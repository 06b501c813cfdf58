// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"cmp"
	"encoding/json"
	"maps"

	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/fieldclass"
)

// These limits are above what a service needs. They keep the migration of a forged record from exhausting the memory.
const (
	maxSpecBytes  = 2 << 20
	maxSuperseded = 8
)

// Sanitize reduces a stored record to what a spec could have asked for, and migrates the record of an earlier release.
// effective returns a stored spec with the chart values, or nil if that fails.
//
// The seal proves little, because the role edit can read its key. That role may also write any StatefulSet, so the pod
// templates need no check. The reconciler validates recorded settings again before the chart renders them.
func Sanitize(r Record, effective func(spec map[string]any) *v1beta3.DataPowerServiceSpec) (Record, error) {
	r.Superseded = r.Superseded[:min(len(r.Superseded), maxSuperseded)]
	if err := CheckLimits(r); err != nil {
		return Record{}, err
	}
	if err := ptr.Deref(r.Arranged, traffic.Arrangement{}).CheckLimits(); err != nil {
		return Record{}, err
	}
	if r.Place != rolloutstate.PlaceAwaited && r.Place != rolloutstate.PlaceHeld {
		r.Place = rolloutstate.NoPlace // The value becomes a label.
	}
	nearest := &v1beta3.DataPowerServiceSpec{} // A revision without a spec takes that of the revision before it.
	return editRevisions(r, func(revision *Revision) {
		spec, isKnown := fieldsOfSpec(revision.Spec)
		revision.Spec = nil
		if isKnown {
			revision.Spec, _ = json.Marshal(spec) // The value came from JSON.
			nearest = cmp.Or(effective(spec), nearest)
		}
		*revision = withBoundedHashes(*revision)
		*revision = migrate(*revision, nearest)
	}), nil
}

// withBoundedHashes drops the hashes of keys and chart values if there are more than the operator records.
func withBoundedHashes(r Revision) Revision {
	keys := 0
	for _, used := range r.Keys {
		keys += max(len(used.Hashes), 1)
	}
	if keys > MaxUsedKeys {
		r.Keys = nil
	}
	if len(r.SiteFields) > len(fieldclass.Spec) {
		r.SiteFields = nil
	}
	return r
}

// fieldsOfSpec decodes a recorded spec. It drops all unknown keys, which would set the administrator's chart values.
func fieldsOfSpec(stored json.RawMessage) (spec map[string]any, isKnown bool) {
	if len(stored) > maxSpecBytes || utiljson.Unmarshal(stored, &spec) != nil {
		return nil, false
	}
	maps.DeleteFunc(spec, func(field string, _ any) bool { return fieldclass.Spec[field] == "" })
	return spec, true
}

// CheckLimits returns an error if a revision has more ports or hosts than [Sanitize] accepts.
func CheckLimits(r Record) error {
	for _, revision := range r.Revisions() {
		if err := revision.Needs().CheckLimits(); err != nil {
			return err
		}
	}
	return nil
}
