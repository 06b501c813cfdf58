// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"cmp"
	"net/netip"
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// review decides about a reset that was begun.
func (p *planner) review(gw *Gateway, reset Reset) {
	target := Target{gw.UID, reset.Key()}
	finding, found := p.Findings[target]
	member, exists := gw.Peerings[reset.Key()]
	switch {
	case gw.isUninspected(reset.Key()):
		mayRespond := gw.serving() && (gw.Unanswered || gw.Partial)
		if mayRespond && p.wait(forReset, gw.UID, reset.Key(), reset.Strategy) {
			p.unconfirmed[gw.UID] = true
		}
	case !exists && p.wait(forDomain, gw.UID, reset.Key()): // a domain that restarts is missing for a moment
		p.unconfirmed[gw.UID] = true
	case !exists || !found:
		p.Ended[gw.UID] = append(p.Ended[gw.UID], reset)
	case member.Disabled:
		p.disabled = gw.Name
		const brief = "a reset disabled the peering, and the operator is enabling it again"
		finding.Problem = Problem{Reason: ReasonPeeringDisabled, Passing: p.wait(forEnabling, gw.UID, reset.Key()),
			Brief: brief, Message: brief + ": if this takes too long, enable the peering by hand or restart the pod"}
		if finding.Passing {
			p.unconfirmed[gw.UID] = true
		}
		if !finding.Passing || !p.awaitsFounder(gw, reset.Key()) {
			p.Enable[gw.UID] = append(p.Enable[gw.UID], reset)
		}
		p.Findings[target] = finding
	case reset.ineffective(finding) || p.isStillUnlisted(gw, reset):
		kind := forReset
		if reset.repeatable() {
			kind = forFirstReset
		}
		if !reset.Refused && p.wait(kind, gw.UID, reset.Key(), reset.Strategy) {
			p.unconfirmed[gw.UID] = true
		}
	case finding.Reason != "" && finding.Passing && gw.Ready && !p.recovered(gw, reset.Key()):
		p.unconfirmed[gw.UID] = true
	case finding.Reason != "" && !finding.Passing: // no success to report
	default:
		p.Ended[gw.UID] = append(p.Ended[gw.UID], reset)
	}
}

// ineffective reports whether the stale peer that the reset was for is still listed.
func (r Reset) ineffective(finding Finding) bool {
	return slices.ContainsFunc(finding.Stale, func(address netip.Addr) bool { return r.Stale == "" || r.Stale == address.String() })
}

// repeatable reports whether the action gets a second attempt.
func (r Reset) repeatable() bool { return r.Strategy == StrategyAction && !r.Refused && !r.Repeated }

// recovered reports whether a member lists all active members of a peering with a quorum.
func (p *planner) recovered(gw *Gateway, key Key) bool {
	return slices.ContainsFunc(p.groups, func(g *group) bool {
		return g.key == key && g.unknown == "" && g.hasQuorum() && g.active[gw.UID] && !g.disconnected[gw.UID]
	})
}

// maxResets limits the resets that begin at once, because each can take some seconds.
const maxResets = 8

// candidate is a gateway with resets that may begin.
type candidate struct {
	gw      *Gateway
	resets  []Reset
	primary bool
}

// schedule finds the gateway to reset next, and says why the others wait.
func (p *planner) schedule() {
	due := map[types.UID]*candidate{}
	for _, g := range p.groups {
		for _, gw := range g.members {
			target := Target{gw.UID, g.key}
			finding := p.Findings[target]
			if len(finding.Stale) == 0 || g.unknown != "" || finding.Reason == ReasonPeeringDisabled {
				continue
			}
			if !g.active[gw.UID] || finding.Reason == ReasonSplitBrain {
				continue // without its primary, a member that is reset never learns the replicas again
			}
			listed := "the gateway lists the stale peers " + Join(finding.Stale)
			if problem := p.obstacle(g, gw); problem.Reason != "" {
				problem.Message = listed + ": " + problem.Message
				finding.Problem = problem
			} else {
				finding.Problem = Problem{Reason: ReasonStalePeers, Message: listed, Passing: true}
				if due[gw.UID] == nil {
					due[gw.UID] = &candidate{gw: gw}
				}
				reset, _ := p.nextReset(g, gw)
				reset.Stale = cmp.Or(reset.Stale, finding.Stale[0].String())
				due[gw.UID].resets = append(due[gw.UID].resets, reset)
				due[gw.UID].primary = due[gw.UID].primary || g.claimed[gw.UID]
			}
			p.Findings[target] = finding
		}
	}
	var next *candidate
	for _, c := range due {
		if next == nil || c.before(next) {
			next = c
		}
	}
	if next != nil && len(p.Rejoin) == 0 {
		p.Next, p.Begin = next.gw.UID, next.resets[:min(len(next.resets), maxResets)]
	}
}

