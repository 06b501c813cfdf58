// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// The stated times, in seconds.
const (
	// lagTime is how long the lists of the members may lag behind the truth.
	lagTime = 2*sentinelPeriod + 1
	// promotionTime is the time from the loss of a primary until the operator asks a survivor to take over.
	promotionTime = 30
	// debounceLimit is ten periods of the default debounce.
	debounceLimit = 100
	// inspectionTime is the longest time between two inspections.
	inspectionTime = 720
	// alarmTime is the time from the first inspection that can see a fault until PeeringHealthy is False.
	alarmTime = 360
	// startTime is how long a pod on a node may take to start.
	startTime = 900
	// alertTime is the duration of the critical alert DataPowerPeeringBroken.
	alertTime = 120
)

// judge checks the properties in the package comment of peering. It looks at the members' real data and roles, and
// at what the operator sends and reports. It calls none of the operator's rules.
type judge struct {
	*world
	failure string
	// groups has the truth about each peering. changed is when a member changed last.
	groups  map[string]*groupTruth
	changed int
	// spells has the first second of each condition that holds now. held has those that [judge.lasted] has seen since
	// the last observation.
	spells map[string]int
	held   map[string]bool
	// inspected is the time of the last inspection. lastSeenLeading has the primary's container at the last inspection
	// that showed one.
	inspected       int
	lastSeenLeading map[string]*container
	sidecarStarted  int
	// isHarmless is true while the only events were rollouts and drains, each in a healthy service.
	isHarmless bool
	health     metav1.Condition
}

func newJudge(w *world) *judge {
	j := &judge{
		world: w, groups: map[string]*groupTruth{}, spells: map[string]int{}, held: map[string]bool{},
		lastSeenLeading: map[string]*container{},
	}
	for _, name := range w.peerings() {
		j.groups[name] = &groupTruth{
			world: w, name: name, disabledByOperator: map[*container]int{}, superseded: map[*container]bool{},
			seenJoined: map[*container]int{}, mayHaveWon: map[*container]bool{}, life: newEntryLife(),
			seenLeading: map[string]int{},
		}
	}
	return j
}

// require records the first violation.
func (j *judge) require(holds bool, format string, arguments ...any) {
	if !holds && j.failure == "" {
		j.failure = fmt.Sprintf(format, arguments...)
		j.log("VIOLATION %s", j.failure)
	}
}

// changes tells the judge that a member starts, stops or gets a command.
func (j *judge) changes() { j.changed = j.now }

// lasted returns for how long a condition has held without a break, or -1 if the condition does not hold.
func (j *judge) lasted(condition string, holds bool) int {
	if !holds {
		return -1
	}
	j.held[condition] = true
	if _, isKnown := j.spells[condition]; !isKnown {
		j.spells[condition] = j.now
	}
	return j.now - j.spells[condition]
}

func (j *judge) beforeEvent(e modelEvent) {
	isRoutine := e.kind == newRevision || e.kind == eviction
	j.isHarmless = j.isHarmless && isRoutine && j.isHealthy()
	if e.kind == sidecarRestart { // A new process waits once more.
		j.sidecarStarted = j.now
		clear(j.spells)
	}
}

func (j *judge) inspects(pod *modelPod) {
	j.inspected = j.now
	for name, g := range j.groups {
		g.inspects(pod)
		if member := pod.member(name); member != nil && member.IsPrimary() && pod.deleted == 0 {
			j.lastSeenLeading[name] = pod.container
			g.seenLeading[pod.address] = j.now
		}
	}
}

// reconciled reads the monitor's status.
func (j *judge) reconciled() {
	health := ptr.Deref(meta.FindStatusCondition(j.status().Conditions, datapower.ConditionPeeringHealthy), j.health)
	if health.Status != j.health.Status || health.Message != j.health.Message {
		j.log("PeeringHealthy is %s: %s", health.Status, health.Message)
	}
	j.health = health
	j.require(!j.isHarmless || health.Status != metav1.ConditionFalse,
		"truthful: a good rollout or a drain makes PeeringHealthy False")
}

