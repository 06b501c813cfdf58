// SPDX-License-Identifier: Apache-2.0

package peeringstart

import (
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// HoldTime is how long after its start a container waits for the running group to agree on a primary.
const HoldTime = 2 * time.Minute

// IsHeld reports whether a queued pod must wait, because a member of its peerings may follow no live primary.
// The pod's gateway could start as an empty primary at the old address, and the member would copy the empty store.
func (p *Pod) IsHeld(pods []Pod, plan rolloutstate.Plan, now time.Time) bool {
	mayHaveStarted := p.Sign.Word == Join || len(p.Marks) > 0
	if mayHaveStarted || now.Sub(time.Unix(p.Container, 0)) >= HoldTime {
		return false
	}
	return slices.ContainsFunc(p.Peerings, func(peering string) bool {
		var hasPrimary bool
		followed := map[string]bool{}
		for i := range pods {
			other := &pods[i]
			mark, isMarked := other.Marks[peering]
			if !isMarked || other.State(now) == Absent || !plan.SameGroup(peering, other.Revision, p.Revision) {
				continue
			}
			followed[mark.Primary] = true
			hasPrimary = hasPrimary || (mark.Role == gatewaypod.Primary && other.stays())
		}
		hasCopy := len(followed) > 0
		isAgreed := hasPrimary && len(followed) == 1
		// The former container may have been elected since the other marks were written.
		return hasCopy && (!isAgreed || p.WasMarked)
	})
}

// stays reports whether a pod is on a node that reports, and does not terminate.
func (p *Pod) stays() bool { return !p.Lost && p.Deadline.IsZero() }
