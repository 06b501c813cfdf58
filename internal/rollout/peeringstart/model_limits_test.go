// SPDX-License-Identifier: Apache-2.0

package peeringstart_test

// These constants and functions are the limits of the protocol, which "Peers" in
// docs/reference/configuration-files.md states.
// Histories stay within them.
const (
	// longestBoot is how many seconds a gateway takes at most to look for its group, unless it never does.
	longestBoot = 100
	// latestMount is how many seconds the downward API is late at most.
	latestMount = 60
	// calm is how many seconds the pods that join together need at most.
	calm = 300
)

// mayLose reports whether a fault may end a container now. The only member of a revision can fail at any time and
// again and again. But pods that join together rely on two members, so after one of those has failed, no other does.
func (h *history) mayLose(p *modelPod) bool {
	if p.phase < grouped {
		return true
	}
	if h.now < h.calmUntil || h.now < h.reliedUntil {
		return false
	}
	if h.any(func(other *modelPod) bool {
		return other != p && other.template == p.template && other.phase >= grouped
	}) {
		h.calmUntil = h.now + calm
	}
	return true
}

// mayJoinUnpermitted reports whether a pod that has heard nothing from the sidecar may trust a response. Such a pod
// cannot tell whether it could join the gateway that responded, and needs that gateway to stay.
func (h *history) mayJoinUnpermitted(p *modelPod) bool {
	if !h.any(func(other *modelPod) bool { return p.getsResponseFrom(other) && other.password == p.password }) {
		return false
	}
	h.reliedUntil = h.now + calm
	return true
}

// mayBegin reports whether a container may begin. A pod of version 0.0.4 reads no signs. So without a member, it must
// have begun early enough for the sidecar to see it before a newer pod gets the turn.
func (h *history) mayBegin(p *modelPod) bool {
	if p.legacy && h.any(p.getsResponseFrom) {
		return true
	}
	return !h.any(func(other *modelPod) bool {
		if p.legacy {
			return !other.legacy && other.phase != down
		}
		return other.legacy && other.phase != down && h.now-other.begun <= 30
	})
}
