// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Redis names a silent replica for a minute, and each reset in that minute learns the replica's address again.
func TestTheLastResetWaitsUntilThePrimaryHasDroppedASilentReplica(t *testing.T) {
	const replicationTimeout = time.Minute
	replica := running(2, []byte{1}, []byte{9})
	replica.Resets = []peering.Reset{{Domain: gwd.Domain, Peering: gwd.Name, Strategy: peering.StrategyAction}}
	members := []*peering.Gateway{running(1, []byte{2}, []byte{9}), replica}
	start := time.Unix(0, 0)
	clock := clocktesting.NewFakePassiveClock(start)
	patience := peering.NewPatience(clock)
	resetsAfter := func(elapsed time.Duration) []peering.Reset {
		clock.SetTime(start.Add(elapsed))
		plan := peering.Decide(members, patience.Timers().Overdue)
		patience.Start(plan.Waits...)
		return plan.Begin
	}

	for elapsed := time.Duration(0); elapsed <= replicationTimeout; elapsed += time.Second {
		require.Empty(t, resetsAfter(elapsed), "after %s", elapsed)
	}

	last := resetsAfter(replicationTimeout + 10*time.Second)
	require.Len(t, last, 1)
	assert.True(t, last[0].Repeated)
}

func TestAPeerThatIsLostBetweenTwoResetsGetsItsOwnAttempts(t *testing.T) {
	const first, second = 9, 8
	replica := running(2, []byte{1}, []byte{second, first})
	replica.Resets = []peering.Reset{
		{Domain: gwd.Domain, Peering: gwd.Name, Strategy: peering.StrategyAction, Stale: address(first).String()},
	}
	repeated := peering.Decide(gateways{running(1, []byte{2}, nil), replica}, always).Begin
	require.Len(t, repeated, 1)
	require.True(t, repeated[0].Repeated)

	replica = running(2, []byte{1}, []byte{second})
	replica.Resets = repeated
	next := peering.Decide(gateways{running(1, []byte{2}, nil), replica}, never)
	assert.Equal(t, repeated, next.Ended[replica.UID])
	require.Len(t, next.Begin, 1)
	assert.False(t, next.Begin[0].Repeated)
}
