// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"encoding/json"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/fieldclass"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// unknownSite is a [Revision.Site] that differs from that of every rendered revision.
const unknownSite = "unknown"

// SameUsersPart reports whether two revisions are known to have the same user's part. If a revision lacks its spec,
// both SameUsersPart and [isUsersChange] are false.
func SameUsersPart(a, b Revision) bool {
	return haveSpecs(a, b) && !usersPartDiffers(a, b)
}

// isUsersChange reports whether the user is known to have caused the difference between two templates.
func isUsersChange(before, after Revision) bool {
	return before.Hash != after.Hash && haveSpecs(before, after) && usersPartDiffers(before, after)
}

// editsSpec reports whether the user is known to have edited a pod field, with or without an effect on the template.
func editsSpec(before, after Revision) bool { return len(editedFields(before, after)) > 0 }

func haveSpecs(a, b Revision) bool { return len(a.Spec) > 0 && len(b.Spec) > 0 }

func haveSameFirmware(a, b Revision) bool { return a.Firmware() != "" && a.Firmware() == b.Firmware() }

func usersPartDiffers(a, b Revision) bool {
	return podFieldsDiffer(a, b) || inputsDiffer(a, b)
}

func inputsDiffer(a, b Revision) bool {
	return configMapsDiffer(a, b) || len(changedInputs(a, b, revision.Secret)) > 0
}

func podFieldsDiffer(a, b Revision) bool {
	return slices.ContainsFunc(editedFields(a, b), func(field string) bool {
		return field != "version" || !haveSameFirmware(a, b) // A channel and its exact version give the same pods.
	})
}

func configMapsDiffer(a, b Revision) bool {
	if a.ConfigMaps == nil || b.ConfigMaps == nil {
		return snapshotsDiffer(a, b)
	}
	return len(changedInputs(a, b, revision.ConfigMap)) > 0
}

// UserChangesImage reports whether the user is known to have edited a field that selects the gateway's image.
func UserChangesImage(before, after Revision) bool {
	if len(before.Spec) == 0 {
		return false
	}
	a := ownSpec(before)
	b := ownSpec(after)
	return a.Version != b.Version || a.Image != b.Image || a.License != b.License
}

// updateStable gives the stable revision those parts of a change that would not alter the stable template. So the
// remaining differences between the two revisions are the real causes of the candidate.
func updateStable(r Record, before Record) Record {
	if !r.HasCandidate() {
		r.WithoutSitePart = ""
		return r
	}
	if !before.HasSitePart() && before.Place == rolloutstate.NoPlace {
		r.WithoutSitePart = before.Desired.Hash
	}
	r.Stable = new(*r.Stable)
	isSiteChange := r.Desired.Hash != before.Desired.Hash && !isUsersChange(before.Desired, r.Desired)
	switch {
	case r.Desired.Hash == r.WithoutSitePart: // The chart values that differ do not affect this service.
		r.Stable.Site = r.Desired.Site
	case isSiteChange && r.Desired.Site == before.Desired.Site: // The cause is a new operator, or the site's gate.
		r.Stable.Site = unknownSite
	}
	if SameUsersPart(*r.Stable, r.Desired) || keepsWaitingSpec(r, before) {
		r.Stable.Spec = r.Desired.Spec
	}
	return r
}

// keepsWaitingSpec reports whether a waiting service has got a spec that would give the same stable revision. A spec
// that arrives with changed inputs belongs to those inputs, because its ports and requests may fit only the new files.
func keepsWaitingSpec(r Record, before Record) bool {
	wasSiteOnly := before.Place == rolloutstate.PlaceAwaited && isSiteOnly(before)
	editsOnlySpec := len(r.Desired.Spec) > 0 && !inputsDiffer(before.Desired, r.Desired)
	return wasSiteOnly && editsOnlySpec && !editAffectsStable(*r.Stable, before.Desired, r.Desired)
}

// isSiteOnly reports whether the record has a candidate that is known to have only a site's part.
func isSiteOnly(r Record) bool { return r.HasCandidate() && SameUsersPart(*r.Stable, r.Desired) }

// ownSpec returns the decoded [Revision.Spec]. It is empty if the spec is unknown.
func ownSpec(r Revision) (spec v1beta3.DataPowerServiceSpec) {
	_ = json.Unmarshal(r.Spec, &spec) // The operator deploys no spec that cannot be decoded.
	return spec
}

// podFieldsOf returns the fields of a revision's spec that can change the pod template. Equal values have the same
// spelling in the result, because rollout undo may restore "cpu: 0.5" as "cpu: 500m".
func podFieldsOf(r Revision) map[string]any {
	spec := ownSpec(r)
	for i := range spec.Storage {
		if volume := &spec.Storage[i]; volume.Type == v1beta3.StorageTypePersistent {
			volume.Size = nil
			volume.DeleteClaim = nil
		}
	}
	all, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&spec) // Every spec can be converted.
	fields := fieldclass.PodFields(all)
	fields["rolloutGate"] = spec.RolloutGate != nil
	return fields
}
