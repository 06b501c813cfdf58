// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Under OrderedReady, the other pods do not exist until the first one is ready.
func TestAFounderThatIsStillStartingHasNotLostItsMajority(t *testing.T) {
	founder := running(1, nil, nil)
	founder.Replicas, founder.Alive, founder.Ready, founder.NeverReady = 3, true, false, true
	start := time.Unix(0, 0)
	clock := clocktesting.NewFakePassiveClock(start)
	patience := peering.NewPatience(clock)
	patience.StartTimeout = 15 * time.Minute
	reasonAfter := func(elapsed time.Duration) peering.Reason {
		clock.SetTime(start.Add(elapsed))
		plan := peering.Decide([]*peering.Gateway{founder}, patience.Timers().Overdue)
		patience.Start(plan.Waits...)
		return plan.Findings[peering.Target{UID: founder.UID, Key: gwd}].Reason
	}
	for _, elapsed := range []time.Duration{0, 14 * time.Minute, 15 * time.Minute} {
		assert.Equal(t, peering.ReasonWaitingForPods, reasonAfter(elapsed), "after %s", elapsed)
	}
	assert.Equal(t, peering.ReasonQuorumLost, reasonAfter(16*time.Minute))
}
