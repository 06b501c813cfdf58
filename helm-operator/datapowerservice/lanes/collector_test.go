// SPDX-License-Identifier: Apache-2.0

package lanes

import (
	"math"
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/utils/clock"
)

const configured int64 = 460 << 20

func TestOnlyABusyLargeLaneLowersTheMemoryLimit(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(configured))
	current := func() int64 { return debug.SetMemoryLimit(-1) }
	lanes := New(clock.RealClock{})
	var medium, large, refused Ticket
	require.NoError(t, lanes.Enter(&medium, "a", Medium))
	assert.Equal(t, configured, current())
	require.NoError(t, lanes.Enter(&large, "b", Large))
	require.Error(t, lanes.Enter(&refused, "c", Large))
	lanes.Leave(&refused)
	lanes.Leave(&medium)
	assert.Less(t, current(), configured)
	lanes.Leave(&large)
	assert.Equal(t, configured, current())
}

func TestManyServicesKeepTheConfiguredLimit(t *testing.T) {
	assert.Equal(t, configured, limitFor(configured, 100<<20))
	assert.Greater(t, limitFor(8<<30, 1<<30), int64(2<<30), "a raised limit")
	assert.Equal(t, int64(100<<20), limitFor(100<<20, 0), "a lowered limit")
}

// The alert DataPowerOperatorMemoryHigh compares the memory of the process with the present limit.
func TestARaisedOrAbsentLimitLosesOnlyTheReserve(t *testing.T) {
	const live, absent = 20 << 20, math.MaxInt64
	for _, limit := range []int64{configured, 2 << 30, absent} {
		assert.Equal(t, limit-(80<<20), limitFor(limit, live))
	}
}
