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