// observe checks the properties that concern time. It runs every second.
func (j *judge) observe() {
	const settlingTime = 7 * sentinelPeriod
	for _, name := range j.peerings() {
		g := j.groups[name]
		if j.now-j.changed <= settlingTime {
			g.read()
		}
		j.checkPromotion(g)
		j.checkHealth(g)
	}
	j.require(j.lasted("pending", j.status().WorkPending) <= debounceLimit+2,
		"live: pod events have delayed the work for more than %d s", debounceLimit)
	j.require(!j.isHarmless || j.lasted("critical", j.reportsBrokenPeering()) < alertTime,
		"truthful: a good rollout or a drain fires the critical alert")
	for condition := range j.spells {
		if !j.held[condition] {
			delete(j.spells, condition)
		}
	}
	clear(j.held)
}

// reportsBrokenPeering reports whether the status has a reason that the critical alert counts.
func (j *judge) reportsBrokenPeering() bool {
	for _, gw := range j.status().Gateways {
		for _, p := range gw.Peerings {
			if p.Reason == datapower.ReasonQuorumLost || p.Reason == datapower.ReasonSplitBrain {
				return true
			}
		}
	}
	return false
}

// checkPromotion checks that the operator promotes a survivor in time. No pod event shows that a primary was
// disabled or that a survivor responds again, so the time then begins with the next inspection.
func (j *judge) checkPromotion(g *groupTruth) {
	waited := j.lasted("promotion of "+g.name, g.needsPromotion(j.lastSeenLeading[g.name]))
	since := j.now - waited
	hadPodEvent := waited >= 0 && !g.wasPrimaryDisabled() && !j.hasFaultEnded(since)
	isKnown := hadPodEvent || (waited >= 0 && j.inspected >= since+sentinelPeriod)
	waited = j.lasted("known promotion of "+g.name, isKnown)
	j.require(waited <= promotionTime || g.asked >= j.now-waited,
		"keeping: the primary of %s has been gone for %d s, and the operator has promoted no survivor", g.name, waited)
}

// checkHealth checks that PeeringHealthy is not True during a fault, and that the condition becomes False.
func (j *judge) checkHealth(g *groupTruth) {
	for _, fault := range g.faults() {
		lasted := j.lasted(g.name+fault, true)
		isSeen := j.inspected >= j.now-lasted+lagTime
		j.require(!isSeen || j.health.Status != metav1.ConditionTrue,
			"truthful: PeeringHealthy is True, although in %s %s", g.name, fault)
		j.require(isSeen || lasted <= inspectionTime+lagTime || !g.hasWitness(),
			"truthful: no inspection has found that in %s %s", g.name, fault)
		unreported := j.lasted(g.name+fault+" unreported", isSeen && j.health.Status != metav1.ConditionFalse)
		j.require(unreported <= alarmTime, "truthful: PeeringHealthy is not False, although in %s %s", g.name, fault)
	}
}

// beforeDeletion checks the operator's deletion of a pod.
func (j *judge) beforeDeletion(pod *modelPod) {
	for _, name := range j.peerings() {
		j.require(j.groups[name].mayErase(pod),
			"keeping: the operator deleted %s, which has the last copy of %s", pod.name(), name)
		j.require(!j.groups[name].isNeededForQuorum(pod),
			"keeping: the operator deleted %s, without which %s cannot elect a primary", pod.name(), name)
	}
}

func (j *judge) beforeAdminState(pod *modelPod, name string, isEnabled bool) {
	g := j.groups[name]
	if isEnabled {
		isPersons := pod.container.disabledByPerson && !pod.container.isOverruled && name == j.peerings()[0]
		// A new sidecar cannot know whether its predecessor has finished a recorded reset.
		disabled, wasReset := g.disabledByOperator[pod.container]
		mayBeUnfinished := wasReset && disabled <= j.sidecarStarted
		// While a group is founded again, the operator enables each member until an inspection shows its recovery.
		isRefounding := g.refounded > 0 && j.now-g.refounded <= 2*promotionTime
		j.require(!isPersons || mayBeUnfinished || isRefounding,
			"quiet: the operator enabled %s in %s, which a person has disabled", name, pod.name())
		if isPersons {
			pod.container.isOverruled = true
		}
		return
	}
	g.disabledByOperator[pod.container] = j.now
	if j.isStranded(name) {
		g.refounded = j.now
	}
	j.require(g.mayErase(pod), "keeping: the operator disabled the last copy of %s, in %s", name, pod.name())
	j.require(!g.isCutOffFromCopies(pod), "keeping: the operator disabled %s in %s, which cannot get the data again",
		name, pod.name())
	j.require(!g.follows(pod, pod), "keeping: the operator disabled the primary of %s", name)
	j.require(!g.isWhole(), "quiet: the operator disabled the healthy peering %s in %s", name, pod.name())
}

