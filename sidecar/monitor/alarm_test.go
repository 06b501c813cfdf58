// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// after reconciles the monitor when some time has passed.
func (s *single) after(elapsed time.Duration) {
	s.Helper()
	clock := s.r.Clock.(*clocktesting.FakePassiveClock)
	clock.SetTime(clock.Now().Add(elapsed))
	s.reconcile()
}

// events returns the events since the last call.
func (s *single) events() (recorded []string) {
	for queue := s.r.Recorder.(*events.FakeRecorder).Events; len(queue) > 0; {
		recorded = append(recorded, <-queue)
	}
	return recorded
}

func TestPeeringIsNotHealthyWithoutAPrimaryButOnlyALastingFaultIsAnAlarm(t *testing.T) {
	for reason, rows := range map[string]string{
		"QuorumLost":         ownReplica + "," + deadPrimary,
		"GatewayUnreachable": noResponse,
	} {
		t.Run(reason, func(t *testing.T) {
			s := newSingle(t, pausedService(), interceptor.Funcs{}, ownPrimary)
			s.reconcile()
			assert.Equal(t, "True NoStalePeers", s.health())

			s.rows.Store(rows)
			s.after(time.Hour)
			assert.Equal(t, "Unknown "+reason, s.health())
			version := s.monitor.ResourceVersion
			s.after(time.Second)
			assert.Equal(t, version, s.monitor.ResourceVersion, "the status is written once")

			s.rows.Store(ownPrimary)
			s.after(time.Second)
			assert.Equal(t, "True NoStalePeers", s.health())
			assert.Empty(t, s.events())

			s.rows.Store(rows)
			s.after(time.Hour)
			s.after(time.Minute)
			s.after(time.Minute)
			assert.Equal(t, "False "+reason, s.health())
			if recorded := s.events(); assert.Len(t, recorded, 1) {
				assert.Contains(t, recorded[0], "Warning "+reason)
			}
		})
	}
}
