// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"pgregory.net/rapid"

	backend "github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// Traits of a service. Each other trait is an option of [backend.ParseVariant].
const (
	generated   = "generated"    // The peerings come from spec.peering. Otherwise they are hand-written.
	twoPeerings = "two-peerings" // Each gateway has two peerings.
	ordered     = "ordered"      // The StatefulSet has the policy OrderedReady.
	gated       = "gated"        // The pods have the readiness gate.
	earlyREST   = "early-rest"   // A gateway opens REST management before it has started its peerings.
	manual      = "manual"       // The update strategy is manual, so Kubernetes replaces the pods.
	slow        = "slow"         // A gateway needs minutes to start.
	lossless    = "lossless"     // The judge permits no overwriting of the last copy. This trait is never drawn.
)

var modelTraits = []string{
	generated, twoPeerings, ordered, gated, earlyREST, slow, manual,
	"own=always", "link=eager", "join=alive", "switch=direct", "unknown=peers", "unknown=all",
}

// Events that happen once. The target of "scale" is the number of gateways minus one.
const (
	crash          = "crash"   // The container exits, and the kubelet restarts it at once.
	backOff        = "backoff" // The container exits, and the kubelet waits before the restart.
	eviction       = "evict"
	deadNode       = "dead-node" // The node stops, and the pod is deleted by force when the event ends.
	scaling        = "scale"
	newRevision    = "rollout"
	sidecarRestart = "restart-sidecar"
)

// Faults that last for the seconds of their event. The last four have no target.
const (
	silentNode     = "silent-node"   // The node is cut off from everything, but its gateway keeps running.
	partition      = "partition"     // The gateway is cut off from the other gateways only.
	mute           = "mute"          // REST requests fail without a refusal, as behind a mesh proxy.
	hiddenDomain   = "hidden-domain" // The gateway does not show the domain of its peerings.
	disabledMember = "disable"       // A person has disabled the first peering.
	ignoredResets  = "ignore-resets" // The action that removes stale peers has no effect.
	refusedResets  = "refuse-resets" // The firmware lacks that action.
	restless       = "restless"      // The readiness changes more often than the debounce allows.
	unready        = "unready"       // The readiness probe fails.
	quickStart     = "quick-start"   // A new container starts its peerings before a failover can finish.
	noRoom         = "no-room"       // New pods find no node.
	reusedAddress  = "reuse-address" // A new pod gets the address of the pod that was removed last.
	stranger       = "stranger"      // A gateway of another service is a member.
	paused         = "pause"         // The user has paused the service.
)

// modelEvents has the frequent events twice.
var modelEvents = []string{
	crash, crash, backOff, eviction, eviction, deadNode, scaling, newRevision, newRevision, sidecarRestart,
	silentNode, partition, mute, hiddenDomain, disabledMember, ignoredResets, restless, unready, quickStart,
	noRoom, reusedAddress, stranger, refusedResets, paused,
}

// setup is the service at the start of a history.
type setup struct {
	gateways int
	traits   []string
}

func (s setup) has(trait string) bool { return slices.Contains(s.traits, trait) }

func (s setup) peerings() []string {
	if s.has(twoPeerings) {
		return []string{"sessions", "limits"}
	}
	return []string{"sessions"}
}

func (s setup) variant() backend.Variant {
	isOwnTrait := func(trait string) bool { return !strings.Contains(trait, "=") }
	options := slices.DeleteFunc(slices.Clone(s.traits), isOwnTrait)
	variant, err := backend.ParseVariant(strings.Join(options, ","))
	if err != nil {
		panic(err)
	}
	return variant
}

// modelEvent is something that happens to the pod of an ordinal. The next event follows after the pause.
type modelEvent struct {
	kind                   string
	target, seconds, pause int
}

// history is a sequence of events. As text, it is "3 gated; crash 0 0 20; mute 1 90 0": first the number of gateways
// and the traits, and then the kind, the target, the seconds and the pause of each event.
type history struct {
	setup
	events []modelEvent
}

func (h history) String() string {
	parts := []string{strings.Join(append([]string{strconv.Itoa(h.gateways)}, h.traits...), " ")}
	for _, e := range h.events {
		parts = append(parts, fmt.Sprintf("%s %d %d %d", e.kind, e.target, e.seconds, e.pause))
	}
	return strings.Join(parts, "; ")
}

