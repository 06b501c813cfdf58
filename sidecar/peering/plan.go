package peering

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// Reason is why a gateway or a peering is not healthy, in one word. Conditions, events and metrics use it.
type Reason string

// Reasons of peerings. The package inspection has those of whole gateways.
const (
	// ReasonStalePeers: it still lists stale peers.
	ReasonStalePeers Reason = datapower.ReasonStalePeers
	// ReasonLinkDown: running gateways are not connected.
	ReasonLinkDown Reason = datapower.ReasonLinkDown
	// ReasonQuorumLost: there is no primary, or too few members are active.
	ReasonQuorumLost Reason = datapower.ReasonQuorumLost
	// ReasonSplitBrain: several members are primaries, each with its own data.
	ReasonSplitBrain Reason = datapower.ReasonSplitBrain
	// ReasonStateUnknown: a member reports an unknown role or state.
	ReasonStateUnknown Reason = datapower.ReasonStateUnknown
	// ReasonQuorumAtRisk: a reset would leave too few active members.
	ReasonQuorumAtRisk Reason = datapower.ReasonQuorumAtRisk
	// ReasonWaitingForPods: a reset waits for a pod that starts or ends.
	ReasonWaitingForPods Reason = datapower.ReasonWaitingForPods
	// ReasonResetFailed: every way to reset it was tried.
	ReasonResetFailed Reason = datapower.ReasonResetFailed
	// ReasonPeeringDisabled: a reset disabled it, and it could not be enabled again yet.
	ReasonPeeringDisabled Reason = datapower.ReasonPeeringLeftDisabled
	// ReasonBadAnswer: the gateway's report cannot be interpreted.
	ReasonBadAnswer Reason = datapower.ReasonBadAnswer
)

// Problem is why something is not healthy.
type Problem struct {
	Reason Reason
	// Message says what is wrong and what to do.
	Message string
	// Passing means that it is expected to pass by itself, or with the next change of a pod.
	Passing bool
	// Brief replaces a Message whose advice could do harm while the problem is still passing. It may be empty.
	Brief string
	// IsClusterError means that a request to the API server has failed, which says nothing about the gateway.
	IsClusterError bool
}

// Shown returns the problem as users see it.
func (p Problem) Shown() Problem {
	if p.Passing && p.Brief != "" {
		p.Message = p.Brief
	}
	return p
}

// Finding is the state of one peering of one gateway.
type Finding struct {
	// Primary means that the gateway is the primary.
	Primary bool
	// Stale are the addresses of stale peers, Disconnected those of running gateways without a connection.
	Stale, Disconnected []netip.Addr
	// Unmanaged means cluster mode. The finding then has a message, but no reason.
	Unmanaged bool
	// Bystander means that the problem is the fault of another member, which has a problem of its own.
	Bystander bool
	// Problem has no reason when the peering is healthy.
	Problem
}

// Target is a peering of one gateway.
type Target struct {
	UID types.UID
	Key Key
}

// Plan is what an inspection shows and what follows from it.
type Plan struct {
	// Findings are the peerings of all inspected gateways. Those that their configuration disables are missing.
	Findings map[Target]Finding
	// Ended are resets that need nothing more, by gateway.
	Ended map[types.UID][]Reset
	// Enable are peerings that a reset left disabled.
	Enable map[types.UID][]Reset
	// Begin are the resets to begin now. All are of the gateway Next.
	Begin []Reset
	Next  types.UID
	// Promote are the peerings whose primary is gone for good.
	Promote []Promotion
	// Rejoin are members of one peering that cannot find its primary. They are disabled together and enabled again.
	// If the peering has no primary, later plans enable them, beginning with the member that founds the new group.
	Rejoin []Target
	// Replace are new members that have failed to join, and whose pods are deleted together.
	Replace []*Gateway
	// Primaries are the gateways that are the live primary of a peering. Leaderless means that a peering has none.
	Primaries  []types.UID
	Leaderless bool
	// WithoutPrimary are the peerings that have no primary.
	WithoutPrimary []Key
	// Waits are the timeouts that the plan depends on, for [Patience.Start].
	Waits []Wait
	// Busy means that another inspection is due soon.
	Busy bool
	// Outlived means that a gateway is still connected although its pod is gone, as after a deletion by force. No event says
	// when it ends, and then it is a stale peer.
	Outlived bool

	// waiting is Busy without the changes that the plan begins.
	waiting bool
}

