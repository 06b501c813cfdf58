// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// MayEnd returns why a rollout must not replace a gateway now, or "". In addition to [MayDelete], a ready gateway stays
// while one of its peerings has no quorum.
func MayEnd(gateways []*Gateway, uid types.UID) string {
	if _, why := needing(groupsOf(gateways), uid); why != "" {
		return why
	}
	return MayDelete(gateways, uid)
}

// needing returns the first peering that makes a rollout wait for one of its members, and the reason.
func needing(groups []*group, uid types.UID) (*group, string) {
	for _, g := range groups {
		at := slices.IndexFunc(g.members, func(gw *Gateway) bool { return gw.UID == uid })
		if at < 0 || g.isSwitchedOff(g.members[at]) {
			continue
		}
		gw := g.members[at]
		if gw.Ready && !g.hasQuorum() && g.unknownInQuorum == "" {
			return g, "peering " + g.key.String() + " has no quorum"
		}
		if why := g.objection(gw); why != "" {
			return g, why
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
	g, _ := needing(groupsOf(gateways), uid)
	if g == nil || g.primary == nil || g.unknown != "" {
		return nil
	}
	for _, gw := range g.outsiders() {
		if isDeletable := g.mayAdviseDeleting(gw); found == nil || (isDeletable && !found.Deletable) {
			found = &Disconnection{Key: g.key, Member: gw, Primary: g.primary, Deletable: isDeletable}
		}
	}
	return found
}
