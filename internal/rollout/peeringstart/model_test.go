// SPDX-License-Identifier: Apache-2.0

package peeringstart_test

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

const (
	// tick is the step of a history in seconds.
	tick  = 5
	never = math.MaxInt
)

func at(second int) time.Time { return time.Unix(int64(1_700_000_000+second), 0) }

// rules is the protocol under test. The other fields weaken it.
type rules struct {
	decide                 func([]peeringstart.Pod, rolloutstate.Plan, time.Time) []peeringstart.Sign
	signsOutliveContainers bool
	writesAreUnconditional bool
}

// scenario is a change of a service. Without before, it is a cold start.
type scenario struct {
	name          string
	before, after *template
	// rejected is true if only a canary gets the new revision, and is then replaced again.
	rejected bool
}

// history is a service with its pods and two sidecars, which may both lead while faults happen.
type history struct {
	*rand.Rand
	rules rules
	plan  rolloutstate.Plan
	// desired is the revision of new pods, and canary the revision of the next pod only.
	desired, canary *template
	ordered         bool
	pods            []*modelPod
	sidecars        [2]sidecar

	now, version, faultsEnd, calmUntil, reliedUntil int
	// founded counts the groups, and founder has founded the last one.
	founded int
	founder *modelPod
	failure string
	// trace gets a line for each event, unless it is nil.
	trace func(...any)
}

// sidecar is a leader. Any time may pass between its list, its decision and each write, as with a stale cache.
type sidecar struct {
	downUntil, pausedUntil, listedAt, listedVersion int
	pods                                            []peeringstart.Pod
	versions                                        map[types.UID]int
	writes                                          []peeringstart.Sign
}

func (h *history) oneIn(n int) bool { return h.IntN(n) == 0 }

func (h *history) upTo(seconds int) int { return h.IntN(seconds/tick+1) * tick }

// sometimes returns a random duration in one of n cases, and otherwise 0.
func (h *history) sometimes(n, seconds int) int {
	if h.oneIn(n) {
		return h.upTo(seconds)
	}
	return 0
}

func (h *history) any(is func(*modelPod) bool) bool {
	return slices.ContainsFunc(h.pods, func(p *modelPod) bool { return p != nil && is(p) })
}

func (h *history) log(p *modelPod, event string, number int) {
	if h.trace != nil {
		h.trace(h.now, p.stored.Name, p.name, event, number, p.stored.Sign)
	}
}

func (h *history) changed(p *modelPod) {
	h.version++
	p.version = h.version
}

func (h *history) create(ordinal int, t *template) *modelPod {
	p := &modelPod{template: t, reportAt: never, mountAt: never, lostAt: never, removeAt: never}
	h.changed(p)
	p.stored = peeringstart.Pod{
		Name: "gw-" + strconv.Itoa(ordinal), UID: types.UID(strconv.Itoa(h.version)), Ordinal: ordinal,
		Revision: t.name, Legacy: t.legacy,
	}
	if !t.legacy {
		p.stored.Peerings = t.peerings
	}
	if h.oneIn(10) { // The pod is restored from a backup of a founder.
		p.stored.Sign = peeringstart.Sign{Word: peeringstart.Found, Pod: "original", Container: at(h.now).Unix()}
		p.mounted = p.stored.Sign
	}
	p.next = h.now + h.upTo(20) + h.sometimes(6, 400) // The pod may be unschedulable, or pull its image.
	h.pods[ordinal] = p
	return p
}

