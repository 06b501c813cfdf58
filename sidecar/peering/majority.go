// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"fmt"
	"slices"
)

// findExpected finds the gateways that should be members, and how many members the service wants. During a rollout
// that adds, removes or splits a peering, the gateways of the other revision do not count.
func (g *group) findExpected(gateways []*Gateway) {
	g.expected = slices.DeleteFunc(slices.Clone(gateways), func(gw *Gateway) bool {
		return gw.GivenUp[g.key] || g.isOfRevisionWithoutPeering(gateways, gw)
	})
	g.wanted = gateways[0].Replicas - (len(gateways) - len(g.expected))
}

func (g *group) isOfRevisionWithoutPeering(gateways []*Gateway, gw *Gateway) bool {
	if gw.isUninspected(g.key) {
		return !gw.Terminating && predates(gateways, gw, g.key)
	}
	hasPeeringInSameRevision := func(other *Gateway) bool {
		_, has := other.Peerings[g.key]
		return has && other.hasRevisionOf(gw)
	}
	return gw.Ready && !slices.ContainsFunc(gateways, hasPeeringInSameRevision)
}

// census counts the wanted members of a group. The rest of them is lost.
type census struct {
	// connected members are in the group, even if they terminate. awaited members are outside it, but not for too long.
	connected, awaited int
}

func (p *planner) censusOf(g *group) (count census) {
	isAnyStarting := false
	for _, gw := range g.expected {
		isListedAsUp := g.anyActive(func(other *Gateway) bool { return g.connections(other)[gw.UID] })
		switch {
		case g.active[gw.UID], gw.Terminating && isListedAsUp:
			count.connected++
		case g.mayBeDisabledByRevision(gw), !p.isLost(g, gw):
			count.awaited++
			isAnyStarting = isAnyStarting || gw.isStarting()
		}
	}
	// Under OrderedReady, Kubernetes creates no pod while a lower one starts.
	missing := g.wanted - len(g.expected)
	if missing <= 0 {
		return count
	}
	if isAnyStarting || p.hasStartingMember(g) || !p.overdue(forLoss.of(g.key)) {
		count.awaited += missing
	}
	return count
}

// hasStartingMember reports whether a new gateway is already in the group, and is still within its start time.
func (p *planner) hasStartingMember(g *group) bool {
	return g.anyActive(func(gw *Gateway) bool { return gw.NeverReady && !p.overdue(forBoot.of(gw.Name)) })
}

// mayBeDisabledByRevision reports whether a rollout may be about to enable or disable the peering in all gateways.
func (g *group) mayBeDisabledByRevision(gw *Gateway) bool {
	return gw.Peerings[g.key].Disabled && !slices.ContainsFunc(g.members, gw.hasRevisionOf)
}

// isLost reports whether a gateway has been outside the group for too long. The waits carry the pod's name, so that
// a successor of the pod does not begin them again.
func (p *planner) isLost(g *group, gw *Gateway) bool {
	hasExceededStartTime := p.overdue(forBoot.of(gw.Name))
	return hasExceededStartTime || (!gw.isStarting() && p.overdue(forLoss.of(gw.Name, g.key)))
}

// isStarting reports whether a pod is on a node that reports, and is neither ready nor terminating.
func (g *Gateway) isStarting() bool {
	isOnReportingNode := !g.Unscheduled && !g.isOnSilentNode()
	return isOnReportingNode && !g.Ready && !g.Terminating
}

func (g *Gateway) isOnSilentNode() bool {
	hasUnknownContainer := !g.Alive && !g.Stopped
	return g.Running && !g.Ready && hasUnknownContainer
}

// reportMajority gives the active members a problem if they are no majority of the wanted members. It runs after all
// decisions, because those count only the running members.
func (p *planner) reportMajority(g *group) {
	if g.primary == nil {
		return
	}
	count := p.censusOf(g)
	if count.connected >= quorumOf(g.wanted) {
		return
	}
	isLost := count.connected+count.awaited < quorumOf(g.wanted)
	hasOwnProblem := func(gw *Gateway) bool { return !g.active[gw.UID] && !gw.Terminating }
	if !isLost && slices.ContainsFunc(g.expected, hasOwnProblem) {
		return // The status names the awaited gateway instead.
	}
	message := fmt.Sprintf("only %d of the %d wanted members are connected to the primary in pod %s",
		count.connected, g.wanted, g.primary.Name)
	for _, gw := range g.members {
		target := Target{gw.UID, g.key}
		switch finding, found := p.Findings[target]; {
		case !found || !g.active[gw.UID] || finding.isFault():
		case isLost:
			finding.Bystander = false
			finding.Problem = Problem{Reason: ReasonQuorumLost, Message: message + ": bring the other gateways up"}
			p.Findings[target] = finding
		case finding.Reason == "":
			finding.Problem = Problem{Reason: ReasonWaitingForPods, Message: message, Passing: true}
			p.Findings[target] = finding
		}
	}
}

// isFault reports whether users see a lasting problem.
func (f Finding) isFault() bool { return f.Reason != "" && !f.Passing && !f.Bystander }
