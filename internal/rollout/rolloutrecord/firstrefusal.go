// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// FirstRefusal is [Refusal] for a record without a stable revision. Only a removed value is a reason, because a gateway
// with an empty secret works, and may admit everyone. The caller must know that the record was not merely lost.
func FirstRefusal(r Record, mistakes []Mistake) string {
	if r.Stable != nil {
		return ""
	}
	for _, m := range mistakes {
		isSame := func(deployed Mistake) bool { return deployed.ID == m.ID }
		mayBeDeployed := r.HasDesired() && m.Since > r.Desired.Checks
		if m.Rule == finding.RemovedValue && !mayBeDeployed && !slices.ContainsFunc(r.Desired.Mistakes, isSame) {
			return causeFirst(m)
		}
	}
	return ""
}
