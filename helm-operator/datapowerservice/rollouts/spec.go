// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"encoding/json"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// runningSpec returns the stored spec as the gateways of a revision run it. A user may change the version and its
// licence in two edits, and the first edit keeps the firmware. Both fields then keep their recorded values, so that
// rollout undo can return to that firmware.
func (s *Stager) runningSpec(
	cr *unstructured.Unstructured, service *v1beta3.DataPowerService, revision rolloutrecord.Revision,
) (json.RawMessage, error) {
	spec, _, _ := unstructured.NestedMap(cr.Object, "spec")
	if s.Services.IsLicensed(&service.Spec, revision.Firmware()) {
		return json.Marshal(spec)
	}
	record := s.Record()
	for _, known := range []*rolloutrecord.Revision{record.Stable, &record.Desired} {
		var recorded map[string]any
		if known == nil || known.Firmware() != revision.Firmware() || json.Unmarshal(known.Spec, &recorded) != nil {
			continue
		}
		for _, field := range [][]string{{"version"}, {"license", "license"}} {
			if value, isSet, _ := unstructured.NestedString(recorded, field...); isSet {
				_ = unstructured.SetNestedField(spec, value, field...) // The spec was decoded above.
			}
		}
	}
	return json.Marshal(spec)
}
