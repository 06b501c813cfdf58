// SPDX-License-Identifier: Apache-2.0

package lanes

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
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
			require.ErrorIs(t, err, values.ErrBusy)
			require.NotEqual(t, Small, class)
			require.Equal(t, Ticket{Refused: class}, tickets[i], "a refused reconcile keeps no lane")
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

func TestANamespaceCannotKeepALaneForItself(t *testing.T) {
	clock := clocktesting.NewFakeClock(time.Now())
	lanes := New(clock)
	var greedy, other Ticket
	require.NoError(t, lanes.Enter(&greedy, "greedy", Large))
	require.ErrorIs(t, lanes.Enter(&other, "other", Large), values.ErrBusy)
	lanes.Leave(&greedy)
	require.ErrorIs(t, lanes.Enter(&greedy, "greedy", Large), values.ErrBusy)
	require.NoError(t, lanes.Enter(&other, "other", Large))

	require.ErrorIs(t, lanes.Enter(&greedy, "greedy", Large), values.ErrBusy)
	lanes.Leave(&other)
	clock.Step(reservation)
	assert.NoError(t, lanes.Enter(&other, "other", Large), "the reservation ends if the refused service is deleted")
}
