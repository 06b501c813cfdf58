// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/service/fieldclass"
)

// odds has the weights with which an event is drawn.
type odds struct {
	kind Kind
	// calm applies while nothing is in the way of a rollout, and troubled while a mistake or a pause is in force.
	calm, troubled int
	// operates marks an event that must work while an input is invalid, or while another program scales the service.
	operates bool
	// ends is the event that this one takes back. This one is drawn only while that event is in force.
	ends Kind
}

// allOdds makes a history get into trouble early, and then meet a second event before the correction.
var allOdds = []odds{
	{kind: Abort},
	{kind: Promote},
	{kind: CrashCanary},
	{kind: ShortFault},
	{kind: LastingFault},
	{kind: RecurringFault},
	{kind: GoodSpec, calm: 5, troubled: 2},
	{kind: Field, calm: 30, troubled: 12},
	{kind: GoodFile, calm: 5, troubled: 2},
	{kind: Move, calm: 5, troubled: 3},
	{kind: BadMove, calm: 6, troubled: 1},
	{kind: MoveFileFirst, calm: 4, troubled: 2},
	{kind: MoveSpecFirst, calm: 4, troubled: 2},
	{kind: Ports, calm: 12, troubled: 12},
	{kind: BadPorts, calm: 24, troubled: 2},
	{kind: BadFile, calm: 30, troubled: 2},
	{kind: BadResponse, calm: 20, troubled: 2},
	{kind: EditRequests, calm: 4, troubled: 7},
	{kind: BadNode, calm: 12, troubled: 1},
	{kind: Invalid, calm: 7, troubled: 4},
	{kind: DeleteInput, calm: 7, troubled: 4},
	{kind: Expose, calm: 10, troubled: 1},
	{kind: NewVersion, calm: 12, troubled: 1},
	{kind: Values, calm: 12, troubled: 14},
	{kind: BadValues, calm: 10, troubled: 4},
	{kind: HoldSite, calm: 4, troubled: 3},
	{kind: SurgeValueOn, calm: 5, troubled: 2},
	{kind: NoRoom, calm: 14, troubled: 3},
	{kind: GateValueOn, calm: 5, troubled: 1},
	{kind: Pause, calm: 6, troubled: 2},
	{kind: Accept, troubled: 3},
	{kind: Retry, troubled: 6},
	{kind: OutsideScale, calm: 12, troubled: 3},
	{kind: IgnoreDrift, calm: 12, troubled: 8},
	{kind: RepairDrift, calm: 3, troubled: 3, ends: IgnoreDrift},
	{kind: WebhookDown, calm: 4, troubled: 2},
	{kind: Undo, calm: 1, troubled: 8},
	{kind: Scale, calm: 2, troubled: 4, operates: true},
	{kind: Stop, calm: 2, troubled: 3, operates: true},
	{kind: Hibernate, calm: 1, troubled: 3, operates: true},
	{kind: DeletePod, calm: 3, troubled: 10},
	{kind: EvictPod, calm: 3, troubled: 14},
	{kind: DeleteStatefulSet, calm: 1, troubled: 4, operates: true},
	{kind: OrphanStatefulSet, calm: 1, troubled: 4},
	{kind: Restore, calm: 1, troubled: 3},
	{kind: KillHelmOperator, calm: 1, troubled: 2, operates: true},
	{kind: KillSidecar, calm: 1, troubled: 2},
	{kind: FixFile, troubled: 4, ends: BadFile},
	{kind: FixResponse, troubled: 4, ends: BadResponse},
	{kind: FixNode, troubled: 4, ends: BadNode},
	{kind: FixInvalid, troubled: 8, ends: Invalid},
	{kind: RestoreInput, troubled: 8, ends: DeleteInput},
	{kind: License, calm: 300, troubled: 30, ends: NewVersion},
	{kind: RevertValues, calm: 4, troubled: 3, ends: Values},
	{kind: FixValues, troubled: 8, ends: BadValues},
	{kind: ReleaseSite, calm: 3, troubled: 2, ends: HoldSite},
	{kind: GateValueOff, calm: 3, troubled: 16, ends: GateValueOn},
	{kind: SurgeValueOff, calm: 12, troubled: 20, ends: SurgeValueOn},
	{kind: MakeRoom, calm: 8, troubled: 12, ends: NoRoom},
	{kind: WebhookUp, calm: 15, troubled: 15, ends: WebhookDown},
	{kind: Resume, troubled: 4, ends: Pause},
	{kind: Start, calm: 100, troubled: 80, ends: Stop},
	{kind: SurgeOff, calm: 8, troubled: 8},
	{kind: SurgeOn, calm: 8, troubled: 8, ends: SurgeOff},
	{kind: Wake, calm: 100, troubled: 80, ends: Hibernate},
	{kind: Pin, calm: 30, troubled: 15},
	{kind: Prune, calm: 10, troubled: 5},
	{kind: Shipper, calm: 20, troubled: 15},
	{kind: BadShipper, calm: 10, troubled: 5},
	{kind: FixShipper, troubled: 40, ends: BadShipper},
	{kind: Label},
	{kind: LoseNode},
	{kind: ReturnNode, ends: LoseNode},
}

