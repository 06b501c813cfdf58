// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"math/rand/v2"
	"slices"
)

// odds has the weights with which an event is drawn.
type odds struct {
	kind Kind
	// calm applies while nothing is in the way of a rollout, and troubled while a mistake or a pause is in force.
	calm, troubled int
	// ends is the event that this one takes back. This one is drawn only while that event is in force.
	ends Kind
}

// allOdds makes a history get into trouble early, and then meet a second event before the correction.
var allOdds = []odds{
	{kind: GoodSpec, calm: 10, troubled: 3},
	{kind: GoodFile, calm: 10, troubled: 3},
	{kind: BadFile, calm: 30, troubled: 2},
	{kind: BadNode, calm: 12, troubled: 1},
	{kind: Invalid, calm: 2, troubled: 2},
	{kind: DeleteInput, calm: 2, troubled: 2},
	{kind: Expose, calm: 10, troubled: 1},
	{kind: Values, calm: 3, troubled: 1},
	{kind: GateValueOn, calm: 5, troubled: 1},
	{kind: Pause, calm: 6, troubled: 2},
	{kind: Accept, troubled: 3},
	{kind: Undo, calm: 1, troubled: 8},
	{kind: Scale, calm: 2, troubled: 4},
	{kind: Stop, calm: 1, troubled: 3},
	{kind: Hibernate, calm: 1, troubled: 3},
	{kind: DeletePod, calm: 3, troubled: 10},
	{kind: DeleteStatefulSet, calm: 1, troubled: 4},
	{kind: OrphanStatefulSet, calm: 1, troubled: 4},
	{kind: Restore, calm: 1, troubled: 3},
	{kind: KillHelmOperator, calm: 1, troubled: 2},
	{kind: KillSidecar, calm: 1, troubled: 2},
	{kind: FixFile, troubled: 4, ends: BadFile},
	{kind: FixNode, troubled: 4, ends: BadNode},
	{kind: FixInvalid, troubled: 8, ends: Invalid},
	{kind: RestoreInput, troubled: 8, ends: DeleteInput},
	{kind: GateValueOff, calm: 3, troubled: 2, ends: GateValueOn},
	{kind: Resume, troubled: 4, ends: Pause},
	{kind: Start, calm: 100, troubled: 80, ends: Stop},
	{kind: Wake, calm: 100, troubled: 80, ends: Hibernate},
}

// Kinds returns all kinds of events.
func Kinds() []Kind {
	kinds := make([]Kind, len(allOdds))
	for i, o := range allOdds {
		kinds[i] = o.kind
	}
	return kinds
}

// Generate draws a history of four to seven events. The same seed always gives the same history.
func Generate(seed uint64) History {
	g := generator{random: rand.New(rand.NewPCG(seed, 0)), inForce: map[Kind]bool{}}
	h := History{Shape: g.shape()}
	g.replicas = h.Shape.Replicas
	for range 4 + g.random.IntN(4) {
		h.Events = append(h.Events, g.event())
	}
	return h
}

// generator remembers enough of the events so far to draw one that is likely to have an effect.
type generator struct {
	random   *rand.Rand
	replicas int
	inForce  map[Kind]bool
}

func (g *generator) chance(percent int) bool { return g.random.IntN(100) < percent }

func (g *generator) shape() Shape {
	s := Shape{
		Replicas: oneOf(g, 1, 2, 2, 3, 3, MaxReplicas),
		Gate:     g.chance(70), Peering: g.chance(20), Volumes: g.chance(25), OrderedReady: g.chance(30),
	}
	if s.Replicas > 1 && g.chance(12) {
		s.Partition = 1 + g.random.IntN(s.Replicas-1)
	}
	return s
}

func (g *generator) event() Event {
	drawn := g.draw()
	event := Event{Kind: drawn.kind, Wait: oneOf(g, NoWait, Briefly, Briefly, UntilQuiet, UntilQuiet)}
	if slices.Contains([]Kind{GoodSpec, GoodFile, BadFile, BadNode, Values, GateValueOn, Resume}, drawn.kind) {
		event.Wait = oneOf(g, NoWait, Briefly, UntilPod, UntilPod, UntilPod, UntilReady, UntilReady, UntilQuiet)
	}
	if drawn.kind == Scale {
		// The sum gives every number from 0 to MaxReplicas but the present one.
		g.replicas = (g.replicas + 1 + g.random.IntN(MaxReplicas)) % (MaxReplicas + 1)
		event.Number = g.replicas
	}
	if drawn.kind == DeletePod {
		event.Number = g.random.IntN(max(g.replicas, 1))
	}
	g.inForce[drawn.kind] = true
	delete(g.inForce, drawn.ends)
	return event
}

func (g *generator) draw() odds {
	total := 0
	for _, o := range allOdds {
		total += g.weight(o)
	}
	i := 0
	for ticket := g.random.IntN(total); ticket >= g.weight(allOdds[i]); i++ {
		ticket -= g.weight(allOdds[i])
	}
	return allOdds[i]
}

func (g *generator) weight(o odds) int {
	inForce := func(kind Kind) bool { return g.inForce[kind] }
	lasting := []Kind{BadNode, Invalid, DeleteInput, Expose, GateValueOn, Pause, Stop, Hibernate}
	switch {
	case o.ends != "" && !inForce(o.ends), inForce(o.kind) && slices.Contains(lasting, o.kind):
		return 0
	case slices.ContainsFunc([]Kind{BadFile, BadNode, Invalid, DeleteInput}, inForce):
		return o.troubled
	case inForce(Pause):
		// A pause matters only together with a change, so changes stay as likely as before.
		return max(o.calm/2, o.troubled)
	}
	return o.calm
}

func oneOf[T any](g *generator, choices ...T) T { return choices[g.random.IntN(len(choices))] }
