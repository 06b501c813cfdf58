// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Disabling a peering erases the member's data, and only the primary can send the data again.
func TestAMemberIsDisabledOnlyIfAnInspectedPrimaryServes(t *testing.T) {
	const healthy = "1* 2 3 4 5"
	for name, c := range map[string]struct {
		change  func(primary *peering.Gateway)
		actions string
	}{
		"the primary serves":            {func(*peering.Gateway) {}, peering.StrategyAdminState + " gw-1"},
		"the primary was not inspected": {func(gw *peering.Gateway) { gw.Peerings = nil }, ""},
		"the primary is terminating":    {func(gw *peering.Gateway) { gw.Terminating = true }, ""},
		"the primary is not running":    {func(gw *peering.Gateway) { gw.Running = false }, ""},
	} {
		// With five members, the quorum is no reason to wait.
		all := gateways{
			listing(1, healthy), listing(2, healthy+" (9)", wasRefused),
			listing(3, healthy), listing(4, healthy), listing(5, healthy),
		}
		c.change(all[0])
		assert.Equal(t, c.actions, actions(peering.Decide(all, always)), name)
	}
}