// newHistory returns a service whose old pods run, and which has just been changed and scaled up.
func newHistory(seed uint64, r rules, s scenario) *history {
	h := &history{Rand: rand.New(rand.NewPCG(seed, 0)), rules: r, desired: s.after}
	h.pods, h.ordered, h.faultsEnd = make([]*modelPod, 2+h.IntN(4)), h.oneIn(4), h.upTo(600)
	h.sidecars[0].downUntil = h.sometimes(4, 400)
	if h.oneIn(2) || h.sidecars[0].downUntil > 0 {
		h.sidecars[1].downUntil = never
	}
	if s.before == nil {
		return h
	}
	if s.rejected {
		h.desired, h.canary = s.before, s.after
	}
	if s.before.password != s.after.password {
		h.sidecars[0].downUntil = 0
		h.plan.Splits = []rolloutstate.Split{{Peering: s.before.peerings[0], Older: s.before.name, Newer: s.after.name}}
	}
	groups := map[string]int{}
	for _, peering := range s.before.peerings {
		groups[peering] = -1
	}
	for ordinal := range 1 + h.IntN(len(h.pods)) {
		p := h.create(ordinal, s.before)
		p.phase, p.begun, p.groups = started, -1000, groups
		p.stored.Started, p.stored.Container = true, at(p.begun).Unix()
		p.stored.Sign = peeringstart.Sign{Word: peeringstart.Next, Pod: p.stored.UID, Container: p.stored.Container}
		p.mounted = p.stored.Sign
	}
	return h
}

// run returns what has gone wrong, or "" if all pods have ended up in one group.
func (h *history) run() string {
	for ; h.failure == "" && h.now < 4*3600; h.now += tick {
		if h.now < h.faultsEnd && h.oneIn(8) {
			h.fault()
		}
		h.runStatefulSet()
		for _, p := range h.pods {
			if p != nil && p.lostAt == never {
				h.runNode(p)
			}
		}
		h.runSidecars()
		if h.now >= h.faultsEnd && h.isOneGroup() {
			return h.failure
		}
	}
	return cmp.Or(h.failure, "the pods have not formed one group")
}

// runSidecars lets two leaders act in a random order until the faults end.
func (h *history) runSidecars() {
	for range 16 {
		if h.now >= h.faultsEnd || h.oneIn(2) {
			h.runSidecar(&h.sidecars[0])
		} else {
			h.runSidecar(&h.sidecars[1])
		}
	}
}

func (h *history) isUp(p *modelPod) bool {
	return p != nil && p.phase == started && p.stored.Started && p.removeAt == never
}

func (h *history) isOneGroup() bool {
	return !slices.ContainsFunc(h.pods, func(p *modelPod) bool {
		return !h.isUp(p) || p.template != h.desired || slices.ContainsFunc(p.peerings, func(peering string) bool {
			return p.groups[peering] != h.pods[0].groups[peering]
		})
	})
}

// runStatefulSet removes and creates pods, and replaces one outdated pod at a time.
func (h *history) runStatefulSet() {
	areLowerUp := true
	for ordinal, p := range h.pods {
		switch {
		case p == nil && (areLowerUp || !h.ordered):
			h.create(ordinal, cmp.Or(h.canary, h.desired))
			h.canary = nil
		case p != nil:
			h.runControllers(p)
		}
		areLowerUp = areLowerUp && h.isUp(p)
	}
	if slices.ContainsFunc(h.pods, func(p *modelPod) bool { return !h.isUp(p) }) {
		return
	}
	for _, p := range slices.Backward(h.pods) {
		if p.template != h.desired || h.canary != nil {
			h.calmUntil = max(h.calmUntil, h.now+calm)
			h.terminate(p)
			return
		}
	}
}

// runControllers is what Kubernetes does with a pod that terminates, or whose node does not report.
func (h *history) runControllers(p *modelPod) {
	switch silence := h.now - p.lostAt; {
	case silence == 45 && p.stored.Started:
		p.stored.Lost = true
		h.changed(p)
	case silence == 345 && p.stored.Deadline.IsZero():
		p.stored.Deadline = at(h.now + 60)
		h.changed(p)
	case h.now >= p.removeAt && (p.phase < listening || h.now >= h.reliedUntil):
		p.phase, p.groups, h.pods[p.stored.Ordinal] = down, nil, nil
		h.log(p, "is gone", 0)
		h.changed(p)
	}
}