// before orders replicas before primaries, and by name.
func (c *candidate) before(other *candidate) bool {
	if c.primary != other.primary {
		return other.primary
	}
	return cmp.Less(c.gw.Name, other.gw.Name)
}

// nextReset returns how to reset a member next. Disabling is only for a gateway that refuses the action.
func (p *planner) nextReset(g *group, gw *Gateway) (next Reset, found bool) {
	next = Reset{Domain: g.key.Domain, Peering: g.key.Name, Strategy: StrategyAction}
	switch before, tried := gw.reset(g.key); {
	case !tried || slices.Contains(p.Ended[gw.UID], before):
	case before.repeatable():
		next.Repeated = true
		next.Stale = before.Stale // A peer that was lost after the first attempt gets two attempts of its own.
	case before.Strategy == StrategyAction && before.Refused && g.mayDisable(gw):
		next.Strategy = StrategyAdminState
	default:
		return Reset{}, false
	}
	return next, true
}

// obstacle returns why a gateway with stale peers is not reset now, or no reason.
func (p *planner) obstacle(g *group, gw *Gateway) Problem {
	soon := func(message string) Problem {
		return Problem{Reason: ReasonStalePeers, Message: message, Passing: true}
	}
	if message := p.unknownAddresses(g); message != "" {
		return Problem{Reason: ReasonWaitingForPods, Message: message, Passing: true}
	}
	next, found := p.nextReset(g, gw)
	switch {
	case p.unconfirmed[gw.UID]:
		return soon("the reset has had no effect yet")
	case !found:
		return Problem{Reason: ReasonResetFailed, Message: "no safe reset had an effect: " +
			"remove the stale peers in the gateway's web interface" + g.restartAdvice(gw)}
	case p.disabled != "" && next.Strategy == StrategyAdminState:
		return soon("a peering of the gateway in pod " + p.disabled + " must be enabled again first")
	}
	for _, other := range p.gateways {
		if other != gw && p.unconfirmed[other.UID] {
			return soon("the gateway in pod " + other.Name + " must reconnect first")
		}
	}
	if message := p.primaryWaits(g, gw); message != "" {
		return soon(message)
	}
	// The rows of a primary that has just died are still up.
	if g.primary.isUninspected(g.key) && (!g.primary.Ready || p.wait(forResponse, g.primary.UID)) {
		return soon("the primary in pod " + g.primary.Name + " must respond first")
	}
	if gw.NeverReady && len(g.active) == 1 && !g.isMarked(gw) { // Only its stale peers show that it may have data.
		return soon("the gateway must become ready first")
	}
	if reason, message := g.atRisk(gw); reason != "" {
		changing := len(g.terminating) > 0 || slices.ContainsFunc(g.members, func(m *Gateway) bool { return !m.Ready && !g.active[m.UID] })
		return Problem{Reason: reason, Message: message + ": bring the other gateways up", Passing: changing}
	}
	for _, other := range g.members {
		if other != gw && g.disconnected[other.UID] && !p.overdue(forConnection.of(other.UID, g.key)) {
			return soon("the gateway in pod " + other.Name + " must connect first")
		}
		if starting := !other.Ready && !g.active[other.UID]; starting && !p.overdue(Long("start", other.UID)) {
			return soon("the gateway in pod " + other.Name + " must start first")
		}
	}
	return Problem{}
}

// unknownAddresses returns which pod could still account for an address, or "".
func (p *planner) unknownAddresses(g *group) string {
	for _, gw := range p.gateways {
		switch {
		case gw.Terminating && gw == g.primary:
			return "the primary's pod " + gw.Name + " is terminating"
		case gw.Terminating:
		case g.aliased && gw.serving() && gw.isUninspected(g.key):
			return "the peering address of the gateway in pod " + gw.Name + " is not known yet"
		}
	}
	return ""
}

// primaryWaits returns which gateway must be reset before the primary, or "".
func (p *planner) primaryWaits(g *group, gw *Gateway) string {
	if !g.claimed[gw.UID] {
		return ""
	}
	for _, other := range g.members {
		if g.claimed[other.UID] {
			continue
		}
		if _, resettable := p.nextReset(g, other); resettable && g.active[other.UID] &&
			len(p.Findings[Target{other.UID, g.key}].Stale) > 0 {
			return "the primary is reset after the gateway in pod " + other.Name
		}
		if other.Unanswered && other.Ready && !p.overdue(forResponse.of(other.UID)) {
			return "the primary is reset last, and the gateway in pod " + other.Name + " has not responded yet"
		}
	}
	return ""
}
