// SPDX-License-Identifier: Apache-2.0

package monitortest

import (
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Lists reports whether a gateway lists an address among its peers.
func (s *Service) Lists(pod, address string) bool {
	for _, member := range s.Instance(pod).Members() {
		for _, row := range member.Rows() {
			if row.Address == address {
				return true
			}
		}
	}
	return false
}

// CheckWork requires that each work followed an event, but not before the pods were quiet for the debounce, and
// that no gateway without stale peers was reset.
func (s *Service) CheckWork(debounce time.Duration) {
	s.Helper()
	works, states := 0, s.States()
	for i, now := range states {
		assert.Equal(s, now.WorkPending, now.LastEvent != "", "%+v", now)
		if i == 0 || !now.WorkInProgress || states[i-1].WorkInProgress {
			continue
		}
		works++
		if assert.True(s, states[i-1].WorkPending, "work without an event:\n%v", states[:i+1]) {
			event, err := time.Parse(time.RFC3339, states[i-1].LastEvent)
			require.NoError(s, err)
			assert.GreaterOrEqual(s, now.At.Sub(event), debounce)
		}
	}
	assert.Positive(s, works)
	for _, reset := range s.fleet.Resets(s.Namespace, "gw") {
		assert.NotEmpty(s, reset.Stale, "needless: %+v", reset)
	}
}

// CheckPrimariesLast requires that no primary was reset while another gateway of its peering listed stale peers.
// It holds for sure only if no more than one pod goes: another one's address may become stale in the moment of the
// reset.
func (s *Service) CheckPrimariesLast() {
	s.Helper()
	for _, reset := range s.fleet.Resets(s.Namespace, "gw") {
		if reset.Primary {
			assert.Empty(s, reset.Others, "another could have been reset first: %+v", reset)
		}
	}
}
