package peering

import (
	"cmp"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
)

// Wait identifies something that should happen soon without a change of a pod.
type Wait struct {
	kind     waitKind
	subjects string
}

// Patience measures how long such things take. It uses the time since this process saw them first, so a clock that is set
// back delays nothing, and a new process waits once more.
type Patience struct {
	// StartTimeout is the limit of [Boot]. 0 means the time of the chart's own startup probe.
	StartTimeout time.Duration

	clock clock.PassiveClock
	since map[Wait]time.Time
	asked map[Wait]bool
	// postponed are waits that turned out to need minutes.
	postponed map[Wait]bool
}

// waitKind is something that the operator waits for, with its timeout. A timeout of 0 means [Patience.StartTimeout].
type waitKind struct {
	name    string
	timeout time.Duration
}

// The kinds of waits. Members need 10 s to detect a failure, and refresh their lists in periods of 10 s.
var (
	forElection    = waitKind{"election", 5 * time.Second}
	forMerge       = waitKind{"merge", 5 * time.Second}
	forResponse    = waitKind{"response", 30 * time.Second}
	forOwnRow      = waitKind{"own row", 30 * time.Second}
	forExpiry      = waitKind{"expiry", 30 * time.Second}
	forPromotion   = waitKind{"promotion", 30 * time.Second}
	forSwitchover  = waitKind{"switchover", 30 * time.Second}
	forReset       = waitKind{"reset", 30 * time.Second}
	forEnabling    = waitKind{"enabling", 30 * time.Second}
	forDomain      = waitKind{"domain", 30 * time.Second}
	forRejoin      = waitKind{"rejoin", 30 * time.Second}
	forReplacement = waitKind{"replacement", 30 * time.Second}
	// A primary keeps naming a replica that has vanished without closing its connection. Until Redis's repl-timeout of
	// a minute has passed, a member that is reset learns the stale address again.
	forFirstReset = waitKind{"first reset", 65 * time.Second}
	// After a switchover, members need three periods to list each other.
	forConnection = waitKind{"connection", time.Minute}
	// A pod that neither runs in the group nor starts counts as lost.
	forLoss = waitKind{"loss", time.Minute}
	// The operator keeps inspecting while a gateway is held, because no pod event shows when its boot begins.
	forHold = waitKind{"hold", peeringstart.HoldTime + peeringstart.Renewal}
	// A gateway starts, may be lost with its node, or copies data.
	forRecovery = waitKind{"recovery", 2 * time.Minute}
	forBoot     = waitKind{"boot", 0}
)

// of returns the wait of this kind for some subjects, such as a pod and a peering.
func (k waitKind) of(subjects ...any) Wait { return Wait{kind: k, subjects: fmt.Sprintln(subjects...)} }

// Step returns the wait for one step of what w waits for, such as a request.
func (w Wait) Step(name string) Wait { return forResponse.of(name, w.kind.name, w.subjects) }

// Drain returns the wait for a terminating gateway to give its primaries away.
func Drain(uid types.UID) Wait { return forSwitchover.of(uid, "drain") }

// Long returns the wait for something that a gateway may need minutes for.
func Long(what string, uid types.UID) Wait { return forRecovery.of(what, uid) }

// Boot returns the wait for a gateway that is not ready.
func Boot(uid types.UID) Wait { return forBoot.of(uid) }

// Admission returns the wait for a new gateway that is not known to have joined its peerings. It covers a failover.
func Admission(uid types.UID) Wait { return forConnection.of(uid, "admission") }

// NewPatience returns a Patience without waits.
func NewPatience(c clock.PassiveClock) *Patience {
	return &Patience{clock: c, since: map[Wait]time.Time{}, asked: map[Wait]bool{}, postponed: map[Wait]bool{}}
}

// Waited returns the time since the first call with the same wait.
func (p *Patience) Waited(wait Wait) time.Duration {
	p.asked[wait] = true
	if _, known := p.since[wait]; !known {
		p.since[wait] = p.clock.Now()
	}
	return p.clock.Since(p.since[wait])
}

// Overdue reports whether a wait has lasted too long, and starts it. Deciders get [Timers] instead.
func (p *Patience) Overdue(wait Wait) bool { return p.Waited(wait) >= p.limit(wait) }

func (p *Patience) limit(wait Wait) time.Duration {
	if p.postponed[wait] {
		return forRecovery.timeout
	}
	return cmp.Or(wait.kind.timeout, p.StartTimeout, gatewaypod.DefaultStartTimeout)
}

// Timers has the time left for each running wait, at one moment. It is all that deciders know of time.
type Timers map[Wait]time.Duration

// Overdue reports whether a wait has timed out. One that has not started has not.
func (t Timers) Overdue(wait Wait) bool {
	left, running := t[wait]
	return running && left <= 0
}

// Next returns the time until the next timeout, 0 without one.
func (t Timers) Next() (next time.Duration) {
	for _, left := range t {
		next = delay.Soonest(next, max(left, 0))
	}
	return next
}

// Timers returns a snapshot of the running waits.
func (p *Patience) Timers() Timers {
	timers := make(Timers, len(p.since))
	for wait, since := range p.since {
		timers[wait] = p.limit(wait) - p.clock.Since(since)
	}
	return timers
}

// Start starts the waits that a decider returned, or keeps them running.
func (p *Patience) Start(waits ...Wait) {
	for _, wait := range waits {
		p.Waited(wait)
	}
}

// Postpone gives a wait some minutes, because a gateway said that it needs them.
func (p *Patience) Postpone(wait Wait) { p.postponed[wait] = true }

// First reports whether this is the first call with a wait.
func (p *Patience) First(wait Wait) bool {
	_, known := p.since[wait]
	p.Waited(wait)
	return !known
}

// Known reports whether a wait has been asked for before.
func (p *Patience) Known(wait Wait) bool {
	_, known := p.since[wait]
	p.asked[wait] = p.asked[wait] || known
	return known
}

// Forget drops the waits that nothing has asked for since the last call.
func (p *Patience) Forget() {
	for wait := range p.since {
		if !p.asked[wait] {
			delete(p.since, wait)
			delete(p.postponed, wait)
		}
	}
	clear(p.asked)
}
