// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// wantedBy returns what the operator reads from the spec and the files of a front door.
func wantedBy(door histories.Door) traffic.Wanted {
	wanted := traffic.Wanted{Listeners: expose.Listeners{IsComplete: true}, Classes: map[int32]string{}}
	for _, listener := range door.Listeners {
		wanted.Open = append(wanted.Open, int32(listener.Port))
		wanted.Classes[int32(listener.Port)] = "source-" + listener.Protocol
	}
	var spec v1beta3.Expose
	for _, entry := range door.Entries {
		target := int32(entry.Target)
		port := v1beta3.ExposedPort{
			Name: entry.Name, Port: int32(entry.Number), TargetPort: &target, AppProtocol: entry.AppProtocol,
		}
		if entry.Host != "" {
			port.Ingress = &v1beta3.ExposedIngress{Host: entry.Host}
		}
		spec.Ports = append(spec.Ports, port)
		if !slices.Contains(wanted.Open, target) {
			wanted.Unserved = append(wanted.Unserved, target)
		}
	}
	wanted.Entries = expose.Entries(&spec)
	return wanted
}

// revisionOf returns the revision that the operator renders for a front door.
func revisionOf(name string, door histories.Door, record rolloutrecord.Record) rolloutrecord.Revision {
	revision := rolloutrecord.NewRevision(fmt.Appendf(nil, `{"metadata":{"name":%q}}`, name))
	revision.Name = name
	earlier := rolloutrecord.EarlierNeeds(record, revision.Hash)
	revision.Support = traffic.AsStored(traffic.NeedsOf(wantedBy(door), earlier...))
	return revision
}

// requireOldListeners deploys the front doors one after the other, while only the gateways of the first one run. After
// each deployment, the Service must select these gateways, and must send clients only to their listeners.
func requireOldListeners(t *testing.T, doors []histories.Door) {
	t.Helper()
	stable := revisionOf("old", doors[0], rolloutrecord.Record{})
	record := rolloutrecord.Record{Stable: &stable, Desired: stable}
	pods := []rolloutstate.Pod{{Revision: stable.Name, Ready: true}}
	o := rolloutrecord.Observation{Pods: pods, Replicas: 1, Writes: rolloutrecord.AllObjects}
	record, _ = rolloutrecord.Conclude(record, o, rolloutrecord.Answers{})
	for i, door := range doors[1:] {
		revision := revisionOf(fmt.Sprint("new-", door.Listeners), door, record)
		record = rolloutrecord.Next(record, o, &rolloutrecord.Change{Revision: revision, PreviousReplicas: 1})
		record, _ = rolloutrecord.Conclude(record, o, rolloutrecord.Answers{})

		seen := doors[:i+2]
		require.True(t, rolloutrecord.IsArranged(record, o), "%v", seen)
		require.Contains(t, []string{"", stable.Name}, record.Arranged.Selected, "%v", seen)
		require.NotEmpty(t, record.Arranged.Entries, "%v", seen)
		for _, entry := range record.Arranged.Entries {
			require.Contains(t, wantedBy(doors[0]).Open, entry.TargetPort.IntVal, "port %d of %v", entry.Port, seen)
		}
	}
}

func TestAWaitingEntryKeepsWaitingWhenItsListenerMovesBeforeTheSpec(t *testing.T) {
	first := histories.Shape{Ingress: true}.FirstDoor()
	relocated := first.Edit("tls+tls+relocate", 1)
	replaced := relocated.Edit("rename-listener+replace+alias", 3)
	moved := replaced.Edit("move", 4)
	onlyFile := histories.Door{Entries: replaced.Entries, Listeners: moved.Listeners}
	requireOldListeners(t, []histories.Door{first, relocated, replaced, onlyFile, moved})
}

func TestOldGatewaysGetNoClientsOnOtherPortsInAnyOrderOfFileAndSpec(t *testing.T) {
	edits := []string{
		"add", "alias", "move", "replace", "retarget", "renumber", "close", "hand-over", "ingress", "next",
	}
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		draw := func() string { return edits[random.IntN(len(edits))] + "+" + edits[random.IntN(len(edits))] }
		doors := []histories.Door{histories.Shape{Ingress: seed%2 == 0}.FirstDoor()}
		for event := 1; event <= 4; event++ {
			before := doors[len(doors)-1]
			after := before.Edit(draw(), event)
			onlyFile := histories.Door{Entries: before.Entries, Listeners: after.Listeners}
			onlySpec := histories.Door{Entries: after.Entries, Listeners: before.Listeners}
			seenFirst := []histories.Door{onlyFile, onlySpec, after}[random.IntN(3)]
			doors = append(doors, seenFirst, after)
		}
		requireOldListeners(t, doors)
	}
}
