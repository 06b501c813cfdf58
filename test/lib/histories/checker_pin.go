// SPDX-License-Identifier: Apache-2.0

package histories

// pins is what the checker knows about the event [Pin]. A pod does not show who has set its [Version.Value], so a pin
// is no part of [Version.User].
type pins struct {
	// pinned is the value in the spec, or empty.
	pinned string
	// wasPinned is true once the spec has had such a value. From then on, any new version may be the user's change.
	wasPinned bool
}

// Pin records the value that the spec pins, which may be empty. Call it before [Checker.Desire].
func (c *Checker) Pin(value string) {
	if value == c.pinned {
		return
	}
	hasNoEffect := value == c.stable.Value && value == c.desired.Value
	c.mustWait = c.mustWait && hasNoEffect && c.isSettled()
	c.rejected, c.rechecked = nil, nil
	c.pinned, c.wasPinned = value, true
}

// checkPin finds a service at rest whose pinned value waits together with the site's change.
func (c *Checker) checkPin(rest Rest) {
	lacksValue := func(p *pod) bool { return p.version.Value != c.pinned }
	isExcused := rest.Explained || c.shape.Manual()
	if c.pinned != "" && !isExcused && c.AwaitsOnlyPlace() && c.anyPod(lacksValue) {
		c.violate(Truthful, "pin-waits", "the spec pins the value %s, but %s", c.pinned, c.describePods())
	}
}