func (j *judge) beforeReset(pod *modelPod, name string) {
	g := j.groups[name]
	g.read()
	j.require(len(g.primaries) > 0 || j.now-g.hadPrimary <= lagTime,
		"keeping: the operator reset %s in %s without a primary, which prevents an election", name, pod.name())
	isRecovering := func(other *modelPod) bool {
		wasJustReset := other == g.lastReset && j.now-g.lastResetAt < sentinelPeriod
		return other != pod && wasJustReset && len(g.rows[other]) == 1
	}
	j.require(!slices.ContainsFunc(g.members, isRecovering),
		"keeping: the operator reset two members of %s at once", name)
	g.lastReset, g.lastResetAt = pod, j.now
	j.require(!g.isWhole(), "quiet: the operator reset the healthy peering %s in %s", name, pod.name())
}

// promote checks and carries out the operator's request to make a member the primary.
func (j *judge) promote(pod *modelPod, name string) error {
	g := j.groups[name]
	g.read()
	// The operator cannot tell the refusal of a member that has just won an election from any other refusal.
	hasJustWon := slices.Contains(g.primaries, g.lastAsked) && j.now-g.asked <= int(refusedPause.Seconds())
	g.asked, g.lastAsked = j.now, pod
	isSwitchover := slices.ContainsFunc(g.primaries, func(p *modelPod) bool { return g.mayLookConnected(p, pod) })
	hasRival := slices.ContainsFunc(g.primaries, func(p *modelPod) bool {
		if g.isOpaque(p) {
			return g.holds(p) && !g.superseded[p.container]
		}
		getsWrites := p.reported.isReady && g.follows(p, p) // Clients write to the store that the Sentinel names.
		return g.holds(p) || getsWrites
	})
	g.mayHaveWon[pod.container] = g.mayHaveWon[pod.container] || !isSwitchover
	erasesData := !slices.Contains(g.holders, pod) && g.followsHolder(pod)
	if err := pod.container.members[name].SwitchPrimary(); err != nil {
		return err
	}
	g.read()
	hadStranger := j.faults[fault{stranger, 0}] > max(j.now-lagTime, 0)
	hasReplacedWinner := hasJustWon && len(g.primaries) == 1
	isException := hadStranger || hasReplacedWinner
	j.require(isSwitchover || !hasRival || isException,
		"single: the operator promoted %s beside a running primary of %s", pod.name(), name)
	j.require(!erasesData, "keeping: the operator promoted the empty member of %s in %s", name, pod.name())
	return nil
}

func (j *judge) isAtRest() bool { return !j.status().WorkPending && !j.status().WorkInProgress }

// isHealthy reports whether all gateways are up to date and in whole groups, and whether the monitor says so.
func (j *judge) isHealthy() bool {
	if j.health.Status != metav1.ConditionTrue || !j.isAtRest() {
		return false
	}
	pods := j.livePods()
	isUnfinished := func(pod *modelPod) bool {
		return !pod.reported.isReady || pod.deleted > 0 || pod.revision != j.set.Status.UpdateRevision
	}
	isBroken := func(name string) bool { return !j.groups[name].isWhole() }
	return len(pods) == j.replicas() && !slices.ContainsFunc(pods, isUnfinished) &&
		!slices.ContainsFunc(j.peerings(), isBroken)
}

// isStranded reports whether the operator can know that a peering has neither a primary nor data: each member has
// started after the last primary was gone.
func (j *judge) isStranded(name string) bool {
	g := j.groups[name]
	mayHaveMetPrimary := func(pod *modelPod) bool {
		hasBeenOpaque := slices.ContainsFunc([]string{mute, hiddenDomain, silentNode}, func(kind string) bool {
			return j.faults[fault{kind, pod.ordinal}] > 0
		})
		return hasBeenOpaque || pod.container.loaded <= g.hadPrimary
	}
	isKnown := !j.has("unknown=all")
	return isKnown && len(g.members) > 0 && !slices.ContainsFunc(g.members, mayHaveMetPrimary)
}

// checkNothingStaysDisabled runs when all faults have ended.
func (j *judge) checkNothingStaysDisabled() {
	for _, pod := range j.livePods() {
		for _, name := range j.peerings() {
			isLoaded := pod.container != nil && pod.container.members != nil
			j.require(!isLoaded || pod.member(name) != nil, "quiet: %s stays disabled in %s", name, pod.name())
		}
	}
}
