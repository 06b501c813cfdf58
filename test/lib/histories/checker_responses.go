// SPDX-License-Identifier: Apache-2.0

package histories

import "time"

// responses is what the checker knows about the requests of the rollout gate.
type responses struct {
	// strict is true while the requests would notice a wrong response. From strictFrom on, the operator knows that.
	strict     bool
	strictFrom time.Duration
	// excused has the versions that may give clients a wrong response. Unlike a flaw, the excuse does not pass on to
	// later versions, because a request must pass even if the old gateways fail it too.
	excused map[Version]bool
}

func newResponses(shape Shape) responses {
	return responses{strict: shape.FirstRequests() == StrictRequests, excused: map[Version]bool{}}
}

// Requests records the requests of the rollout gate, as a subject of [EditRequests].
func (c *Checker) Requests(subject string) {
	strict := subject == StrictRequests
	if strict && !c.strict {
		// The operator may see a later edit of a ConfigMap before it sees this edit of the spec.
		c.strictFrom = c.now + c.grace
	}
	c.strict = strict
	c.excuseUnchecked(c.desired)
	c.newAttempt()
}

// excuseUnchecked excuses the versions that the operator may let through without a strict request.
func (c *Checker) excuseUnchecked(desired Version) {
	if !c.strict || !c.gates(desired) {
		// The operator may still be verifying an earlier version.
		for _, version := range c.order {
			c.excused[version] = true
		}
	}
	if c.now < c.strictFrom {
		c.excused[desired] = true
	}
}

// checkResponse judges a pod that begins to get the requests of clients.
func (c *Checker) checkResponse(ordinal int, version Version) {
	if version.WrongResponse && !c.excused[version] {
		c.violate(Safe, "wrong-response", "pod %d gives clients the wrong response of %s, which the requests notice",
			ordinal, version.Name)
	}
}