// Passive returns the plan for an operator that may begin no change. It still finishes those that were begun.
func (p Plan) Passive() Plan {
	p.Begin, p.Next, p.Promote, p.Rejoin, p.Replace, p.Busy = nil, "", nil, nil, nil, p.waiting
	return p
}

// BeginsRepair reports whether the plan begins a reset or a replacement.
func (p Plan) BeginsRepair() bool { return len(p.Begin)+len(p.Rejoin)+len(p.Replace) > 0 }

// Unrepaired returns the plan in which the problems that only a repair can end are lasting, for the given cause.
func (p Plan) Unrepaired(cause string) Plan {
	p.Findings = maps.Clone(p.Findings)
	for target, finding := range p.Findings {
		if len(finding.Stale) > 0 || finding.Reason == datapower.ReasonPeeringNotJoined {
			finding.Passing = false
			finding.Message += "; " + cause
			p.Findings[target] = finding
		}
	}
	return p
}

// planner makes a plan.
type planner struct {
	Plan
	gateways []*Gateway
	groups   []*group
	timedOut func(Wait) bool
	// disabled names a gateway with a peering that a reset left disabled.
	disabled string
	// unconfirmed are gateways whose reset has still to show its effect.
	unconfirmed map[types.UID]bool
}

// Decide makes the plan. overdue is [Timers.Overdue]. The plan goes on without what is overdue.
func Decide(gateways []*Gateway, overdue func(Wait) bool) Plan {
	p := &planner{gateways: gateways, groups: groupsOf(gateways), timedOut: overdue, unconfirmed: map[types.UID]bool{}, Plan: Plan{
		Findings: map[Target]Finding{}, Ended: map[types.UID][]Reset{}, Enable: map[types.UID][]Reset{},
	}}
	for _, gw := range gateways {
		if gw.Unanswered && gw.Ready && gw.serving() {
			p.wait(forResponse, gw.UID)
		}
		if gw.NeverReady && gw.isStarting() { // The start time also runs while no gateway reports a peering yet.
			p.Waits = append(p.Waits, forBoot.of(gw.Name))
		}
		for key, member := range gw.Peerings {
			if member.Cluster && !member.Disabled {
				p.Findings[Target{gw.UID, key}] = Finding{Unmanaged: true, Problem: Problem{Message: "not managed: cluster mode"}}
			}
		}
	}
	for _, g := range p.groups {
		for _, gw := range g.members {
			if !gw.isUninspected(g.key) {
				p.Findings[Target{gw.UID, g.key}] = p.inspect(g, gw)
			}
		}
	}
	for _, gw := range gateways {
		for _, reset := range gw.Resets {
			p.review(gw, reset)
		}
	}
	for _, g := range p.groups {
		if len(g.members) > 0 {
			p.failOver(g)
			p.rejoin(g)
		}
	}
	p.schedule()
	p.replace()
	for _, g := range p.groups {
		p.findBystanders(g)
		p.reportForeignMembers(g)
		p.reportMajority(g)
	}
	p.reportGivenUp()
	p.waiting = p.waiting || len(p.Ended) > 0
	p.Busy = p.waiting || p.BeginsRepair()
	return p.Plan
}

// overdue reports whether a wait has timed out, and adds it to the plan.
func (p *planner) overdue(wait Wait) bool {
	p.Waits = append(p.Waits, wait)
	return p.timedOut(wait)
}

// wait reports whether to wait for something.
func (p *planner) wait(kind waitKind, subjects ...any) bool {
	if p.overdue(kind.of(subjects...)) {
		return false
	}
	p.waiting = true
	return true
}

