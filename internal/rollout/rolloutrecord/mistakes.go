// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"cmp"
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// mistakeObstacle returns why a candidate that is known to be wrong must reach no pod, or "".
func mistakeObstacle(r Record, o Observation) string {
	if !r.HasCandidate() || r.Policy.Manual {
		return ""
	}
	return cmp.Or(obstacleAmong(addedMistakes(r), r.Policy, o.Replicas), expiryObstacle(r, o))
}

// obstacleAmong returns why added mistakes block a candidate, or "". A mistake may reach only a canary that shows the
// mistake, and only while another gateway serves.
func obstacleAmong(added []Mistake, policy rolloutstate.Policy, replicas int32) string {
	hidden := slices.IndexFunc(added, func(m Mistake) bool { return m.Hidden })
	switch {
	case len(added) == 0:
		return ""
	case policy.Gate == nil:
		return causeFirst(added[0]) + "; the change adds this mistake"
	case hidden >= 0:
		return causeFirst(added[hidden]) + "; a canary might not show this mistake"
	case replicas == 1 && !policy.Surge:
		return causeFirst(added[0]) + "; the change would take objects of the only gateway down"
	}
	return ""
}

// addedMistakes returns the mistakes that the desired revision has and the stable one certainly has not. A return to
// the previous revision may also bring back the mistakes with which that revision has served.
func addedMistakes(r Record) []Mistake {
	if r.Stable == nil || len(r.Stable.Spec) == 0 {
		return nil // The mistakes of a revision that was recovered from running pods are unknown.
	}
	candidate := r.Desired
	candidate.Mistakes = addedTo(*r.Stable, candidate)
	if len(candidate.Mistakes) == 0 || !returnsToPrevious(r) {
		return candidate.Mistakes
	}
	for i := range candidate.Mistakes {
		candidate.Mistakes[i].Added = false // The mark is about the stable revision.
	}
	return addedTo(*r.Previous, candidate)
}

// addedTo returns the mistakes of a candidate that an earlier revision certainly has not.
func addedTo(earlier, candidate Revision) (added []Mistake) {
	known := map[string]bool{}
	for _, mistake := range earlier.Mistakes {
		known[mistake.ID] = true
	}
	closed := finding.Closed(earlier.Gaps, candidate.Gaps)
	unmatched := slices.Clone(earlier.Mistakes)
	for _, mistake := range candidate.Mistakes {
		mayBeOld := mistake.Since > earlier.Checks || mayHide(closed, mistake.MistakeScope)
		if known[mistake.ID] || (mayBeOld && !mistake.Added) {
			continue
		}
		known[mistake.ID] = true
		at := slices.IndexFunc(unmatched, func(old Mistake) bool { return wasStoredAs(mistake, old) })
		if at >= 0 {
			// Different mistakes can share a legacy ID, so each stored entry stands for only one mistake.
			unmatched = slices.Delete(unmatched, at, at+1)
		} else {
			added = append(added, mistake)
		}
	}
	return added
}

// markAdded returns the mistakes of a rendered revision, with a mark on each mistake that an earlier edition of the
// rules has found to be added. So a blocked change stays blocked when a new release changes the rules or their gaps.
func markAdded(r Record, rendered Revision) []Mistake {
	marked := map[string]bool{}
	for _, mistake := range addedMistakes(r) {
		marked[mistake.ID] = mistake.Added || rendered.Checks != r.Desired.Checks
	}
	mistakes := slices.Clone(rendered.Mistakes)
	for i := range mistakes {
		mistakes[i].Added = marked[mistakes[i].ID]
	}
	return mistakes
}

// mayHide reports whether one of the gaps could hide a mistake.
func mayHide(gaps []finding.Gap, scope finding.MistakeScope) bool {
	return slices.ContainsFunc(gaps, func(gap finding.Gap) bool { return gap.Hides(scope) })
}

func causeFirst(m Mistake) string {
	if m.Place == "" {
		return m.Message
	}
	return m.Message + " (" + m.Place + ")"
}

// Refusal returns why a revision must not become the desired one, or "". next needs no template. Only a mistake that
// neither the stable nor the desired revision has is a reason.
func Refusal(r Record, next Revision) string {
	deployed := r.Desired.Mistakes
	next.Mistakes = slices.DeleteFunc(slices.Clone(next.Mistakes), func(m Mistake) bool {
		return !m.Refused || slices.ContainsFunc(deployed, func(old Mistake) bool { return old.ID == m.ID })
	})
	r.Desired = next
	if added := addedMistakes(r); len(added) > 0 {
		return causeFirst(added[0])
	}
	return ""
}

// MarkerRefusal is [Refusal] for the markers of removed values.
//
// A stable revision of an earlier edition lists no markers, so the desired revision shows which markers are new. The
// exception is a return to the stable revision's ConfigMaps, which may have markers that the candidate has resolved.
func MarkerRefusal(r Record, next Revision) string {
	mayBeReturn := r.Stable == nil || r.Stable.ConfigMaps == nil || maps.Equal(r.Stable.ConfigMaps, next.ConfigMaps)
	var markers []Mistake
	for _, m := range next.Mistakes {
		if m.Rule == finding.RemovedValue {
			m.Added = !mayBeReturn && m.Since <= r.Desired.Checks && !mayHide(r.Desired.Gaps, m.MistakeScope)
			markers = append(markers, m)
		}
	}
	next.Mistakes = markers
	return Refusal(r, next)
}

// withLintError puts a lint error in front of the message, if the error can explain the rejection. The error names the
// file and the line, while the gateway reports only the consequences.
func withLintError(v rolloutstate.Verdict, added []Mistake) rolloutstate.Verdict {
	if len(added) > 0 && (v.Reason == datapower.ReasonObjectsDown || v.Reason == datapower.ReasonPortClosed) {
		v.Message = causeFirst(added[0]) + "; " + v.Message
	}
	return v
}
