// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEditsOfTheFrontDoorCombine(t *testing.T) {
	first := Shape{Ingress: true}.FirstDoor()
	door := first.Edit("replace+tls", 1)
	moved := Entry{Port{"web-8081", 1, 8081, HTTPS, 0}, Publication{"web.example.com", Ingress, Passthrough}}
	assert.Equal(t, []Entry{moved}, door.Entries)
	assert.Equal(t, Listeners("8080/http 8081/https"), ListenersOf(door.Listeners...))
	assert.Equal(t, first, first.Edit("add+retire", 1))
	assert.Equal(t, first, first.Edit("remove+retire+close", 1), "the last entry stays")
}

func TestTheGeneratorDrawsEveryEditAndOnlyValidFrontDoors(t *testing.T) {
	drawn := map[string]bool{}
	for seed := range uint64(1000) {
		h := Generate(seed)
		door := h.Shape.FirstDoor()
		for i, event := range h.Events {
			if !event.Kind.editsDoor() {
				continue
			}
			door = door.Edit(event.Subject, i+1)
			requireValid(t, door)
			for name := range strings.SplitSeq(event.Subject, "+") {
				drawn[name] = true
			}
		}
	}
	assert.Len(t, drawn, len(doorEdits))
}

func requireValid(t *testing.T, door Door) {
	served, _ := door.split()
	require.NotEmpty(t, served, door)
	for _, entry := range served {
		require.True(t, ListenersOf(door.Listeners...).serve(entry), door)
	}
	taken := map[string]bool{}
	for _, entry := range door.Entries {
		for _, key := range []string{entry.Name, fmt.Sprint(entry.Number), entry.address()} {
			require.False(t, taken[key], door)
			taken[key] = true
		}
	}
}

func TestShrinkDropsTheEditsThatTheFailureDoesNotNeed(t *testing.T) {
	h, err := Parse("replicas=1: ports=add+tls+rename/quiet")
	require.NoError(t, err)
	fails := func(h History) bool { return strings.Contains(h.String(), "tls") }
	assert.Equal(t, "replicas=1: ports=tls/quiet", Shrink(h, 100, fails).String())
}
