// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// JoinState says whether a new gateway is in the running group of its peerings. The running group consists of the live
// primary that the ready gateways follow, and of its replicas. The states are ordered from good to bad.
type JoinState int

// The states.
const (
	// Joined means that the gateway follows the primary of each running group, or that there is no group to join.
	Joined JoinState = iota
	// AwaitingPrimary means that ready gateways are members, but that none of them is known to have a live primary.
	AwaitingPrimary
	// Unverified means that there is a running group, and that the gateway does not say which primary it follows.
	Unverified
	// Outside means that there is a running group, and that the gateway does not follow its primary.
	Outside
)

// Membership is the worst state of a new gateway in any of its peerings.
type Membership struct {
	State JoinState
	// Message explains each state except Joined.
	Message string
}

// MembershipOf returns whether a new gateway has joined its peerings.
func MembershipOf(gateways []*Gateway, uid types.UID) (worst Membership) {
	for _, g := range groupsOf(gateways) {
		at := slices.IndexFunc(g.members, func(gw *Gateway) bool { return gw.UID == uid })
		if at < 0 {
			continue
		}
		if found := g.membership(g.members[at]); found.State > worst.State {
			worst = found
		}
	}
	return worst
}

// membership returns the state of a member in one peering.
func (g *group) membership(gw *Gateway) Membership {
	if len(g.hosts(gw)) == 0 {
		return Membership{}
	}
	primaries := g.runningPrimaries(gw)
	if len(primaries) == 0 {
		return Membership{AwaitingPrimary, fmt.Sprintf("the gateway waits for a primary of peering %s", g.key)}
	}
	followed, follows := gw.Peerings[g.key].followed()
	if followed.Up && slices.Contains(primaries, g.owners[followed.Address]) {
		return Membership{}
	}
	running := fmt.Sprintf("the running group of peering %s, whose primary is in pod %s", g.key, primaries[0].Name)
	switch {
	case !follows && g.mayFollow(gw, primaries), followed.LinkUnknown:
		return Membership{Unverified, "the gateway does not report whether it has joined " + running}
	case follows && g.owners[followed.Address] == gw:
		return Membership{Outside, "the gateway has founded a second group instead of joining " + running}
	}
	return Membership{Outside, "the gateway has not joined " + running}
}

// hosts returns the ready members whose group a new member has to join.
func (g *group) hosts(gw *Gateway) []*Gateway {
	return slices.DeleteFunc(slices.Clone(g.members), func(other *Gateway) bool {
		return other == gw || !other.Ready || (gw.Accepted && other.Outdated)
	})
}

// runningPrimaries returns the live primaries that the hosts of a new member follow. There are several after a split.
func (g *group) runningPrimaries(gw *Gateway) (primaries []*Gateway) {
	for _, host := range g.hosts(gw) {
		row, _ := host.Peerings[g.key].followed()
		if seen, _ := g.rowOf(gw, host); host.isUninspected(g.key) && seen.Primary {
			row = seen // The new member knows what the host did not say.
		}
		primary := g.owners[row.Address]
		isLive := primary != nil && !g.hasLostMember(primary) && !primary.Booting
		if row.Up && isLive {
			primaries = append(primaries, primary)
		}
	}
	return primaries
}

// mayFollow reports whether a member that names no primary may still follow one of the primaries.
func (g *group) mayFollow(gw *Gateway, primaries []*Gateway) bool {
	member := gw.Peerings[g.key]
	return len(member.Rows) == 0 || slices.ContainsFunc(primaries, func(primary *Gateway) bool {
		_, listed := g.rowOf(gw, primary)
		return listed
	})
}
