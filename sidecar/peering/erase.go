// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// erasureProofs is the guard of each action that erases a member. One proof is enough. leaving are all gateways that
// the action erases. The package comment has the same table in words.
var erasureProofs = []func(g *group, gw *Gateway, leaving []types.UID) bool{
	func(g *group, gw *Gateway, _ []types.UID) bool { return g.isEmpty(gw) },
	(*group).leavesConnectedCopy,
	(*group).isBehindMarkedPrimary,
	(*group).isSilentNewcomer,
	(*group).isGivenUpByUser,
	(*group).hasNeverRunPeering,
}

// mayErase reports whether there is a proof that a member can be erased, together with the other leaving gateways.
func (g *group) mayErase(gw *Gateway, leaving ...types.UID) bool {
	for _, proves := range erasureProofs {
		if proves(g, gw, leaving) {
			return true
		}
	}
	return false
}

// leavesConnectedCopy proves that a member is connected, and that another connected member stays. If the user has
// waived the inspections, the lists of the others are enough to show that.
func (g *group) leavesConnectedCopy(gw *Gateway, leaving []types.UID) bool {
	return g.active[gw.UID] && g.anyActive(func(other *Gateway) bool {
		isKnownCopy := !other.isUninspected(g.key) || g.isMarked(other) || gw.Waived
		return other != gw && isKnownCopy && !slices.Contains(leaving, other.UID)
	})
}

// isBehindMarkedPrimary proves that a disconnected replica has nothing that the primary lacks.
func (g *group) isBehindMarkedPrimary(gw *Gateway, leaving []types.UID) bool {
	isWorthKeeping := g.mayBeAheadOfPrimary(gw) && !g.facesEmptyPrimary(gw)
	if !g.hasStayingPrimary(gw, leaving) || g.mayLead(gw) || isWorthKeeping {
		return false
	}
	_, isListed := g.rowOf(g.primary, gw)
	isNewer := !g.isMarked(gw) && g.primary.Started.Before(gw.Started)
	isRightful := g.isMarked(g.primary) && g.leads(g.primary)
	return isRightful && (isListed || isNewer)
}

// mayBeAheadOfPrimary reports whether a member has lost a primary that may have replaced the present one. A primary
// without a quorum may be cut off, and would then be unable to send the data again.
func (g *group) mayBeAheadOfPrimary(gw *Gateway) bool { return g.lostPrimary(gw) && !g.hasQuorum() }

// facesEmptyPrimary reports whether an empty gateway boots at the address of a member's lost primary. The member would
// copy that gateway's empty store. When a cut-off primary returns, it would learn the empty primary from the member,
// and would lose its copy too.
func (g *group) facesEmptyPrimary(gw *Gateway) bool {
	former := g.followedBy(gw)
	if former == nil {
		return false
	}
	isReleased := former.Alive && !former.Held
	return isReleased && !former.Peerings[g.key].Disabled
}

// isSilentNewcomer proves that a gateway which hides its role has had no traffic, and came after the primary.
func (g *group) isSilentNewcomer(gw *Gateway, leaving []types.UID) bool {
	own, _ := g.rowOf(gw, gw)
	hidesRole := gw.isUninspected(g.key) || own.RoleUnknown
	isNew := gw.NeverReady && !g.isMarked(gw)
	hasOlderPrimary := g.hasStayingPrimary(gw, leaving) && !g.primary.Started.After(gw.Started)
	return hidesRole && isNew && hasOlderPrimary
}

func (g *group) hasStayingPrimary(gw *Gateway, leaving []types.UID) bool {
	isOther := g.primary != nil && g.primary != gw
	return isOther && g.primary.serving() && !slices.Contains(leaving, g.primary.UID)
}

// isGivenUpByUser proves that the user has asked for the loss.
func (g *group) isGivenUpByUser(gw *Gateway, _ []types.UID) bool {
	isApart := !g.active[gw.UID] && len(g.members) > 1
	isOnlyWantedMember := g.wanted < 2 && !isApart
	isWaived := gw.Waived && gw.isUninspected(g.key)
	return isOnlyWantedMember || gw.GivenUp[g.key] || isWaived
}

// hasNeverRunPeering proves that the configuration of an uninspected gateway does not run the peering: the peering is
// newer than the gateway, or it is disabled in the other gateways. A person may have disabled a single member, so one
// such report is enough only if the gateway has never been ready.
func (g *group) hasNeverRunPeering(gw *Gateway, _ []types.UID) bool {
	if !gw.isUninspected(g.key) {
		return false
	}
	return predates(g.gateways, gw, g.key) || g.isSwitchedOff(gw)
}

func (g *group) isSwitchedOff(gw *Gateway) bool {
	disabled := 0
	for _, other := range g.gateways {
		member, has := other.Peerings[g.key]
		mayRun := (has && !other.reportsOff(g.key)) || other.isDisabledByReset(g.key)
		if mayRun || g.isMarked(other) {
			return false
		}
		if member.Disabled {
			disabled++
		}
	}
	return disabled > 1 || (disabled == 1 && gw.NeverReady)
}

// mayEraseUnseen is the guard while no gateway reports a peering or has a mark. A gateway that was not inspected may
// have a peering all the same. Only the full inspection of a ready gateway shows that the service has none.
func mayEraseUnseen(gateways []*Gateway, gw *Gateway) bool {
	isNew := gw.Booting || gw.Held || gw.NeverReady
	isEmpty := isNew || gw.isFullyInspected()
	isGivenUp := gw.Replicas < 2 || gw.Waived
	return isEmpty || isGivenUp || slices.ContainsFunc(gateways, func(other *Gateway) bool {
		serves := other.Ready && !other.Terminating
		return serves && other.isFullyInspected()
	})
}

// MayDelete returns why the pods of some gateways must not be deleted together, or "". Each of their members needs a
// proof, and each peering must keep its quorum.
func MayDelete(gateways []*Gateway, uids ...types.UID) string {
	groups := knownGroups(gateways)
	for _, gw := range gateways {
		if !slices.Contains(uids, gw.UID) || gw.IsDown() {
			continue
		}
		if len(groups) == 0 && !mayEraseUnseen(gateways, gw) {
			return "pod " + gw.Name + " cannot be inspected, and may hold the last copy of a peering's data"
		}
		for _, g := range groups {
			if why := g.objection(gw, uids...); why != "" {
				return why
			}
		}
	}
	return ""
}

// objection returns why the peering needs a gateway's pod, or "".
func (g *group) objection(gw *Gateway, leaving ...types.UID) string {
	if g.unknownInQuorum != "" && slices.Contains(g.members, gw) {
		return "peering " + g.key.String() + ": " + g.unknownInQuorum
	}
	if !g.mayErase(gw, leaving...) {
		subject := "pod " + gw.Name
		if gw.isUninspected(g.key) {
			subject += " cannot be inspected, and"
		}
		return subject + " may hold the last copy of the data of peering " + g.key.String()
	}
	if _, message := g.atRisk(gw); message != "" && !g.inUnusedGroup(gw) {
		return "peering " + g.key.String() + ": " + message
	}
	return ""
}

// MayDisable reports whether there is a proof for disabling one peering on all targets together.
func MayDisable(gateways []*Gateway, targets ...Target) bool {
	var leaving []types.UID
	for _, target := range targets {
		leaving = append(leaving, target.UID)
	}
	proven := 0
	for _, g := range groupsOf(gateways) {
		for _, gw := range g.members {
			if slices.Contains(targets, Target{gw.UID, g.key}) && !g.mayLead(gw) && g.mayErase(gw, leaving...) {
				proven++
			}
		}
	}
	return proven == len(targets)
}
