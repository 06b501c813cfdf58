package peering

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// group is one peering over all gateways of a service.
type group struct {
	key Key
	// gateways are all gateways of the service.
	gateways []*Gateway
	// members are the gateways that have the peering, or may have it because they were not inspected.
	members []*Gateway
	// terminating are gateways that end. They are members until their pod is deleted.
	terminating []*Gateway
	// expected are the gateways that should be members, also those that do not run. wanted is the number of members
	// that the service wants.
	expected []*Gateway
	wanted   int
	// owners are the gateways of known addresses.
	owners map[netip.Addr]*Gateway
	// aliased means that members know each other by other addresses than those of the pods.
	aliased bool
	// claimed are gateways that any member reports as the primary.
	claimed map[types.UID]bool
	// primary is the one of them that most members are connected to, nil when there is none.
	primary *Gateway
	// active are the members that are connected to the primary, itself included.
	active map[types.UID]bool
	// disconnected are inspected members without a connection to every active member.
	disconnected map[types.UID]bool
	// unknown says which member reports an unknown value that decisions depend on. It is empty if no member does.
	unknown string
	// unknownInQuorum is like unknown, but leaves out the members of [group.isHarmlessOutsider]. Those members are no
	// reason to keep a pod or to refuse a switchover.
	unknownInQuorum string
}

// quorumOf returns how many of n members must be active.
func quorumOf(members int) int { return members/2 + 1 }

// groupsOf returns the groups of all peerings that a gateway reports, ordered by domain and name. Clusters have none.
func groupsOf(gateways []*Gateway) []*group { return groupsWith(gateways, map[Key]bool{}) }

// knownGroups is [groupsOf] with the peerings that only marks show.
func knownGroups(gateways []*Gateway) []*group {
	marked := map[Key]bool{}
	for _, gw := range gateways {
		for peering := range gw.Marks {
			marked[ParseKey(peering)] = false
		}
	}
	return groupsWith(gateways, marked)
}

// groupsWith adds the reported peerings to clusters, and returns a group for each peering that is no cluster.
func groupsWith(gateways []*Gateway, clusters map[Key]bool) []*group {
	for _, gw := range gateways {
		for key, member := range gw.Peerings {
			clusters[key] = clusters[key] || member.Cluster
		}
	}
	var groups []*group
	for key, cluster := range clusters {
		if !cluster {
			g := groupOf(withoutGivenUp(gateways, key), key)
			g.gateways = gateways
			g.findExpected(gateways)
			groups = append(groups, g)
		}
	}
	slices.SortFunc(groups, func(a, b *group) int { return a.key.Compare(b.key) })
	return groups
}

func groupOf(gateways []*Gateway, key Key) *group {
	g := &group{
		key: key, owners: map[netip.Addr]*Gateway{}, claimed: map[types.UID]bool{}, active: map[types.UID]bool{},
		disconnected: map[types.UID]bool{},
	}
	for _, gw := range gateways {
		if !gw.Address.IsValid() {
			continue
		}
		g.owners[gw.Address] = gw
		member, has := gw.Peerings[key]
		if member.Local.IsValid() && member.Local != gw.Address {
			g.owners[member.Local], g.aliased = gw, true
		}
		if gw.Running && gw.Terminating {
			g.terminating = append(g.terminating, gw)
		}
		isMember := has && (!member.Disabled || gw.isDisabledByReset(key))
		mayBeMember := gw.isUninspected(key) && !predates(gateways, gw, key)
		if gw.serving() && (isMember || mayBeMember) {
			g.members = append(g.members, gw)
		}
	}
	slices.SortFunc(g.members, func(a, b *Gateway) int { return cmp.Compare(a.Name, b.Name) })
	g.findPrimary(gateways)
	g.findDisconnected()
	g.findUnknown()
	return g
}

// predates reports whether an uninspected gateway is older than the peering: only updated gateways have it, and none lists
// this one. An update that adds the first peering also opens the REST management interface. A gateway that hangs, hides
// a domain or is on a silent node has another reason not to report the peering.
func predates(gateways []*Gateway, gw *Gateway, key Key) bool {
	if _, hasMark := gw.Marks[key.String()]; hasMark {
		return false
	}
	hasOtherCause := gw.Partial || gw.mayHang() || gw.isOnSilentNode()
	return gw.Outdated && !hasOtherCause && !slices.ContainsFunc(gateways, func(other *Gateway) bool {
		member, isReported := other.Peerings[key]
		_, isMarked := other.Marks[key.String()]
		has := isReported || isMarked
		_, listed := member.row(gw.Address)
		isOfLaterRevision := !other.hasRevisionOf(gw) && other.Created.After(gw.Created)
		isUpdated := !other.Outdated || isOfLaterRevision
		return listed || (has && !isUpdated)
	})
}

// rowOf returns what one gateway reports about another.
func (g *group) rowOf(reporter, gw *Gateway) (Row, bool) {
	for _, row := range reporter.Peerings[g.key].Rows {
		if g.owners[row.Address] == gw {
			return row, true
		}
	}
	return Row{}, false
}

// followedBy returns the gateway at the address that a member takes for the primary, or nil.
func (g *group) followedBy(gw *Gateway) *Gateway {
	followed, _ := gw.Peerings[g.key].followed()
	return g.owners[followed.Address]
}

// primaries returns the members that are the primary by their own report, the longest-running first.
func (g *group) primaries() []*Gateway {
	primaries := slices.DeleteFunc(slices.Clone(g.members), func(gw *Gateway) bool { return !g.leads(gw) })
	slices.SortStableFunc(primaries, func(a, b *Gateway) int { return a.Started.Compare(b.Started) })
	return primaries
}

// running returns the members and the terminating gateways.
func (g *group) running() []*Gateway { return slices.Concat(g.members, g.terminating) }

