// SPDX-License-Identifier: Apache-2.0

package histories

// knownFlaws is what the checker knows about the mistakes that the operator can find before any pod starts.
type knownFlaws struct {
	lintFindsFlaws bool
}

// LintFindsFlaws records that the operator's own check finds the mistake of each [BadFile] event.
func (c *Checker) LintFindsFlaws() { c.lintFindsFlaws = true }

// checkKnownFlaw judges a new pod without the gate. Such a pod may have only a mistake that a trusted version has too.
func (c *Checker) checkKnownFlaw(ordinal int, version Version) {
	isUnprotected := c.hasStable() && !version.Gated && !c.shape.Manual()
	if !c.lintFindsFlaws || version.Flaw == "" || !isUnprotected {
		return
	}
	for trusted := range c.trusted {
		if trusted.Flaw == version.Flaw {
			return
		}
	}
	c.violate(Safe, "known-mistake", "pod %d starts from %s, which adds a known mistake", ordinal, version.Name)
}