var moves = []Kind{Move, BadMove, MoveFileFirst, MoveSpecFirst, Ports, BadPorts}

var mistakes = []Kind{BadFile, BadResponse, BadNode, BadValues, BadShipper, Invalid, DeleteInput}

// doorFocus multiplies the weights of [Ports] and [BadPorts] for a service that is installed with a host. Faults of the
// front door often need several such events.
const doorFocus = 10

// focus is the weight of an event that rarely meets the event before it, but should. An undo after [License] has two
// edits to take back. A lost pod tests the extra pod only while a change fails there, and no gate is in the way.
const focus = 300

// Kinds returns all kinds of events.
func Kinds() []Kind {
	kinds := make([]Kind, len(allOdds))
	for i, o := range allOdds {
		kinds[i] = o.kind
	}
	return kinds
}

// Generate draws a history of four to seven events, and those of a soak. A seed always gives the same history.
func Generate(seed uint64) History {
	g := generator{random: rand.New(rand.NewPCG(seed, 0)), inForce: map[Kind]bool{}}
	h := History{Shape: g.shape()}
	if opening := openingOf(seed); opening != nil {
		opening.fit(&h.Shape)
		g.scripted, g.hasOpening = opening.events, true
	}
	g.hasVolumes = h.Shape.Volumes
	g.replicas, g.exposed, g.gated = h.Shape.Replicas, h.Shape.Exposed, h.Shape.Gate
	g.door, g.surges, g.allowsSurge = h.Shape.FirstDoor(), h.Shape.Surge, h.Shape.AllowsSurge()
	g.inForce[HoldSite], g.inForce[GateValueOn] = h.Shape.Held, h.Shape.SiteGate
	g.published = h.Shape.Ingress || h.Shape.Route
	g.inForce[Expose] = g.exposed
	for range 4 + g.random.IntN(4) {
		h.Events = append(h.Events, g.event())
	}
	return withInterruption(withSoak(h, seed), seed)
}

// generator remembers enough of the events so far to draw one that is likely to have an effect.
type generator struct {
	random    *rand.Rand
	replicas  int
	exposed   bool
	published bool
	gated     bool
	surges    bool
	inForce   map[Kind]bool
	// allowsSurge is [Shape.AllowsSurge].
	allowsSurge bool
	hasVolumes  bool
	// hasOpening is true for a history with an [opening]. scripted are those of its events that are still to come.
	hasOpening bool
	scripted   []Kind
	// last is the previous event. hasVersion is true once an event has changed the version, the licence or the image.
	last       Kind
	hasVersion bool
	// door is the front door after the doorEvents that have edited it.
	door       Door
	doorEvents int
}

func (g *generator) chance(percent int) bool { return g.random.IntN(100) < percent }