// outsiders returns the members that are not active.
func (g *group) outsiders() []*Gateway {
	return slices.DeleteFunc(slices.Clone(g.members), func(gw *Gateway) bool { return g.active[gw.UID] })
}

// membersConnectedTo is [group.connectedTo] as a list.
func (g *group) membersConnectedTo(primary *Gateway) []*Gateway {
	connected := g.connectedTo(primary)
	return slices.DeleteFunc(slices.Clone(g.members), func(gw *Gateway) bool { return !connected[gw.UID] })
}

// anyActive reports whether an active member meets a condition.
func (g *group) anyActive(meets func(*Gateway) bool) bool {
	return slices.ContainsFunc(g.members, func(gw *Gateway) bool { return g.active[gw.UID] && meets(gw) })
}

// findPrimary finds the primary that most members are connected to. So one gateway that errs does not count for all.
func (g *group) findPrimary(gateways []*Gateway) {
	for _, gw := range gateways {
		for _, row := range gw.Peerings[g.key].Rows {
			if owner := g.owners[row.Address]; row.Primary && owner != nil {
				g.claimed[owner.UID] = true
			}
		}
	}
	for _, gw := range gateways {
		if !g.claimed[gw.UID] || g.hasLostMember(gw) { // rows show a dead member as up for 10 s
			continue
		}
		if active := g.connectedTo(gw); g.outranks(active, g.active) {
			g.active, g.primary = active, gw
		}
	}
}

// outranks compares the members of two primaries. A group that has had traffic comes first, and then the larger group.
func (g *group) outranks(a, b map[types.UID]bool) bool {
	isUsed := func(connected map[types.UID]bool) bool {
		return slices.ContainsFunc(g.members, func(gw *Gateway) bool { return connected[gw.UID] && !gw.NeverReady })
	}
	return cmp.Or(falseFirst(isUsed(a), isUsed(b)), cmp.Compare(len(a), len(b))) > 0
}

// connectedTo returns the members that are connected to a primary, itself included. A gateway that was not inspected
// counts when a connected member has a connection to it.
func (g *group) connectedTo(primary *Gateway) map[types.UID]bool {
	connected, seen := map[types.UID]bool{}, map[types.UID]bool{}
	for _, gw := range g.members {
		if gw.isUninspected(g.key) {
			continue
		}
		member := gw.Peerings[g.key]
		own, listed := member.own(gw.Address)
		if !listed {
			own, _ = g.rowOf(primary, gw)
		}
		if gw == primary && (!own.Up || !own.Primary) {
			return nil // it is not the primary by its own report
		}
		follows := slices.ContainsFunc(member.Rows, func(row Row) bool { return row.Primary && row.Up && g.owners[row.Address] == primary })
		if !own.Up || !follows {
			continue
		}
		connected[gw.UID] = true
		for uid := range g.connections(gw) {
			seen[uid] = true
		}
	}
	for _, gw := range g.members {
		if gw.isUninspected(g.key) && !g.hasLostMember(gw) && seen[gw.UID] {
			connected[gw.UID] = true
		}
	}
	return connected
}

// connections returns the gateways that a member lists as up.
func (g *group) connections(gw *Gateway) map[types.UID]bool {
	connected := map[types.UID]bool{}
	for _, row := range gw.Peerings[g.key].Rows {
		if owner := g.owners[row.Address]; row.Up && owner != nil {
			connected[owner.UID] = true
		}
	}
	return connected
}

// findDisconnected finds the members that are not connected to every active one. Without a primary it finds none.
func (g *group) findDisconnected() {
	if g.primary == nil {
		return
	}
	for _, gw := range g.members {
		if gw.isUninspected(g.key) || gw.Peerings[g.key].Disabled || g.uninterpretable(gw) != "" {
			continue
		}
		connected := g.connections(gw)
		g.disconnected[gw.UID] = !g.active[gw.UID]
		for uid := range g.active {
			g.disconnected[gw.UID] = g.disconnected[gw.UID] || !connected[uid]
		}
	}
}

// hasQuorum reports whether the primary and enough members are active.
func (g *group) hasQuorum() bool {
	return g.primary != nil && len(g.active) >= quorumOf(len(g.members))
}

// atRisk returns why a member must keep its connections, or no reason.
func (g *group) atRisk(gw *Gateway) (reason Reason, message string) {
	members, active := len(g.members)+len(g.terminating), len(g.active)
	switch {
	case !g.active[gw.UID]:
		return "", ""
	case active < quorumOf(members):
		return ReasonQuorumLost, fmt.Sprintf("only %d of %d members are active, which is not a quorum", active, members)
	case members > 2 && active-1 < quorumOf(members):
		return ReasonQuorumAtRisk, fmt.Sprintf(
			"only %d of %d members are active, and the quorum needs all of them", active, members)
	}
	return "", ""
}

// uninterpretable returns why the rows of a gateway say nothing, or "".
func (g *group) uninterpretable(gw *Gateway) string {
	member := gw.Peerings[g.key]
	if len(member.Unreadable) > 0 {
		return fmt.Sprintf("the gateway lists a member as %.64q, which is not an IP address", member.Unreadable[0])
	}
	mayBeDeadPrimary := func(row Row) bool { return !row.Up && (row.Primary || row.RoleUnknown) }
	switch {
	case len(member.Rows) == 0: // it has just been enabled
	case len(member.Rows) == 1 && mayBeDeadPrimary(member.Rows[0]): // it knows only a dead primary
	case !slices.ContainsFunc(member.Rows, func(row Row) bool { return g.owners[row.Address] != nil }):
		return fmt.Sprintf("the gateway lists neither its own address %s nor the address of another pod", gw.Address)
	}
	return ""
}
