// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
)

func TestEndlessEventsDelayTheWorkByTenPeriodsOrAMinute(t *testing.T) {
	for quiet, limit := range map[time.Duration]time.Duration{
		time.Second: time.Minute, 10 * time.Second: 100 * time.Second, time.Minute: 10 * time.Minute,
	} {
		events := &podEvents{first: noon}
		leftAt := func(elapsed time.Duration) time.Duration {
			events.notify(noon.Add(elapsed))
			_, left := events.newest(v1beta2.DataPowerMonitorStatus{}, quiet, noon.Add(elapsed))
			return left
		}
		assert.Equal(t, quiet, leftAt(limit-quiet), "each event restarts the wait")
		assert.Equal(t, quiet/2, leftAt(limit-quiet/2))
		assert.Zero(t, leftAt(limit))
		events.forget(noon.Add(limit))
		assert.Zero(t, leftAt(limit+time.Second), "the pods count as quiet until the work ends")
	}
}