func (h *history) terminate(p *modelPod) {
	h.log(p, "terminates", 0)
	p.stored.Deadline, p.removeAt = at(h.now+60), h.now+h.upTo(55)
	h.changed(p)
}

// fault hits a sidecar, the founder, any pod, or all nodes.
func (h *history) fault() {
	p := h.pods[h.IntN(len(h.pods))]
	if h.oneIn(2) && h.founder != nil && slices.Contains(h.pods, h.founder) {
		p = h.founder
	}
	switch kind := h.IntN(40); {
	case kind < 8: // The leader restarts between any two steps.
		h.sidecars[0] = sidecar{downUntil: h.now + h.upTo(20)}
	case kind < 11 && len(h.plan.Splits) == 0:
		h.sidecars = [2]sidecar{{downUntil: h.now + h.upTo(600)}, {downUntil: never}}
	case kind == 11:
		h.cutPower()
	case kind == 12 && len(h.plan.Splits) == 0: // The sidecar returns at about the time when pod 0 gives up waiting.
		h.cutPower()
		h.sidecars = [2]sidecar{{downUntil: h.now + 200 + h.upTo(160)}, {downUntil: never}}
	case p == nil || p.removeAt != never || !h.mayLose(p):
	case kind < 16:
		h.endContainer(p)
		p.lostAt, p.removeAt, h.calmUntil = h.now, h.now+410+h.upTo(200), max(h.calmUntil, h.now+calm)
	case kind < 22:
		h.terminate(p)
	case p.phase != down:
		h.endContainer(p)
	}
}

// cutPower ends all containers. Each pod keeps its old status until its node is back. No member fails afterwards.
func (h *history) cutPower() {
	h.calmUntil = never
	for _, p := range h.pods {
		if p != nil {
			h.endContainer(p)
			p.reportAt = p.next
		}
	}
}

// runSidecar takes one step: a list, a decision, or a write.
func (h *history) runSidecar(s *sidecar) {
	switch {
	case h.now < s.downUntil || h.now < s.pausedUntil:
		return
	case len(s.writes) > 0:
		h.write(s.writes[0], s.versions[s.writes[0].Pod])
		s.writes = s.writes[1:]
	case s.pods != nil:
		s.pods, s.writes = nil, h.rules.decide(s.pods, h.plan, at(h.now))
	case s.listedVersion != h.version || h.now >= s.listedAt+10:
		h.list(s)
	default:
		return
	}
	// The controller gives up a list after 15 seconds.
	s.pausedUntil = min(h.now+h.sometimes(6, 15), s.listedAt+15)
}

func (h *history) list(s *sidecar) {
	s.listedAt, s.listedVersion = h.now, h.version
	isQueued := func(p *modelPod) bool {
		observed := p.observed()
		return observed.State(at(h.now)) == peeringstart.Queued
	}
	if !h.any(isQueued) {
		return
	}
	s.pods, s.versions = make([]peeringstart.Pod, 0, len(h.pods)), map[types.UID]int{}
	for _, p := range h.pods {
		if p != nil {
			s.pods, s.versions[p.stored.UID] = append(s.pods, p.observed()), p.version
		}
	}
}

// observed returns what peeringstart.PodOf makes of the pod.
func (p *modelPod) observed() peeringstart.Pod {
	pod := p.stored
	pod.Sign = pod.Sign.For(pod.UID, pod.Container)
	return pod
}

func (h *history) write(sign peeringstart.Sign, version int) {
	for _, p := range h.pods {
		if p != nil && p.stored.UID == sign.Pod && (p.version == version || h.rules.writesAreUnconditional) {
			p.stored.Sign, p.mountAt = sign, min(p.mountAt, h.now+h.sometimes(8, latestMount))
			h.changed(p)
			h.log(p, "gets a sign from a list with version", version)
		}
	}
}
