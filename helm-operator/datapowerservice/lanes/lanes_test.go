// SPDX-License-Identifier: Apache-2.0

package lanes

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

func TestALaneHasOneUserAndSmallServicesNeedNone(t *testing.T) {
	random, clock := rand.New(rand.NewPCG(1, 2)), clocktesting.NewFakeClock(time.Now())
	lanes, tickets := New(clock), make([]Ticket, 6)
	for range 10_000 {
		clock.Step(time.Second)
		i, class := random.IntN(len(tickets)), Class(random.IntN(3))
		if random.IntN(2) == 0 {
			lanes.Leave(&tickets[i])
		} else if err := lanes.Enter(&tickets[i], string(rune('a'+i/2)), class); err == nil {
			require.GreaterOrEqual(t, tickets[i].Class(), class)
		} else {
			require.ErrorIs(t, err, kind.ErrBusy)
			require.NotEqual(t, Small, class)
			require.Zero(t, tickets[i], "a refused reconcile keeps no lane")
		}
		var users [Large + 1]int
		for _, ticket := range tickets {
			users[ticket.Class()]++
		}
		for _, class := range []Class{Medium, Large} {
			require.LessOrEqual(t, users[class], 1)
			require.Equal(t, users[class] == 1, lanes.lanes[class].busy)
		}
	}
}

// The greedy namespaces always ask first, and each of them has many services.
func TestANamespaceCannotKeepALaneForItself(t *testing.T) {
	for greedy := 1; greedy <= 5; greedy++ {
		clock := clocktesting.NewFakeClock(time.Now())
		lanes, turns := New(clock), 0
		for modest := (Ticket{}); modest.Class() == Small; turns++ {
			require.LessOrEqual(t, turns, greedy+1, "each other namespace goes first at most once")
			clock.Step(time.Second)
			tickets := make([]Ticket, 10*greedy)
			for i := range tickets {
				_ = lanes.Enter(&tickets[i], fmt.Sprint("greedy-", i%greedy), Large)
			}
			_ = lanes.Enter(&modest, "modest", Large)
			for i := range tickets {
				lanes.Leave(&tickets[i])
			}
		}
	}
}

func TestADeletedServiceLosesItsPlace(t *testing.T) {
	clock := clocktesting.NewFakeClock(time.Now())
	lanes := New(clock)
	var staying, deleted Ticket
	require.NoError(t, lanes.Enter(&staying, "staying", Large))
	require.ErrorIs(t, lanes.Enter(&deleted, "deleted", Large), kind.ErrBusy)
	lanes.Leave(&staying)
	require.ErrorIs(t, lanes.Enter(&staying, "staying", Large), kind.ErrBusy)
	clock.Step(reservation)
	assert.NoError(t, lanes.Enter(&staying, "staying", Large))
}
