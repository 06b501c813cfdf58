// SPDX-License-Identifier: Apache-2.0

package lanes

import (
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/utils/clock"
)

func TestOnlyABusyLargeLaneLimitsTheGarbage(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	current := func() int {
		percent := debug.SetGCPercent(100)
		debug.SetGCPercent(percent)
		return percent
	}
	const off = -1
	for configured, expected := range map[int]int{100: largeGCPercent, 400: largeGCPercent, 10: 10, off: off} {
		debug.SetGCPercent(configured)
		lanes := New(clock.RealClock{})
		var medium, large, refused Ticket
		require.NoError(t, lanes.Enter(&medium, "a", Medium))
		assert.Equal(t, configured, current())
		require.NoError(t, lanes.Enter(&large, "b", Large))
		require.Error(t, lanes.Enter(&refused, "c", Large))
		lanes.Leave(&refused)
		lanes.Leave(&medium)
		assert.Equal(t, expected, current())
		lanes.Leave(&large)
		assert.Equal(t, configured, current())
	}
}
