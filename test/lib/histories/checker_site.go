// SPDX-License-Identifier: Apache-2.0

package histories

import "time"

// site is what the checker knows about site changes, rejections and undos.
type site struct {
	// isHeld is true while siteChanges.maxConcurrent is 0.
	isHeld bool
	// mayHavePlace is true if the service may have got a place before site changes were held.
	mayHavePlace bool
	// mustWait is true if the desired version is a held site change, which no pod may start from.
	mustWait bool
	// lostGate is true if the chart value of the gate was removed after the desired version was announced. That removal
	// also applies to a service whose inputs are invalid, and which therefore has no new version.
	lostGate bool

	// rejected is a version whose user's part the gate has rejected, or nil. tookSiteChange is true if that version
	// had a site's part too. actedAt is when the user last did something that ends a rejection.
	rejected       *Version
	tookSiteChange bool
	actedAt        time.Duration
	// rechecked is a rejected version that had taken a site change with it, and that the gate may check again, or nil.
	rechecked *Version
	// isTried is true once a pod has started from the desired version. Before that, a rejection in the status is
	// that of an earlier version or trial.
	isTried bool

	// started has the user's parts with which a gateway has been ready.
	started map[string]bool
	// isUndone is true if the desired user's part is the result of an undo.
	isUndone bool
}

// HoldSiteChanges records whether siteChanges.maxConcurrent is 0.
func (c *Checker) HoldSiteChanges(isHeld bool) {
	if isHeld != c.isHeld {
		c.isHeld, c.mustWait = isHeld, false
		c.mayHavePlace = c.mayHavePlace || !c.Converged() || c.desired != c.stable
	}
}

// Expect records that an event is about to happen. Some commands and edits end a rejection, or switch the gate,
// although they do not change [Version.User].
func (c *Checker) Expect(kind Kind) {
	c.expectForUndo(kind)
	c.expectForInterruptions(kind)
	switch kind {
	case Retry, Accept, EditRequests, SurgeOff, SurgeOn, Field, Expose, Ports, BadPorts, OutsideScale, Restore:
		c.rejected, c.rechecked, c.mustWait, c.isTried, c.actedAt = nil, nil, false, false, c.now
	case Undo:
		c.actedAt = c.now
	case LoseNode, ReturnNode:
		c.lacksNode = kind == LoseNode
	case GateValueOn, GateValueOff:
		c.lostGate = kind == GateValueOff && !c.shape.Gate
	default:
	}
}

// Rejected records that the rollout is in the state Rejected. Call it for each such observation, but only while the
// inputs are valid and the service does not hibernate.
func (c *Checker) Rejected() {
	isUsersChange := c.hasStable() && !c.trustsUsersPart(c.desired.User)
	if c.rejected == nil && c.isTried && isUsersChange && c.hadTime(max(c.lastEvent, c.actedAt)) {
		c.rejected = new(c.desired)
		c.tookSiteChange = c.desired.Site != c.stable.Site || c.desired.Gated != c.stable.Gated
	}
}

func (c *Checker) trustsUsersPart(user string) bool {
	for version := range c.trusted {
		if version.User == user {
			return true
		}
	}
	return false
}

// judgeChange decides what must hold for a new desired version. c.desired is still the previous one.
func (c *Checker) judgeChange(version Version) {
	c.lostGate = false
	isByUser := version.User != c.desired.User
	if isByUser {
		c.noteEdit(version.User)
		c.aborted = ""
	}
	takesRejectionBack := isByUser && c.rejected != nil
	wasAtRest := (c.desired == c.stable || c.mustWait) && c.replicas > 0 && c.allReadyWith(c.stable, 0) &&
		len(c.pods) == c.replicas && c.hadTime(c.disturbedAt)
	holds := c.isHeld && !c.mayHavePlace && !c.shape.Manual()
	isSiteOnly := version.User == c.stable.User && version != c.stable && !c.wasPinned
	// The user's own gate is not part of Version.User.
	maySwitchGate := c.now-c.actedAt < c.grace && version.Gated != c.desired.Gated
	c.mustWait = holds && isSiteOnly && !maySwitchGate && (wasAtRest || takesRejectionBack)
	c.mayHavePlace = c.mayHavePlace || (!c.isHeld && c.hasStable())

	if isByUser {
		c.rejected, c.rechecked = nil, nil
	} else if c.rejected != nil && c.tookSiteChange && version.Gated {
		c.rejected, c.rechecked = nil, c.rejected
	}
	c.isUndone, c.isTried = c.isUndone && !isByUser, false
}

// checkSiteRules judges a new pod.
func (c *Checker) checkSiteRules(ordinal int, version Version) {
	if c.rejected != nil && version.User == c.rejected.User {
		c.violate(Final, "rejected-again", "pod %d starts from %s, although the gate has rejected %s",
			ordinal, version.Name, c.rejected.Name)
	}
	if c.rechecked != nil && version.User == c.rechecked.User && !version.Gated && !c.trustsUsersPart(version.User) {
		c.violate(Final, "rejected-unchecked",
			"pod %d starts from %s without a gate, although the gate has rejected %s",
			ordinal, version.Name, c.rechecked.Name)
	}
	c.isTried = c.isTried || version == c.desired
	if c.mustWait && version == c.desired {
		c.violate(Held, "held-site-change", "pod %d starts from %s, although site changes are held",
			ordinal, version.Name)
	}
}

// undoNotApplied finds a gateway that an undo has not reached, although the service is Ready.
func (c *Checker) undoNotApplied(view View) string {
	hasOtherPart := func(p *pod) bool { return p.version.User != c.desired.User }
	if !c.isUndone || !view.ClaimsReady || c.shape.Manual() || !c.anyPod(hasOtherPart) {
		return ""
	}
	return "the undo is complete, but " + c.describePods()
}

// AwaitsOnlyPlace reports whether site changes are held, and all gateways serve the desired user's part.
func (c *Checker) AwaitsOnlyPlace() bool {
	isBehind := func(p *pod) bool { return !p.ready || p.version.User != c.desired.User }
	return c.isHeld && len(c.pods) == c.replicas && !c.anyPod(isBehind)
}

// Remedy returns the command with which a user ends the rejection of a correct change.
func (c *Checker) Remedy() Kind {
	if c.desired.Gated {
		return Retry
	}
	return Accept
}