func parseHistory(text string) (h history, err error) {
	parts := strings.Split(text, ";")
	count, traits, _ := strings.Cut(parts[0], " ")
	h.traits = strings.Fields(traits)
	if h.gateways, err = strconv.Atoi(count); err != nil {
		return h, fmt.Errorf("a history must begin with the number of gateways: %w", err)
	}
	for _, part := range parts[1:] {
		var e modelEvent
		_, err := fmt.Sscan(part, &e.kind, &e.target, &e.seconds, &e.pause)
		if err != nil || !slices.Contains(modelEvents, e.kind) {
			return h, fmt.Errorf("the event %q needs one of the kinds %v and three numbers", part, modelEvents)
		}
		h.events = append(h.events, e)
	}
	return h, nil
}

func drawHistory(t *rapid.T) (h history) {
	h.gateways = rapid.SampledFrom([]int{2, 3, 3, 2, 4, 5, 1}).Draw(t, "gateways")
	for _, trait := range modelTraits {
		if rapid.Bool().Draw(t, trait) && rapid.SampledFrom([]bool{false, true, true}).Draw(t, trait) {
			h.traits = append(h.traits, trait)
		}
	}
	h.events = rapid.SliceOfN(rapid.Custom(drawEvent), 2, 10).Draw(t, "events")
	return h
}

func drawEvent(t *rapid.T) modelEvent {
	// rapid prefers small numbers, so the sum of two numbers gives the kinds more equal chances.
	kind := (rapid.Uint32().Draw(t, "kind") + rapid.Uint32().Draw(t, "offset")) % uint32(len(modelEvents))
	return modelEvent{
		kind:    modelEvents[kind],
		target:  rapid.IntRange(0, maxGateways-1).Draw(t, "target"),
		seconds: rapid.SampledFrom([]int{90, 400, 20, 1800, 5}).Draw(t, "seconds"),
		pause:   rapid.SampledFrom([]int{0, 30, 3, 12, 120, 20, 45}).Draw(t, "pause"),
	}
}

// withRestarts returns the history with a restart of the sidecar after each event.
func (h history) withRestarts() history {
	restarting := history{setup: h.setup}
	for _, e := range h.events {
		restart := modelEvent{kind: sidecarRestart, pause: e.pause}
		e.pause = 0
		restarting.events = append(restarting.events, e, restart)
	}
	return restarting
}

// fault is a kind of fault at one ordinal.
type fault struct {
	kind    string
	ordinal int
}

func (w *world) suffers(kind string, ordinal int) bool { return w.now < w.faults[fault{kind, ordinal}] }

// hasFaultEnded reports whether any fault has ended in a given second.
func (w *world) hasFaultEnded(second int) bool {
	return slices.Contains(slices.Collect(maps.Values(w.faults)), second)
}

// happen carries out an event.
func (w *world) happen(e modelEvent) {
	const longestRestlessness = 400
	ordinal := e.target % w.replicas()
	w.log("EVENT %s %d for %d s", e.kind, e.target, e.seconds)
	w.judge.beforeEvent(e)
	switch e.kind {
	case scaling:
		w.scale(e.target + 1)
	case newRevision:
		w.rollOut()
	case sidecarRestart:
		w.startOperator()
	case noRoom, reusedAddress, stranger:
		w.faults[fault{e.kind, 0}] = w.now + e.seconds
	case paused:
		w.faults[fault{paused, 0}] = w.now + e.seconds
		w.setPause(true)
	case restless:
		w.faults[fault{e.kind, ordinal}] = w.now + min(e.seconds, longestRestlessness)
	case crash, backOff, eviction, deadNode, silentNode:
		if pod := w.pods[ordinal]; pod != nil && pod.container != nil {
			w.strike(pod, e)
		}
	default:
		w.faults[fault{e.kind, ordinal}] = w.now + e.seconds
	}
}

// strike carries out an event that concerns a running pod.
func (w *world) strike(pod *modelPod, e modelEvent) {
	switch e.kind {
	case crash:
		w.kill(pod)
	case backOff:
		w.kill(pod)
		pod.restartAt = w.now + backOffTime
	case eviction:
		w.terminate(pod)
	case deadNode:
		w.kill(pod)
		pod.isNodeDead = true
		fallthrough
	case silentNode:
		w.faults[fault{silentNode, pod.ordinal}] = w.now + e.seconds
		if pod.silentSince == 0 {
			pod.silentSince = w.now
		}
	}
}
