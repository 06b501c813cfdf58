// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"fmt"
	"slices"

	backend "github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// groupTruth is what the members of one peering really are and have.
type groupTruth struct {
	*world
	name string
	// entry is the group's data. After an allowed loss, the judge writes a new entry.
	entry string
	// members are the pods with a running member. holders have the entry, and primaries accept writes.
	members, holders, primaries []*modelPod
	// rows has the list of each member.
	rows map[*modelPod][]backend.Row
	// hadPrimary is when a primary ran last, and asked is when the operator last asked for one.
	hadPrimary, asked int
	// disabledByOperator is when the operator last disabled the member in each container.
	disabledByOperator map[*container]int
	// refounded is when the operator last disabled a stranded member, or 0.
	refounded int
	// superseded is true for each container whose primary was cut off, and has been replaced by another primary.
	superseded map[*container]bool
	// seenJoined is when an inspection first saw each container with the entry, in the group.
	seenJoined map[*container]int
	// seenLeading is when an inspection last saw a primary at each address.
	seenLeading map[string]int
	// copies are the containers of the holders.
	copies []*container
	life   entryLife
	// mayHaveWon is true for each container that the operator has asked to become the primary.
	mayHaveWon map[*container]bool
	// lastAsked is the pod that the operator has last asked to become the primary.
	lastAsked *modelPod
	// lastReset is the pod whose member the operator has reset last.
	lastReset   *modelPod
	lastResetAt int
	// lostHolder is when the number of holders last fell.
	lostHolder int
}

// read asks the members.
func (g *groupTruth) read() {
	hadHolders := len(g.holders)
	g.members, g.holders, g.primaries, g.rows = nil, nil, nil, map[*modelPod][]backend.Row{}
	for _, pod := range g.livePods() {
		member := pod.member(g.name)
		if member == nil {
			continue
		}
		g.members, g.rows[pod] = append(g.members, pod), member.Rows()
		if slices.Contains(member.Entries(), g.entry) {
			g.holders = append(g.holders, pod)
		}
		if member.IsPrimary() {
			g.primaries, g.hadPrimary = append(g.primaries, pod), g.now
		}
	}
	for _, primary := range g.primaries {
		isReplaced := len(g.primaries) > 1 && primary.container.isolatedSince > 0
		g.superseded[primary.container] = g.superseded[primary.container] || isReplaced
	}
	before := g.copies
	g.copies = nil
	for _, pod := range g.holders {
		g.copies = append(g.copies, pod.container)
	}
	g.followEntry(before)
	if len(g.holders) < hadHolders {
		g.lostHolder = g.now
		g.log("%d members have the data of %s", len(g.holders), g.name)
	}
	if len(g.holders) == 0 && g.isOneGroup() && g.primaries[0].reported.isReady {
		g.write()
	}
}

// write is a client that reaches a ready gateway.
func (g *groupTruth) write() {
	entry := fmt.Sprint("entry-", g.now)
	if g.primaries[0].member(g.name).Write(entry) == nil {
		g.entry, g.life = entry, newEntryLife()
		clear(g.seenJoined)
		g.judge.changes()
	}
}

// primaryOf returns the row of the primary that the Sentinel of a member names.
func (g *groupTruth) primaryOf(pod *modelPod) backend.Row {
	at := slices.IndexFunc(g.rows[pod], func(row backend.Row) bool { return row.Primary })
	if at < 0 {
		return backend.Row{}
	}
	return g.rows[pod][at]
}

// follows reports whether a member is a primary, or reaches that primary and gets its data.
func (g *groupTruth) follows(pod, primary *modelPod) bool {
	if !slices.Contains(g.members, pod) || g.primaryOf(pod).Address != primary.address {
		return false
	}
	isCutOff := pod.container.isolatedSince > 0 || primary.container.isolatedSince > 0
	isOwnLinkDown := slices.ContainsFunc(g.rows[pod], func(row backend.Row) bool {
		return row.Address == pod.address && !row.Up
	})
	return pod == primary || (!isCutOff && !isOwnLinkDown && !slices.Contains(g.primaries, pod))
}

// listsAsUp reports whether one member lists another as connected.
func (g *groupTruth) listsAsUp(reporter, pod *modelPod) bool {
	return slices.ContainsFunc(g.rows[reporter], func(r backend.Row) bool { return r.Address == pod.address && r.Up })
}

// followers counts the pods that follow a primary, including the primary.
func (g *groupTruth) followers(primary *modelPod) (count int) {
	for _, pod := range g.members {
		if g.follows(pod, primary) {
			count++
		}
	}
	return count
}