// inspect compares the rows of one member with the pods.
func (p *planner) inspect(g *group, gw *Gateway) Finding {
	member := gw.Peerings[g.key]
	own, _ := member.own(gw.Address)
	finding := Finding{Primary: own.Primary}
	if why := g.uninterpretable(gw); why != "" {
		// A new member may list nothing but a primary that has just died.
		passing := len(member.Unreadable) == 0 && p.wait(forOwnRow, gw.UID, g.key)
		finding.Problem = Problem{Reason: ReasonBadAnswer, Passing: passing, Message: why +
			": set the peering's local address to the pod's IP address, for example with a host alias"}
		return finding
	}
	isOtherStarting := false
	for _, row := range member.Rows {
		switch owner := g.owners[row.Address]; {
		case row.Up && owner == nil:
			p.Outlived = true
			p.wait(forExpiry, g.key, row.Address)
		case row.Up || row.LinkUnknown || owner == gw:
		case owner == nil:
			finding.Stale = append(finding.Stale, row.Address)
		default:
			finding.Disconnected = append(finding.Disconnected, row.Address)
			isOtherStarting = isOtherStarting || !owner.Ready || !owner.serving()
		}
	}
	switch primaries := g.primaries(); {
	case g.unknown != "":
		finding.Problem = p.stateUnknown(g)
	case len(primaries) > 1:
		finding.Problem = p.split(g, primaries)
	case !g.hasQuorum():
		finding.Problem = p.lost(g, gw)
	case g.disconnected[gw.UID]:
		isStarting := !gw.Ready && !p.overdue(forBoot.of(gw.Name))
		isExcused := isStarting || (isOtherStarting && g.active[gw.UID])
		brief := p.missing(g, gw, finding)
		finding.Problem = Problem{
			Reason: ReasonLinkDown, Passing: p.wait(forConnection, gw.UID, g.key) || isExcused, Brief: brief,
			Message: brief + ": check the network policies between the gateways and the gateway's log" +
				g.rejoinAdvice(gw),
		}
	case len(finding.Disconnected) > 0:
		finding.Problem = Problem{Reason: ReasonLinkDown, Passing: true, Message: "no connection to " + Join(finding.Disconnected)}
	}
	return finding
}

func (p *planner) missing(g *group, gw *Gateway, finding Finding) string {
	if !g.active[gw.UID] {
		return "no connection to the primary in pod " + g.primary.Name
	}
	if len(finding.Disconnected) == 0 {
		return "the gateway does not list all members"
	}
	return "no connection to " + Join(finding.Disconnected)
}

// lost describes a peering without a quorum, for one member. Members that are still awaited excuse that, but not for a
// ready gateway outside the group.
func (p *planner) lost(g *group, member *Gateway) Problem {
	isOutside := member.Ready && !g.active[member.UID]
	starting := p.censusOf(g).awaited > 0 && !isOutside
	if g.primary == nil {
		followed := slices.ContainsFunc(g.members, func(gw *Gateway) bool { return len(gw.Peerings[g.key].Rows) > 0 })
		isPassing := p.wait(forConnection, g.key, "primary") || (starting && !followed)
		return Problem{Reason: ReasonQuorumLost, Passing: isPassing,
			Message: "the peering has no primary: " + g.remedy(),
			Brief:   "the peering has no primary: wait for the failover"}
	}
	brief := fmt.Sprintf("only %d of %d members are connected to the primary in pod %s",
		len(g.active), len(g.members), g.primary.Name)
	return Problem{Reason: ReasonQuorumLost, Passing: p.wait(forConnection, g.key) || starting, Brief: brief,
		Message: brief + ": check the network policies between the gateways" + g.rejoinAdvice(g.members...)}
}

// split describes a peering with several primaries. Each has accepted writes, so only the user can give one up.
func (p *planner) split(g *group, primaries []*Gateway) Problem {
	var sides [][]*Gateway
	var names []string
	for _, primary := range primaries {
		side := g.membersConnectedTo(primary)
		sides = append(sides, side)
		names = append(names, podNames(side))
	}
	isSurvivor := func(gw *Gateway) bool { return g.isMarked(gw) && g.isSurvivor(gw) }
	if at := slices.IndexFunc(g.members, isSurvivor); at >= 0 {
		sides = append(sides, g.members[at:at+1])
	}
	isPassing := !p.overdue(forConnection.of(g.key, "split"))
	maySwitch := slices.ContainsFunc(primaries, func(gw *Gateway) bool {
		return gw != g.primary && !g.inUnusedGroup(gw)
	})
	p.waiting = p.waiting || (isPassing && maySwitch) // A second group without traffic is no switchover to wait for.
	return Problem{Reason: ReasonSplitBrain, Passing: isPassing, Message: fmt.Sprintf(
		"the groups [%s] each have a primary and their own data, and the first group's primary has run longest: "+
			"check that the gateways name and reach each other as peers%s",
		strings.Join(names, "] and ["), choiceBetween(sides...)),
		Brief: "the pods [" + podNames(primaries) + "] are all primaries, which is normal only in a switchover"}
}

// Join returns a few addresses as text.
func Join(addresses []netip.Addr) string {
	const shown = 5
	var texts []string
	for _, address := range addresses[:min(len(addresses), shown)] {
		texts = append(texts, address.String())
	}
	if left := len(addresses) - len(texts); left > 0 {
		texts = append(texts, fmt.Sprintf("and %d more", left))
	}
	return strings.Join(texts, " ")
}
