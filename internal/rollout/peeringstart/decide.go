// SPDX-License-Identifier: Apache-2.0

package peeringstart

import (
	"cmp"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// safeMembers is the number of members from which pods join together. If one member crashes, the pods find the other.
const safeMembers = 2

// Decide returns the signs to write. pods must come from one list, and each write must fail if its pod has changed
// since that list. The caller decides again after the writes, after each change of a pod, and every few seconds while a
// pod is [Queued].
func Decide(pods []Pod, plan rolloutstate.Plan, now time.Time) []Sign {
	var queue []Pod
	var members []*Pod
	isTurnFree := true
	for i := range pods {
		switch pod := &pods[i]; pod.State(now) {
		case Queued:
			queue = append(queue, *pod)
		case HasTurn:
			isTurnFree = false
		case Member:
			if pod.stays() {
				members = append(members, pod)
			}
		case Absent:
		}
	}
	isHeld := func(pod *Pod) bool {
		_, held := pod.HoldOf(pods, plan, now)
		return held
	}
	first := -1
	if isTurnFree {
		first = firstInLine(queue, isHeld, now)
	}
	var signs []Sign
	for i := range queue {
		pod := &queue[i]
		sign := Sign{
			Word: pod.waitOrJoin(members, now), Pod: pod.UID, Container: pod.Container,
			Issued: now.Unix(), LastTurn: pod.Sign.LastTurn, Claimed: i == first,
		}
		if isHeld(pod) {
			sign.Word = Wait
		}
		isOld := now.Sub(time.Unix(pod.Sign.Issued, 0)).Abs() >= Renewal
		if sign.Word != pod.Sign.Word || sign.Claimed != pod.Sign.Claimed || isOld {
			signs = append(signs, sign)
		}
	}
	// The turn comes last. By then there is no other claim, and pod 0 has a fresh sign that keeps it from founding.
	if len(signs) == 0 && first >= 0 {
		return []Sign{queue[first].turn(members, plan, now)}
	}
	return signs
}

// firstInLine returns the index of the pod that gets the next turn, or -1.
func firstInLine(queue []Pod, isHeld func(*Pod) bool, now time.Time) int {
	// A started pod ends its turn at once, and a pod that may be booting could found a group anyway. The other pods
	// alternate, so that a pod that never starts cannot keep them waiting for ever.
	rank := func(pod *Pod) int64 {
		switch {
		case pod.Started:
			return -2
		case pod.mayBeBooting(now):
			return -1
		}
		return pod.Sign.LastTurn
	}
	precedes := func(a, b *Pod) bool { return cmp.Or(cmp.Compare(rank(a), rank(b)), a.Ordinal-b.Ordinal) < 0 }
	first := -1
	for i := range queue {
		mayStart := queue[i].Deadline.IsZero() && !isHeld(&queue[i])
		if mayStart && (first < 0 || precedes(&queue[i], &queue[first])) {
			first = i
		}
	}
	return first
}

// mayBeBooting reports whether a queued pod may join, or may have given up waiting for the sidecar. Half of the timeout
// is a margin for a late sign and for the difference between clocks.
func (p *Pod) mayBeBooting(now time.Time) bool {
	silence := now.Sub(time.Unix(cmp.Or(p.Sign.Issued, p.Container), 0))
	return p.Sign.Word == Join || (p.Ordinal == 0 && silence >= Timeout/2)
}

// waitOrJoin returns the word for a queued pod. Only members of the pod's own revision count, because the pod can
// certainly join those.
func (p *Pod) waitOrJoin(members []*Pod, now time.Time) Word {
	count := 0
	for _, member := range members {
		if member.Revision == p.Revision {
			count++
		}
	}
	if count >= safeMembers || p.mayBeBooting(now) {
		return Join
	}
	return Wait
}

// turn returns the sign that gives the pod the turn. The pod is the founder if one of its peerings has no member.
func (p *Pod) turn(members []*Pod, plan rolloutstate.Plan, now time.Time) Sign {
	sign := Sign{Word: Next, Pod: p.UID, Container: p.Container, Issued: now.Unix(), LastTurn: now.Unix()}
	for _, peering := range p.Peerings {
		isInGroup := func(member *Pod) bool {
			hasPeering := member.Legacy || slices.Contains(member.Peerings, peering)
			return hasPeering && plan.SameGroup(peering, member.Revision, p.Revision)
		}
		if !slices.ContainsFunc(members, isInGroup) {
			sign.Word = Found
		}
	}
	return sign
}
