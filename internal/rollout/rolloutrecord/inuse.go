// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
)

// InUse returns the desired revision, then the stable revision, and then the other revisions that pods run.
func InUse(r Record, pods []rolloutstate.Pod) []traffic.Use {
	uses := []traffic.Use{{
		Name: r.Desired.Name, Support: r.Desired.Support, Peerings: r.Desired.Peerings, IsRecorded: true, IsNext: true,
	}}
	guess := r.Desired.Support
	if r.HasCandidate() {
		if r.Stable.Support != nil {
			guess = r.Stable.Support
		}
		isHeld := r.Place == rolloutstate.PlaceAwaited || r.Rejection.Under(r.Policy).Rejected()
		isBlocked := !r.Policy.Manual && len(addedMistakes(r)) > 0
		uses[0].IsNext = r.Policy.Gate == nil && !isHeld && !isBlocked
		uses = append(uses, traffic.Use{
			Name: r.Stable.Name, Support: guess, Peerings: r.Stable.Peerings, IsRecorded: true, IsNext: !uses[0].IsNext,
		})
	}
	known := len(uses)
	for _, pod := range pods {
		at := slices.IndexFunc(uses, func(use traffic.Use) bool { return use.Name == pod.Revision })
		if at < 0 {
			at = len(uses)
			uses = append(uses, earlierUse(r, pod.Revision, guess))
		}
		switch {
		case pod.Ready && pod.Terminating:
			uses[at].Draining++
		case pod.Ready:
			uses[at].Ready++
		case pod.GateClosed && !admits(r, pod.Revision):
			uses[at].Unverified++
		}
	}
	slices.SortFunc(uses[known:], func(a, b traffic.Use) int { return strings.Compare(a.Name, b.Name) })
	return uses
}

// earlierUse describes a revision that is neither desired nor stable. guess stands in for an unknown support.
func earlierUse(r Record, name string, guess *traffic.Needs) traffic.Use {
	use := traffic.Use{Name: name, Support: guess}
	if earlier := earlierRevision(r, name); earlier != nil {
		use.Peerings = earlier.Peerings
		if earlier.Support != nil {
			use.Support = earlier.Support
			use.IsRecorded = true
		}
	}
	return use
}

// keepSupport returns the record with the support of each revision that pods still run, and that only the record
// before knows. It drops the support that no pod needs any more.
func keepSupport(r Record, before Record, o Observation) Record {
	r.Superseded = originalsInUse(before, o)
	for _, use := range InUse(before, o.Pods) {
		isKept := r.Knows(use.Name) || slices.ContainsFunc(r.Superseded, hasName(use.Name))
		hasLeftRecord := use.IsRecorded && !isKept
		if o.anyHas(use.Name) && use.Support != nil && hasLeftRecord {
			r.Superseded = append(r.Superseded, Revision{Name: use.Name, Support: use.Support, Peerings: use.Peerings})
		}
	}
	return r
}

// earlierRevision returns the previous or superseded revision of a name, or nil.
func earlierRevision(r Record, name string) *Revision {
	if r.Previous != nil && r.Previous.Name == name {
		return r.Previous
	}
	if at := slices.IndexFunc(r.Superseded, hasName(name)); at >= 0 {
		return &r.Superseded[at]
	}
	return nil
}

// admits is [rolloutstate.Plan.Admits] for the plan that follows from the record.
func admits(r Record, revision string) bool {
	plan := rolloutstate.Plan{
		Policy: r.Policy, FirstInstallation: r.Stable == nil, Stable: ptr.Deref(r.Stable, Revision{}).Name,
	}
	return plan.Admits(revision, revision)
}