// isOneGroup reports whether there is one primary, which all running members follow.
func (g *groupTruth) isOneGroup() bool {
	return len(g.primaries) == 1 && g.followers(g.primaries[0]) == len(g.members)
}

// isWhole reports whether all pods are in one group, and each member lists exactly these pods as connected.
func (g *groupTruth) isWhole() bool {
	g.read()
	isIncomplete := func(pod *modelPod) bool {
		isDown := func(row backend.Row) bool { return !row.Up }
		return len(g.rows[pod]) != len(g.members) || slices.ContainsFunc(g.rows[pod], isDown)
	}
	return g.isOneGroup() && len(g.members) == len(g.livePods()) && !slices.ContainsFunc(g.members, isIncomplete)
}

// mayLookConnected reports whether a member follows a primary, or lost it too recently for the lists to show that.
func (g *groupTruth) mayLookConnected(primary, pod *modelPod) bool {
	isLongCutOff := func(p *modelPod) bool {
		return p.container.isolatedSince > 0 && g.now-p.container.isolatedSince > lagTime
	}
	return g.primaryOf(pod).Address == primary.address && !isLongCutOff(primary) && !isLongCutOff(pod)
}

// followsHolder reports whether the promotion of a member would make a member with the data copy from it.
func (g *groupTruth) followsHolder(pod *modelPod) bool {
	return slices.ContainsFunc(g.holders, func(holder *modelPod) bool {
		isListed := slices.ContainsFunc(g.rows[pod], func(r backend.Row) bool { return r.Address == holder.address })
		return isListed && holder.container.isolatedSince == 0 && pod.container.isolatedSince == 0
	})
}

// isNeededForQuorum reports whether a pod belongs to the bare majority of a settled group of three or more members.
func (g *groupTruth) isNeededForQuorum(pod *modelPod) bool {
	isSettled := len(g.primaries) == 1 && g.now-g.judge.changed > lagTime && g.stranger == nil
	if !isSettled || !g.hasPrimary(pod) || !slices.Contains(g.holders, pod) || g.isOpaque(pod) {
		return false
	}
	running := slices.DeleteFunc(slices.Clone(g.members), g.isOpaque)
	return len(running) > 2 && g.followers(g.primaries[0])-1 <= len(running)/2
}

// hasPrimary reports whether a pod follows any primary of the service.
func (g *groupTruth) hasPrimary(pod *modelPod) bool {
	return slices.ContainsFunc(g.primaries, func(primary *modelPod) bool { return g.follows(pod, primary) })
}

// mayBeMeantToBeOff reports whether the peering of a pod is disabled, and only other revisions run it. For the
// operator, that looks like a rollout which enables or disables the peering.
func (g *groupTruth) mayBeMeantToBeOff(pod *modelPod) bool {
	isDisabled := pod != nil && pod.container != nil && pod.container.disabledByPerson
	return isDisabled && !slices.ContainsFunc(g.members, func(other *modelPod) bool {
		return other != pod && other.revision == pod.revision && !g.isOpaque(other)
	})
}

// podAt returns the pod with an address, or nil.
func (w *world) podAt(address string) *modelPod {
	for _, pod := range w.pods {
		if pod != nil && pod.address == address {
			return pod
		}
	}
	return nil
}

// needsPromotion reports whether a member with the data has no primary, and the operator can know that for certain.
// lastSeenLeading is the container that an inspection last saw as the primary.
func (g *groupTruth) needsPromotion(lastSeenLeading *container) bool {
	hidesRoles := g.has("unknown=all")
	if len(g.primaries) > 0 || hidesRoles || g.stranger != nil || g.suffers(paused, 0) {
		return false
	}
	survivors := slices.DeleteFunc(slices.Clone(g.holders), func(pod *modelPod) bool {
		return pod.deleted > 0 || g.isOpaque(pod)
	})
	// A demoted primary still names itself for a while, and so looks like a primary that hangs.
	looksLikePrimary := func(pod *modelPod) bool { return g.follows(pod, pod) }
	if len(survivors) == 0 || slices.ContainsFunc(survivors, looksLikePrimary) {
		return false
	}
	opaque := slices.DeleteFunc(g.livePods(), func(pod *modelPod) bool { return !g.isOpaque(pod) })
	mayStillLead := func(pod *modelPod) bool {
		hasLed := lastSeenLeading != nil && lastSeenLeading.address == pod.address
		wasRival := lastSeenLeading != nil && !hasLed &&
			g.seenLeading[pod.address] == g.seenLeading[lastSeenLeading.address]
		return g.mayHaveWon[pod.container] || wasRival || (hasLed && lastSeenLeading.started == pod.reported.started)
	}
	// If all survivors have joined after the last inspection, nothing is known about a silent gateway's role or data.
	isKnown := func(pod *modelPod) bool { return g.joinedBefore(pod, g.now+1) }
	lacksKnowledge := len(opaque) > 0 && !slices.ContainsFunc(survivors, isKnown)
	if lacksKnowledge || slices.ContainsFunc(opaque, mayStillLead) {
		return false
	}
	for _, survivor := range survivors {
		former := g.podAt(g.primaryOf(survivor).Address)
		if !slices.Contains(opaque, former) {
			continue
		}
		isRestarted := former.silentSince == 0 && !former.reported.isReady && lastSeenLeading != former.container
		if !isRestarted || lastSeenLeading == nil || lastSeenLeading.address != former.address {
			return false
		}
		opaque = slices.DeleteFunc(opaque, func(pod *modelPod) bool { return pod == former })
	}
	return len(opaque) < 2
}

