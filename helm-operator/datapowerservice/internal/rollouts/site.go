// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"encoding/json"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/fieldclass"
	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// queue gives a new desired revision its place in a site change.
// An update strategy that is left to the user counts as the manual mode.
func (s *Stager) queue(
	in values.Staging, record, before rolloutstate.Record, o rolloutstate.Observation,
) rolloutstate.Record {
	record = record.Queue(before, o, isUsersChange(before.Desired, record.Desired))
	hasOwnStrategy := !record.Policy.Operated && in.Ignored.Covers(statefulSetKind.Kind, "/spec/updateStrategy")
	if record.Place == rolloutstate.PlaceAwaited && (hasOwnStrategy || s.Places.IsUnlimited()) {
		record.Place = rolloutstate.NoPlace
	}
	return record
}

// takePlace gives a waiting service a free place. Only a candidate of the present inputs gets a place, because the
// administrator may have reverted the value that caused an earlier candidate.
func (s *Stager) takePlace(
	ctx context.Context, in values.Staging, record rolloutstate.Record, o rolloutstate.Observation,
) (rolloutstate.Record, error) {
	if !in.IsCurrent || !record.MayTakePlace(o) {
		return record, nil
	}
	isGranted, err := s.Places.Grant(ctx, client.ObjectKeyFromObject(in.Resource))
	if isGranted {
		record.Place = rolloutstate.PlaceHeld
	}
	return record, err
}

// isUsersChange reports whether the spec or an input is known to differ between two revisions.
func isUsersChange(before, after rolloutstate.Revision) bool {
	var old, present map[string]any
	if before.Hash == after.Hash ||
		json.Unmarshal(before.Spec, &old) != nil || json.Unmarshal(after.Spec, &present) != nil {
		return false
	}
	if !reflect.DeepEqual(podFieldsOf(old), podFieldsOf(present)) {
		return true
	}
	if before.ConfigMaps == nil || after.ConfigMaps == nil { // Release 8df96ac has stored only the snapshot's names.
		return anyDiffers(before.Secrets, after.Secrets) || !slices.Equal(snapshotOf(before), snapshotOf(after))
	}
	return anyDiffers(before.Secrets, after.Secrets) || anyDiffers(before.ConfigMaps, after.ConfigMaps)
}

// podFieldsOf returns the fields of a spec that can change the pod template.
func podFieldsOf(spec map[string]any) map[string]any {
	fields := fieldclass.WithOperationsOf(spec, nil)
	method, _, _ := unstructured.NestedString(spec, "podAutoScaling", "method")
	fields["podAutoScaling"] = method == "VPA"
	return fields
}

// anyDiffers compares the inputs that two revisions share. With the same spec, only a chart value adds or drops one.
// The hashes cover the used keys, so a release that uses other keys would not wait for a place.
func anyDiffers(before, after map[string]string) bool {
	for name, hash := range before {
		if other, isShared := after[name]; isShared && other != hash {
			return true
		}
	}
	return false
}

func snapshotOf(r rolloutstate.Revision) []revision.Ref {
	template, err := r.PodTemplate()
	if err != nil {
		return nil
	}
	return revision.SnapshotHolders(&template.Spec)
}