func (g *generator) shape() Shape {
	s := Shape{
		Replicas: oneOf(g, 1, 2, 2, 3, 3, MaxReplicas),
		Gate:     g.chance(70), Peering: g.chance(20), Volumes: g.chance(25), OrderedReady: g.chance(30),
		Exposed: g.chance(70), Restricted: g.chance(30),
	}
	s.Requests = s.Gate && g.chance(70)
	s.WrongStart = s.Requests && s.Exposed && g.chance(15)
	if s.Exposed && g.chance(65) {
		s.Ingress = g.chance(60)
		s.Route = !s.Ingress
	}
	if s.Replicas > 1 && g.chance(12) {
		s.Partition = 1 + g.random.IntN(s.Replicas-1)
	}
	s.Surge = s.AllowsSurge() && g.chance(60)
	s.Held, s.SiteGate, s.NodePorts = g.chance(40), !s.Gate && g.chance(35), s.Exposed && g.chance(40)
	if s.Surge && g.chance(20) { // Without the gate, only the extra pod protects the gateways.
		s.Gate, s.SiteGate, s.Requests, s.WrongStart = false, false, false, false
	}
	return s
}

func (g *generator) event() Event {
	drawn := g.draw()
	event := Event{Kind: drawn.kind, Wait: oneOf(g, NoWait, Briefly, Briefly, UntilQuiet, UntilQuiet)}
	changes := []Kind{
		GoodSpec, GoodFile, BadFile, BadResponse, BadNode, EditRequests, Values, GateValueOn, Resume, Field, Retry,
		BadValues, ReleaseSite,
	}
	if slices.Contains(changes, drawn.kind) || slices.Contains(moves, drawn.kind) {
		event.Wait = oneOf(g, NoWait, Briefly, UntilPod, UntilPod, UntilPod, UntilReady, UntilReady, UntilQuiet)
	}
	isHindered := drawn.operates && g.hindersOperations()
	if isHindered || slices.Contains([]Kind{BadPorts, NewVersion, License, EvictPod}, drawn.kind) {
		event.Wait = oneOf(g, Briefly, UntilQuiet, UntilQuiet, UntilQuiet)
	}
	if len(g.scripted) > 0 {
		g.scripted = g.scripted[1:]
		if len(g.scripted) > 0 {
			event.Wait = UntilQuiet
		}
	}
	event.Subject = g.subject(drawn.kind)
	if drawn.kind == OutsideScale {
		// The sum gives every number from 1 to MaxReplicas but the present one.
		g.replicas = (g.replicas+g.random.IntN(MaxReplicas-1))%MaxReplicas + 1
		event.Number = g.replicas
	}
	if drawn.kind == Scale {
		// The sum gives every number from 0 to MaxReplicas but the present one.
		g.replicas = (g.replicas + 1 + g.random.IntN(MaxReplicas)) % (MaxReplicas + 1)
		event.Number = g.replicas
	}
	if drawn.kind == DeletePod || drawn.kind == EvictPod {
		event.Number = g.random.IntN(max(g.replicas, 1))
	}
	g.last = drawn.kind
	g.hasVersion = g.hasVersion || drawn.kind == NewVersion || isVersionField(event.Subject)
	g.inForce[drawn.kind.condition()] = true
	delete(g.inForce, drawn.ends)
	return event
}

// subject draws the subject of an event. Half of the changed fields are among the few that reach beyond the pods.
func (g *generator) subject(kind Kind) string {
	if kind.editsDoor() {
		return g.doorEdits()
	}
	subjects := kind.subjects()
	if subjects == nil {
		return ""
	}
	if kind == Field && g.chance(50) {
		subjects = slices.DeleteFunc(subjects, func(s string) bool { return fieldclass.Spec[s] != fieldclass.Support })
	}
	if g.surges { // The webhook refuses these two fields together with maxSurge.
		subjects = slices.DeleteFunc(subjects, func(s string) bool { return s == "peering" || s == "podAutoScaling" })
	}
	if g.hasVersion {
		subjects = slices.DeleteFunc(subjects, isVersionField)
	}
	if g.hasOpening {
		subjects = slices.DeleteFunc(subjects, replacesShipper)
	}
	return oneOf(g, subjects...)
}

