// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"math/rand/v2"
	"slices"
)

// These events meet a soaking canary, and do nothing without one. Only [withSoak] draws them.
const (
	// Promote ends the soak.
	Promote Kind = "promote"
	// CrashCanary restarts the gateway's container.
	CrashCanary Kind = "crash-canary"
	// ShortFault makes a check fail for less than the gate's timeout. With LastingFault, it fails until the pod ends.
	ShortFault   Kind = "short-fault"
	LastingFault Kind = "lasting-fault"
	// RecurringFault is a short fault that comes and goes.
	RecurringFault Kind = "recurring-fault"
)

// Soaks reports whether the canary of an edit serves clients before the verdict.
func (s Shape) Soaks() bool { return s.Gate && !s.Manual() && (s.Soak || s.Supervised) }

// harmsCanary reports whether an event can make the gate reject a correct change.
func (e Event) harmsCanary() bool {
	return e.Kind == CrashCanary || e.Kind == ShortFault || e.Kind == LastingFault || e.Kind == RecurringFault
}

// goodEdits are the events whose canary is likely to soak.
var goodEdits = []Kind{GoodSpec, GoodFile, Field, Move, Ports, FixFile, FixNode, FixResponse, License, Pin}

// withSoak gives half of the gated histories a soak, and adds the events that meet the soak. It has its own random
// numbers, so the other events of a seed do not depend on it.
func withSoak(h History, seed uint64) History {
	g := &generator{random: rand.New(rand.NewPCG(seed, 7))}
	if !h.Shape.Gate || h.Shape.Manual() || g.chance(50) {
		return h
	}
	h.Shape.Supervised = g.chance(50)
	h.Shape.Soak = !h.Shape.Supervised
	drawn := h.Events
	if openingOf(seed) == nil { // Most histories begin with a mistake, which never soaks.
		drawn = slices.Insert(drawn, 0, Event{Kind: oneOf(g, GoodSpec, GoodFile), Wait: UntilReady})
	}
	h.Events = nil
	for _, event := range drawn {
		if !slices.Contains(goodEdits, event.Kind) || g.chance(50) {
			h.Events = append(h.Events, event)
			continue
		}
		event.Wait = UntilReady
		kind := oneOf(g, Promote, Promote, CrashCanary, ShortFault, LastingFault, RecurringFault)
		h.Events = append(h.Events, event, Event{Kind: kind, Wait: oneOf(g, NoWait, Briefly, UntilQuiet)})
	}
	return h
}
