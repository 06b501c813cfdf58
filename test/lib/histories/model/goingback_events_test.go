// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// channel is the value of spec.version that follows the site's channel.
const channel = "approved"

// release has the inputs that only the histories of going back change. It is empty in all other histories.
type release struct {
	// renewal identifies the content of a Secret. With hasBadSecret, a gateway fails the gate's requests.
	renewal      int
	hasBadSecret bool
	// specVersion is the [channel] or an exact version, and channel is the version that the site gives that channel.
	specVersion, channel string
	firmware             string
	// clientPort is the port of an entry of spec.expose, or 0. It changes no pod.
	clientPort int
}

func (r release) resolved() string {
	if r.specVersion == channel {
		return r.channel
	}
	return r.specVersion
}

// These events happen only in the histories of going back.
const (
	renew    histories.Kind = "renew"
	badRenew histories.Kind = "bad-renew"
	// moveChannel gives the channel a new firmware. pinChannel writes that firmware into the spec, and pinRunning
	// writes the firmware that the gateways have.
	moveChannel histories.Kind = "move-channel"
	pinChannel  histories.Kind = "pin-channel"
	pinRunning  histories.Kind = "pin-running"
	// upgrade writes a new exact version into the spec.
	upgrade histories.Kind = "upgrade"
	// restart is kubectl rollout restart.
	restart histories.Kind = "restart"
	// moveClientPort edits only spec.expose.
	moveClientPort histories.Kind = "move-client-port"
	// removeMistake is an edit that removes the mistake with which the first release has served.
	removeMistake histories.Kind = "remove-mistake"
)

var (
	// harmlessKinds are drawn for every service. Without the gate, a bad file is blocked or becomes stable.
	harmlessKinds = []histories.Kind{
		histories.GoodFile, histories.GoodSpec, histories.Values, histories.Pin, histories.HoldSite,
		histories.ReleaseSite, histories.Pause, histories.Resume,
		renew, moveChannel, moveChannel, pinChannel, pinRunning, upgrade, restart, moveClientPort, histories.BadFile,
		removeMistake, removeMistake,
	}
	// harmfulKinds are drawn only if a gate rejects them.
	harmfulKinds = []histories.Kind{histories.BadFile, histories.BadResponse, histories.BadValues, badRenew}
	// editKinds may be undone before the operator has seen them, or while they roll out.
	editKinds = []histories.Kind{histories.GoodFile, histories.GoodSpec, histories.BadFile, upgrade, removeMistake}
)

// drawChanges returns what happens before an undo. The system comes to rest after each event but the last.
func drawChanges(seed uint64) histories.History {
	random := rand.New(rand.NewPCG(seed, 2))
	isGated := random.IntN(3) > 0
	h := histories.History{Shape: histories.Shape{
		Replicas: 2 + random.IntN(2), Gate: isGated, Requests: isGated, Held: random.IntN(3) == 0,
	}}
	kinds := harmlessKinds
	if isGated {
		kinds = slices.Concat(harmlessKinds, harmfulKinds)
	}
	for range 1 + random.IntN(6) {
		h.Events = append(h.Events, histories.Event{Kind: kinds[random.IntN(len(kinds))], Wait: histories.UntilQuiet})
	}
	waits := []histories.Wait{histories.UntilQuiet, histories.Briefly, histories.UntilPod, histories.UntilReady}
	last := &h.Events[len(h.Events)-1]
	if slices.Contains(editKinds, last.Kind) {
		last.Wait = append(waits, histories.NoWait)[random.IntN(len(waits)+1)]
	} else if last.Kind == renew || last.Kind == restart {
		last.Wait = waits[random.IntN(len(waits))]
	}
	return h
}

// changeRelease carries out the events above. [system.carryOut] must follow.
func (s *system) changeRelease(kind histories.Kind) {
	newVersion := fmt.Sprint("10.6.0.", s.now)
	switch kind {
	case renew, badRenew:
		s.inputs.renewal, s.inputs.hasBadSecret = s.now, kind == badRenew
	case moveClientPort:
		s.inputs.clientPort = s.now
	case removeMistake:
		s.inputs.file, s.inputs.hasIdleMistake = s.now, false
	case moveChannel:
		s.inputs.channel = newVersion
	case pinChannel:
		s.inputs.specVersion = s.inputs.channel
	case pinRunning:
		s.inputs.specVersion = s.pods[0].inputs.firmware
	case upgrade:
		s.inputs.specVersion = newVersion
	case restart:
		if !s.paused && !s.set.plan.Verdict.Rejected() { // The plugin refuses the restart otherwise.
			s.set.restartedAt = numberText(s.now)
			s.set.Generation++
		}
	default:
	}
}
