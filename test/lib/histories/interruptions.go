// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"math/rand/v2"
	"slices"
)

// Abort rejects the change on trial, and does nothing without one. Only [withInterruption] draws it.
const Abort Kind = "abort"

// withInterruption lets an abort, a refusal or a scale-down meet the first good edit of half of the gated histories.
// It has its own random numbers, so the other events of a seed do not depend on it.
func withInterruption(h History, seed uint64) History {
	g := &generator{random: rand.New(rand.NewPCG(seed, 11))}
	edit := slices.IndexFunc(h.Events, func(e Event) bool { return slices.Contains(goodEdits, e.Kind) })
	isGated := h.Shape.Gate && !h.Shape.Manual()
	if !isGated || edit < 0 || g.chance(50) {
		return h
	}
	interruption := Event{Kind: Abort}
	h.Events[edit].Wait = oneOf(g, Briefly, UntilPod)
	if h.Shape.Soaks() {
		interruption = oneOf(g, Event{Kind: Abort}, Event{Kind: Invalid}, Event{Kind: Scale, Number: 1})
		h.Events[edit].Wait = oneOf(g, UntilPod, UntilReady, UntilReady)
	}
	interruption.Wait = oneOf(g, NoWait, Briefly, UntilQuiet, UntilQuiet)
	h.Events = slices.Insert(h.Events, edit+1, interruption)
	return h
}
