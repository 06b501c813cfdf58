// SPDX-License-Identifier: Apache-2.0

package histories

import "time"

// interruptions is what the checker knows about an abort, a refusal and a scale-down during a trial.
type interruptions struct {
	// aborted is the user's part of an edit that the user has aborted, or empty.
	aborted string
	// isRefused is true while the spec or an input is invalid, which has been the case since refusedAt.
	isRefused bool
	refusedAt time.Duration
	// soaksBeside is the desired version while its last canary has soaked in another pod than pod 0, or nil.
	soaksBeside *Version
}

// Aborted records that the rollout is stopped by an abort. Call it as often as [Checker.Rejected].
func (c *Checker) Aborted() {
	isEdit := c.hasStable() && !c.trustsUsersPart(c.desired.User)
	if isEdit && c.hadTime(max(c.lastEvent, c.actedAt)) {
		c.aborted = c.desired.User
	}
}

// Refuses records whether the spec or an input is invalid.
func (c *Checker) Refuses(isRefused bool) {
	if isRefused != c.isRefused {
		c.isRefused, c.refusedAt = isRefused, c.now
	}
}

// expectForInterruptions forgets what an event may end. These edits can change the pod template without changing
// [Version.User].
func (c *Checker) expectForInterruptions(kind Kind) {
	switch kind {
	case Retry, Accept, Field, Ports, BadPorts, Pin, Undo:
		c.aborted, c.soaksBeside = "", nil
	case Restore, Hibernate:
		c.soaksBeside = nil
	default:
	}
}

// checkInterruptions judges a new pod.
func (c *Checker) checkInterruptions(ordinal int, version Version) {
	if c.aborted != "" && version.User == c.aborted {
		c.violate(Final, "aborted-again", "pod %d starts from %s, although the user has aborted that edit",
			ordinal, version.Name)
	}
	isOnlyGateway := ordinal == 0 && c.replicas == 1 && !c.maySurge && c.hadTime(c.disturbedAt)
	hasLostCanary := c.soaksBeside != nil && *c.soaksBeside == version && c.isSoaking(version)
	if isOnlyGateway && hasLostCanary {
		c.violate(Safe, "only-gateway", "a scale-down has given the only gateway to the canary of %s", version.Name)
	}
}

// checkWithdrawal judges the admission of a version that has soaked.
func (c *Checker) checkWithdrawal(version Version) {
	if c.isRefused && c.hadTime(c.refusedAt) && !c.promoted[version] && !c.excused[version] {
		c.violate(Safe, "withdrawn-promotion", "the time promotes %s, although the inputs are refused", version.Name)
	}
}

// checkAbortedCanary finds an aborted canary that serves, although it is the single gateway or another one serves.
func (c *Checker) checkAbortedCanary(rest Rest) {
	mayLeave := c.readyPods() > 1 || (c.replicas == 1 && len(c.pods) == 1)
	if c.aborted != "" && c.HasSoakingPod() && mayLeave && !rest.IsHindered {
		c.violate(Safe, "aborted-canary", "an aborted canary still serves: %s", c.describePods())
	}
}
