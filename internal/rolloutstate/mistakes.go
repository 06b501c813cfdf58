// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// obstacleAmong returns why added mistakes keep a candidate from being tried on a canary, or "".
func obstacleAmong(added []Mistake, replacesOnlyGateway bool) string {
	if at := slices.IndexFunc(added, func(m Mistake) bool { return m.Hidden }); at >= 0 {
		return added[at].causeFirst() + "; a canary would not show this mistake"
	}
	if len(added) > 0 && replacesOnlyGateway {
		return added[0].causeFirst() + "; the change would take objects of the only gateway down"
	}
	return ""
}

// addedMistakes returns the mistakes that the desired revision has and the stable one certainly has not.
func (r Record) addedMistakes() (added []Mistake) {
	if r.Stable == nil || len(r.Stable.Spec) == 0 {
		return nil // The mistakes of a revision that was recovered from running pods are unknown.
	}
	known := map[string]bool{}
	for _, mistake := range r.Stable.Mistakes {
		known[mistake.ID] = true
	}
	closed := r.closedGaps()
	unmatched := slices.Clone(r.Stable.Mistakes)
	for _, mistake := range r.Desired.Mistakes {
		mayBeOld := mistake.Since > r.Stable.Checks || slices.ContainsFunc(closed, mistake.mayBeIn)
		if known[mistake.ID] || (mayBeOld && !mistake.Added) {
			continue
		}
		known[mistake.ID] = true
		if at := slices.IndexFunc(unmatched, mistake.wasStoredAs); at >= 0 {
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
func (r Record) markAdded(rendered Revision) []Mistake {
	marked := map[string]bool{}
	for _, mistake := range r.addedMistakes() {
		marked[mistake.ID] = mistake.Added || rendered.Checks != r.Desired.Checks
	}
	mistakes := slices.Clone(rendered.Mistakes)
	for i := range mistakes {
		mistakes[i].Added = marked[mistakes[i].ID]
	}
	return mistakes
}

// closedGaps returns the gaps of the stable revision in which the desired revision may show old mistakes. A gap that
// both have hides the same mistakes in both, except that any change can shift what a limit hides.
func (r Record) closedGaps() []finding.Gap {
	return slices.DeleteFunc(slices.Clone(r.Stable.Gaps), func(gap finding.Gap) bool {
		return gap.Cause != finding.Limit && slices.Contains(r.Desired.Gaps, gap)
	})
}

func (m Mistake) mayBeIn(gap finding.Gap) bool { return gap.Covers(m.Rule, m.Domain) }

// wasStoredAs reports whether old is the entry that release 88d292a stored for the mistake.
func (m Mistake) wasStoredAs(old Mistake) bool {
	if m.LegacyText != "" {
		return old.Place == "" && strings.Contains(old.Message, m.LegacyText)
	}
	return old.ID == m.LegacyID
}

func (m Mistake) causeFirst() string {
	if m.Place == "" {
		return m.Message
	}
	return m.Message + " (" + m.Place + ")"
}

// Refusal returns why a revision with these mistakes and gaps must not become the desired one, or "". Only a
// mistake that neither the stable nor the desired revision has is a reason.
func (r Record) Refusal(mistakes []Mistake, gaps ...finding.Gap) string {
	deployed := r.Desired.Mistakes
	r.Desired.Gaps = gaps
	r.Desired.Mistakes = slices.DeleteFunc(slices.Clone(mistakes), func(m Mistake) bool {
		return !m.Refused || slices.ContainsFunc(deployed, func(old Mistake) bool { return old.ID == m.ID })
	})
	if added := r.addedMistakes(); len(added) > 0 {
		return added[0].causeFirst()
	}
	return ""
}