// wasPrimaryDisabled reports whether the members follow a gateway that still runs, so that no pod event showed a loss.
func (g *groupTruth) wasPrimaryDisabled() bool {
	return slices.ContainsFunc(g.members, func(pod *modelPod) bool {
		former := g.podAt(g.primaryOf(pod).Address)
		return former == nil || (former.container != nil && former.container.members != nil)
	})
}

// hasWitness reports whether the operator can inspect a member.
func (g *groupTruth) hasWitness() bool {
	return slices.ContainsFunc(g.members, func(pod *modelPod) bool { return pod.deleted == 0 && !g.isOpaque(pod) })
}

// faults describes each fault of the peering that the operator can see now.
func (g *groupTruth) faults() (faults []string) {
	visible := slices.DeleteFunc(slices.Clone(g.members), func(pod *modelPod) bool {
		return pod.deleted > 0 || g.isOpaque(pod)
	})
	if len(visible) == 0 {
		return nil
	}
	for _, pod := range g.livePods() {
		isServing := pod.reported.isReady && pod.deleted == 0 && !g.isOpaque(pod)
		if isServing && !g.hasPrimary(pod) && !g.mayBeMeantToBeOff(pod) && g.stranger == nil {
			faults = append(faults, "the ready gateway "+pod.name()+" is outside the group")
		}
	}
	visiblePrimaries := slices.DeleteFunc(slices.Clone(visible), func(pod *modelPod) bool {
		return !slices.Contains(g.primaries, pod) || !pod.reported.isReady
	})
	if len(visiblePrimaries) > 1 {
		faults = append(faults, "there are several primaries")
	}
	if g.lacksMajority() {
		faults = append(faults, "the majority is lost")
	}
	return append(faults, g.foreignRows(visible)...)
}

// lacksMajority reports whether no primary has a majority of the wanted gateways, even with those that still start.
func (g *groupTruth) lacksMajority() bool {
	present := 0
	for _, primary := range g.primaries {
		present = max(present, g.followers(primary)+g.leavingReplicas(primary))
	}
	for _, pod := range g.livePods() {
		isOnNode := pod.address != "" && pod.deleted == 0 && !pod.reported.isNodeLost
		isStarting := isOnNode && !pod.reported.isReady && g.now-max(pod.readyChanged, pod.scheduled) < startTime
		if isStarting || g.suffers(restless, pod.ordinal) || g.mayBeMeantToBeOff(pod) {
			return false // Under OrderedReady, the pods that follow a starting pod are not lost either.
		}
	}
	return present <= g.replicas()/2 && g.stranger == nil
}

// leavingReplicas counts the terminating pods that copy from a primary, although their Sentinels do not name it yet.
func (g *groupTruth) leavingReplicas(primary *modelPod) (count int) {
	for _, row := range g.rows[primary] {
		pod := g.podAt(row.Address)
		isLeaving := pod != nil && pod.deleted > 0
		if row.Up && isLeaving && !g.follows(pod, primary) {
			count++
		}
	}
	return count
}

// foreignRows describes the rows of members that belong to no pod. A stale peer may stay while a pod is in trouble.
func (g *groupTruth) foreignRows(visible []*modelPod) (faults []string) {
	isTroubled := func(pod *modelPod) bool {
		isSettled := pod.reported.isReady && slices.Contains(visible, pod)
		return pod.address != "" && !isSettled
	}
	mayBeRemoved := g.isOneGroup() && !slices.ContainsFunc(g.livePods(), isTroubled)
	for _, pod := range visible {
		for _, row := range g.rows[pod] {
			switch {
			case g.podAt(row.Address) != nil:
			case row.Up:
				faults = append(faults, pod.name()+" lists the stranger "+row.Address)
			case mayBeRemoved:
				faults = append(faults, pod.name()+" lists the stale peer "+row.Address)
			}
		}
	}
	return faults
}
