// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"encoding/json"
	"errors"
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/support"
	"github.com/datapower-operator/datapower-operator/internal/fieldclass"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// These limits are above what a service needs. They keep the migration of a forged record from exhausting the memory.
const maxSpec, maxSuperseded = 2 << 20, 8

var errForeignWorkload = errors.New("the recorded workload is not the StatefulSet of the service")

// asInput reduces a stored record to what a spec could have asked for, and migrates the record of an earlier release.
// The seal proves little, because the role edit can read its key. That role may also write any StatefulSet, so the pod
// templates need no check. The reconciler validates recorded settings again before the chart renders them.
func (s *Stager) asInput(cr *unstructured.Unstructured, record rolloutstate.Record) (rolloutstate.Record, error) {
	set := &unstructured.Unstructured{}
	isDecoded := utiljson.Unmarshal(record.StatefulSet, &set.Object) == nil
	if !isDecoded || workloadIn([]*unstructured.Unstructured{set}, cr.GetName()) < 0 {
		return record, errForeignWorkload
	}
	if _, err := support.Decode(record.Arranged); err != nil {
		return record, err
	}
	if record.Place != rolloutstate.PlaceAwaited && record.Place != rolloutstate.PlaceHeld {
		record.Place = rolloutstate.NoPlace // The value becomes a label.
	}
	record.Superseded = record.Superseded[:min(len(record.Superseded), maxSuperseded)]
	effective := &v1beta3.DataPowerServiceSpec{} // A revision without a spec takes that of the revision before it.
	return record.Edit(func(r *rolloutstate.Revision) (err error) {
		var spec map[string]any
		stored := r.Spec
		if r.Spec = nil; len(stored) <= maxSpec && utiljson.Unmarshal(stored, &spec) == nil {
			// All other keys would set chart values that belong to the administrator.
			maps.DeleteFunc(spec, func(field string, _ any) bool { return fieldclass.Spec[field] == "" })
			r.Spec, err = json.Marshal(spec)
			recorded := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
			if service, err := s.Services.Effective(recorded); err == nil { // A wrong chart value must lose no record.
				effective = &service.Spec
			}
		}
		return errors.Join(err, editSupport(r, func(n support.Needs) support.Needs { return n.Migrate(effective) }))
	})
}
