// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// MayEnd returns why a gateway must not terminate now, or "".
func MayEnd(gateways []*Gateway, uid types.UID) string {
	groups := groupsWithData(gateways, uid)
	if len(groups) == 0 {
		return neededWithoutReports(gateways, uid)
	}
	_, why := needing(groups, uid)
	return why
}

// groupsWithData returns the peerings whose data a gateway may have. It leaves out a peering that no gateway runs,
// if two gateways report that peering as disabled. A user may have disabled a single member by hand, so one report is
// enough only if the gateway has never been ready.
func groupsWithData(gateways []*Gateway, uid types.UID) []*group {
	isNew := slices.ContainsFunc(gateways, func(gw *Gateway) bool { return gw.UID == uid && gw.NeverReady })
	return slices.DeleteFunc(groupsOf(gateways), func(g *group) bool {
		disabled := 0
		for _, gw := range gateways {
			if gw.mayHaveRun(g.key) {
				return false
			}
			if gw.Peerings[g.key].Disabled {
				disabled++
			}
		}
		return isNew || disabled > 1
	})
}

// mayHaveRun reports whether there is any sign that a gateway runs a peering, or has run it.
func (g *Gateway) mayHaveRun(key Key) bool {
	member, has := g.Peerings[key]
	_, hasLed := g.LastPrimary[key]
	mayBeEnabled := (has && !member.Disabled) || member.StateUnknown
	return mayBeEnabled || hasLed || g.isDisabledByReset(key)
}

// needing returns the first peering that needs a gateway, and the reason. It returns nil if no peering does.
func needing(groups []*group, uid types.UID) (*group, string) {
	for _, g := range groups {
		at := slices.IndexFunc(g.members, func(gw *Gateway) bool { return gw.UID == uid })
		if at < 0 {
			continue
		}
		gw := g.members[at]
		if g.unknownInQuorum != "" {
			return g, "peering " + g.key.String() + ": " + g.unknownInQuorum
		}
		if gw.Ready && !g.hasQuorum() {
			return g, "peering " + g.key.String() + " has no quorum"
		}
		if g.mayHoldLastCopy(gw) || g.isOnlyMemberWithData(gw) {
			return g, "pod " + gw.Name + " may hold the last copy of the data of peering " + g.key.String()
		}
		if survivor := g.survivorKnownOnlyTo(gw); survivor != nil {
			return g, "pod " + survivor.Name + " must rejoin peering " + g.key.String() + " first"
		}
		if _, message := g.atRisk(gw); message != "" {
			return g, "peering " + g.key.String() + ": " + message
		}
	}
	return nil, ""
}

// Disconnection is a member that is not connected to the live primary of its peering.
type Disconnection struct {
	Key             Key
	Member, Primary *Gateway
	// Deletable means that the member's pod can be deleted without the loss of data or of a quorum.
	Deletable bool
}

// String describes the disconnection.
func (d Disconnection) String() string {
	return fmt.Sprintf("pod %s is not connected to the primary of peering %s in pod %s",
		d.Member.Name, d.Key, d.Primary.Name)
}

// BlockingDisconnection returns a disconnected member of the peering for which [MayEnd] keeps a gateway. It prefers a
// member that is deletable, and returns nil if no member is disconnected from a live primary.
func BlockingDisconnection(gateways []*Gateway, uid types.UID) (found *Disconnection) {
	groups := groupsWithData(gateways, uid)
	g, _ := needing(groups, uid)
	if g == nil || g.primary == nil || g.unknown != "" {
		return nil
	}
	for _, gw := range g.members {
		if g.active[gw.UID] {
			continue
		}
		if isDeletable := deletable(groups, gw); found == nil || (isDeletable && !found.Deletable) {
			found = &Disconnection{Key: g.key, Member: gw, Primary: g.primary, Deletable: isDeletable}
		}
	}
	return found
}

// deletable reports whether a gateway's pod can be deleted without harm to any peering.
func deletable(groups []*group, gw *Gateway) bool {
	return !slices.ContainsFunc(groups, func(g *group) bool { return g.harmedByDeleting(gw) })
}

// harmedByDeleting reports whether the peering may lose data or its quorum when a gateway's pod is deleted.
func (g *group) harmedByDeleting(gw *Gateway) bool {
	if !slices.Contains(g.members, gw) {
		return false
	}
	reason, _ := g.atRisk(gw)
	hasOwnGroup := gw != g.primary && slices.Contains(g.primaries(), gw)
	isUnknown := gw.isUninspected(g.key) || g.unknown != ""
	mayLoseData := hasOwnGroup || g.mayHoldLastCopy(gw) || g.isOnlyMemberWithData(gw)
	return isUnknown || reason != "" || mayLoseData
}
