// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
)

// FirstRefusal is [Refusal] for a record without a stable revision.
//
// For a new service, only a removed value is a reason, because a gateway with an empty secret works, and may admit
// everyone. A service that has only lost its record keeps its mistakes. So does a moving service, because `kubectl
// datapower migrate` has checked them. No edit may add a mistake to that move, because nothing could take it back.
func FirstRefusal(r Record, standing foreign.Standing, mistakes []Mistake, gaps ...finding.Gap) string {
	if r.Stable != nil || (standing != foreign.New && !r.HasDesired()) {
		return ""
	}
	if standing == foreign.Moving && !r.Policy.Manual {
		r.Stable = new(r.Desired)
		r.Desired.Mistakes = mistakes
		r.Desired.Gaps = gaps
		if added := addedMistakes(r); len(added) > 0 {
			return causeFirst(added[0]) + "; the change adds this mistake to the move from another operator"
		}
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