// isVersionField reports whether a field decides if a version is held back. A history changes only one such field, so
// that the spec alone says which firmware is desired.
func isVersionField(field string) bool {
	return field == "version" || field == "license" || field == "image"
}

// doorEdits draws one to three edits of the front door, for the same entry or for different ones. It skips edits
// without an effect, such as the removal of the last entry.
func (g *generator) doorEdits() string {
	var tickets, edits []string
	for _, name := range slices.Sorted(maps.Keys(doorEdits)) {
		tickets = append(tickets, slices.Repeat([]string{name}, doorEdits[name].weight)...)
	}
	before := g.door
	g.doorEvents++
	for missing := oneOf(g, 1, 2, 2, 3); missing > 0; {
		edit := oneOf(g, tickets...)
		if len(g.door.Entries) > 1 && g.chance(40) {
			edit = "next+" + edit
		}
		longer := append(slices.Clone(edits), edit)
		if after := before.Edit(strings.Join(longer, "+"), g.doorEvents); !reflect.DeepEqual(after, g.door) {
			g.door, edits, missing = after, longer, missing-1
		}
	}
	return strings.Join(edits, "+")
}

func (g *generator) hindersOperations() bool {
	return g.inForce[Invalid] || g.inForce[DeleteInput] || g.inForce[OutsideScale] || g.inForce[BadShipper]
}

func (g *generator) draw() odds {
	if len(g.scripted) > 0 {
		return allOdds[slices.Index(Kinds(), g.scripted[0])]
	}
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
	if o.kind.editsDoor() && g.published {
		o.calm, o.troubled = doorFocus*o.calm, doorFocus*o.troubled
	}
	inForce := func(kind Kind) bool { return g.inForce[kind] }
	failsOnExtraPod := g.surges && !g.gated && g.inForce[BadNode] && !g.inForce[EvictPod]
	switch {
	case !g.hasEffect(o):
		return 0
	case o.kind == Undo && g.last == License, o.kind == EvictPod && failsOnExtraPod:
		return focus
	case o.kind == BadNode && g.surges && !g.gated:
		return focus / 3
	case o.operates && g.hindersOperations():
		return 3 * o.troubled
	case slices.ContainsFunc(mistakes, inForce):
		return o.troubled
	case inForce(Pause):
		// A pause matters only together with a change, so changes stay as likely as before.
		return max(o.calm/2, o.troubled)
	}
	return o.calm
}

// hasEffect reports whether an event fits the shape and the events so far.
func (g *generator) hasEffect(o odds) bool {
	lasting := []Kind{
		BadNode, Invalid, DeleteInput, Expose, GateValueOn, Pause, Stop, Hibernate, WebhookDown, SurgeOff, BadValues,
		HoldSite, SurgeValueOn, NoRoom, IgnoreDrift, BadShipper,
	}
	switch {
	case o.ends != "":
		return g.inForce[o.ends]
	case g.inForce[o.kind] && slices.Contains(lasting, o.kind):
		return false
	case slices.Contains(moves, o.kind):
		return g.exposed
	}
	mustHold, isRestricted := map[Kind]bool{
		BadResponse: g.gated, EditRequests: g.gated, SurgeOff: g.surges, SurgeValueOn: g.allowsSurge && !g.surges,
		NoRoom: g.surges || g.inForce[SurgeValueOn], NewVersion: !g.hasVersion,
		Restore: !g.inForce[NewVersion], // A restore loses the status, which names the version that the service keeps.
		Pin:     g.hasOpening && g.inForce[Values], Prune: g.hasOpening, Shipper: g.hasOpening,
		BadShipper: g.hasOpening && g.hasVolumes,
	}[o.kind]
	return mustHold || !isRestricted
}

func oneOf[T any](g *generator, choices ...T) T { return choices[g.random.IntN(len(choices))] }
