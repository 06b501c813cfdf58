// SPDX-License-Identifier: Apache-2.0

package peeringstart_test

import (
	"fmt"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/test/gateway/startscript"
)

// template is a revision. Gateways with different passwords respond to each other, but cannot join each other.
type template struct {
	name     string
	peerings []string
	password string
	legacy   bool
}

// phase is what a pod's container really does.
type phase int

const (
	down phase = iota
	// waiting runs peers.sh.
	waiting
	// booting ends when the gateway asks its peers for a group.
	booting
	// grouped has joined or founded its groups, but does not respond yet.
	grouped
	listening
	// started has passed its startup probe.
	started
)

// modelPod is a pod on its node. Its times are seconds since the start of the history.
type modelPod struct {
	*template
	// stored is the pod in the API server, with the annotation as its Sign. version is its resourceVersion.
	stored  peeringstart.Pod
	version int

	phase phase
	// begun is the start of the container, and next the time of the next phase.
	begun, next int
	hangs       bool
	// reportAt is when the kubelet reports the container, and mountAt when it updates the downward API volume.
	reportAt, mountAt int
	// mounted is the content of that volume. held is the sign that the script has accepted at signedAt.
	mounted, held peeringstart.Sign
	signedAt      int
	peers         []*modelPod
	groups        map[string]int
	// lostAt is when the node failed, and removeAt when a terminating pod disappears.
	lostAt, removeAt int
}

func (h *history) enter(p *modelPod, next phase, duration int) {
	h.log(p, "enters phase", int(next))
	p.phase, p.next = next, h.now+duration
	p.reportAt = min(p.reportAt, h.now+h.upTo(10))
}

// endContainer ends the container, which restarts at once or after a back-off.
func (h *history) endContainer(p *modelPod) {
	p.groups = nil
	h.enter(p, down, tick+h.sometimes(3, 160))
}

// runNode does what the kubelet and the container do in one tick.
func (h *history) runNode(p *modelPod) {
	if h.now >= p.mountAt {
		p.mounted, p.mountAt = p.stored.Sign, never
	}
	switch {
	case p.phase == waiting:
		h.runScript(p)
	case h.now < p.next || p.phase == started:
	case p.phase == down && p.removeAt == never && h.mayBegin(p):
		p.begun, p.signedAt, p.held = h.now, h.now, peeringstart.Sign{}
		h.enter(p, waiting, 0)
		h.runScript(p)
	case p.phase == booting && p.hangs:
		h.endContainer(p) // The startup probe has failed.
	case p.phase == booting:
		h.findGroups(p)
		h.enter(p, grouped, tick+h.upTo(5))
	case p.phase != down:
		h.enter(p, p.phase+1, tick+h.upTo(30))
	}
	if h.now >= p.reportAt {
		p.stored.Container, p.stored.Started, p.stored.Lost, p.reportAt = 0, p.phase == started, false, never
		if p.phase != down {
			p.stored.Container = at(p.begun).Unix()
		}
		h.changed(p)
	}
}

// runScript is one round of peers.sh.
func (h *history) runScript(p *modelPod) {
	sign := p.mounted.For(p.stored.UID, at(p.begun).Unix())
	if h.rules.signsOutliveContainers {
		sign = p.mounted
	}
	if sign.Word != peeringstart.Unsigned && sign != p.held {
		p.held, p.signedAt = sign, h.now
	}
	situation := startscript.Situation{
		Ordinal: p.stored.Ordinal, Word: p.held.Word, Silence: time.Duration(h.now-p.signedAt) * time.Second,
		MemberResponds: slices.ContainsFunc(h.pods, p.getsResponseFrom),
	}
	starts := startscript.Real.MayStart(situation)
	if p.legacy {
		starts = situation.MemberResponds || h.hasLegacyTurn(p)
	}
	isUnpermitted := p.held.Word == peeringstart.Unsigned || p.held.Word == peeringstart.Wait
	if len(p.peerings) > 0 && (!starts || (isUnpermitted && situation.MemberResponds && !h.mayJoinUnpermitted(p))) {
		return
	}
	p.peers = slices.DeleteFunc(slices.Clone(h.pods), func(other *modelPod) bool { return other == nil || other == p })
	duration := tick + h.upTo(longestBoot)
	if p.hangs = h.now < h.faultsEnd && h.oneIn(20); p.hangs {
		duration = h.upTo(900)
	}
	h.enter(p, booting, duration)
}

func (p *modelPod) getsResponseFrom(other *modelPod) bool {
	if other == nil || other.phase < listening {
		return false
	}
	return !slices.ContainsFunc(p.peerings, func(peering string) bool { return other.groups[peering] == 0 })
}

// hasLegacyTurn is the script of version 0.0.4 without a member. Its pods take turns, and know nothing about signs.
func (h *history) hasLegacyTurn(p *modelPod) bool {
	isDue := p.stored.Ordinal == 0 || h.now-p.begun >= 120
	return isDue && !h.any(func(other *modelPod) bool { return other.legacy && other.phase > waiting })
}

// findGroups joins the group of a peer that responds, or founds one. A founder beside another group is the failure.
func (h *history) findGroups(p *modelPod) {
	groups := map[string]int{}
	for _, peering := range p.peerings {
		isInGroup := func(other *modelPod) bool { return other.password == p.password && other.groups[peering] != 0 }
		for _, peer := range p.peers {
			if peer.phase >= listening && isInGroup(peer) {
				groups[peering] = peer.groups[peering]
			}
		}
		if groups[peering] != 0 {
			continue
		}
		if h.any(isInGroup) {
			h.failure = fmt.Sprintf("%s has founded a second group of %s", p.stored.Name, peering)
		}
		h.founded++
		groups[peering], h.founder = h.founded, p
	}
	p.groups = groups
}
