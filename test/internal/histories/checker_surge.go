// SPDX-License-Identifier: Apache-2.0

package histories

import "time"

// surge is what the checker knows about the extra pod of an update.
type surge struct {
	// keepsReplicas is true while maxSurge: 1 is in effect.
	keepsReplicas bool
	// disturbedAt is when something other than the operator last changed the pods or their number.
	disturbedAt time.Duration
}

// Surge records whether maxSurge: 1 is in effect.
func (c *Checker) Surge(isOn bool) {
	if isOn != c.keepsReplicas {
		c.keepsReplicas = isOn
		c.Disturb()
	}
}

// Disturb records that the user has deleted pods or changed their number. The operator may be acting at the same time.
func (c *Checker) Disturb() { c.disturbedAt = c.now }

// checkCapacity checks the deletion of a pod. The operator removes the extra pod through the StatefulSet's replicas.
func (c *Checker) checkCapacity(ordinal int, deleted *pod, byOperator bool) {
	isOperatorsWork := (byOperator || ordinal == c.replicas) && c.hadTime(c.disturbedAt)
	if c.keepsReplicas && deleted.ready && isOperatorsWork && c.readyPods() < c.replicas {
		c.violate(Available, "below-replicas", "the operator removes the ready pod %d, and then %s",
			ordinal, c.describePods())
	}
}

// isWantedNumber reports whether a number of pods is what the user wants. An update may add the extra pod.
func (c *Checker) isWantedNumber(pods int) bool {
	mayHaveExtraPod := c.shape.Surge && c.replicas > 0 && !c.Converged()
	return pods == c.replicas || (mayHaveExtraPod && pods == c.replicas+1)
}
