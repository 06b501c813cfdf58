// SPDX-License-Identifier: Apache-2.0

package histories

import "time"

// soaks is what the checker knows about canaries that serve clients before their verdict.
type soaks struct {
	// soakTime is spec.rolloutGate.soakSeconds of a shape with Soak.
	soakTime time.Duration
	// soaking has the versions that have soaked without being admitted, and when their first soak began.
	soaking map[Version]time.Time
	// promoted has the versions whose soak the user may have ended.
	promoted map[Version]bool
	// owesSoak is true from an [ordinaryEdit] until the first admission of that edit.
	owesSoak bool
}

// SoakLasts records spec.rolloutGate.soakSeconds.
func (c *Checker) SoakLasts(d time.Duration) { c.soakTime = d }

// PodSoaks records that the gate has opened a pod with the reason Soaking, at a time of the operator's clock. Call it
// before [Checker.PodReady].
func (c *Checker) PodSoaks(ordinal int, at time.Time) {
	p := c.pods[ordinal]
	if p == nil {
		return
	}
	if !c.shape.Soaks() {
		c.violate(Safe, "unasked-soak", "pod %d soaks, although the service has no soak", ordinal)
	}
	if c.lastEdit == returnEdit && c.isLastEdit(p.version) {
		c.violate(Undoable, "soaked-return", "pod %d soaks, although %s is a return", ordinal, p.version.Name)
	}
	p.hasSoaked = true
	c.soaksBeside = nil
	if ordinal > 0 && p.version == c.desired {
		c.soaksBeside = new(p.version)
	}
	if !c.isSoaking(p.version) {
		c.soaking[p.version] = at
	}
}

// Promote records that the user has ended a soak.
func (c *Checker) Promote() {
	for version := range c.soaking {
		c.promoted[version] = true
	}
	c.newAttempt()
}

// PodAdmitted records that the gate has passed or admitted a pod, at a time of the operator's clock. Call it before
// [Checker.Passed] and [Checker.PodReady].
func (c *Checker) PodAdmitted(ordinal int, at time.Time) {
	p := c.pods[ordinal]
	if p == nil {
		return
	}
	c.judgeSoak(p.version, at)
	if c.isLastEdit(p.version) {
		c.owesSoak = false
	}
	if c.isSoaking(p.version) {
		c.checkWithdrawal(p.version)
		c.trust(p.version)
	}
	delete(c.soaking, p.version)
	p.hasSoaked = false
}

// judgeSoak checks that an edit is admitted only after its soak. That includes the release that a return has replaced.
func (c *Checker) judgeSoak(version Version, at time.Time) {
	isNewEdit := c.hasStable() && !c.trustsUsersPart(version.User)
	mustSoak := isNewEdit || (c.owesSoak && c.isLastEdit(version))
	if !c.shape.Soaks() || !mustSoak || !version.Gated || c.promoted[version] {
		return
	}
	since, hasSoaked := c.soaking[version]
	switch {
	case !hasSoaked:
		c.violate(Safe, "no-soak", "the edit %s is admitted without a soak", version.Name)
	case c.shape.Supervised:
		c.violate(Safe, "unasked-promotion", "%s is admitted, although the user has not promoted it", version.Name)
	case at.Sub(since) < c.soakTime/2: // On a busy machine, the readiness gate opens seconds after the start.
		c.violate(Safe, "short-soak", "%s is admitted after a soak of %s", version.Name, at.Sub(since))
	}
}

func (c *Checker) isSoaking(version Version) bool {
	_, isSoaking := c.soaking[version]
	return isSoaking
}

func (p *pod) soaks() bool { return p.hasSoaked && p.ready }

// HasSoakingPod reports whether a canary serves clients, although the gate has not admitted that canary.
func (c *Checker) HasSoakingPod() bool { return c.anyPod((*pod).soaks) }

// checkAbandonedCanaries finds a rejected or superseded canary that serves beside a complete set of gateways.
func (c *Checker) checkAbandonedCanaries(rest Rest) {
	abandoned := 0
	for _, p := range c.pods {
		if p.soaks() {
			abandoned++
		}
	}
	if rest.IsVerifying {
		abandoned--
	}
	isComplete := c.readyPods() > 1 && c.readyPods() >= max(c.replicas, len(c.pods))
	if abandoned > 0 && isComplete && !rest.IsHindered {
		c.violate(Safe, "abandoned-canary", "a canary serves without a trial: %s", c.describePods())
	}
}
