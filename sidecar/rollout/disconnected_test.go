// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"net/netip"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

func TestAStoppedRolloutAdvisesDeletingOnlyADisconnectedPodWithoutData(t *testing.T) {
	address := func(ordinal int) netip.Addr { return netip.AddrFrom4([4]byte{10, 0, 0, byte(ordinal + 1)}) }
	member := func(rows ...peering.Row) map[peering.Key]peering.Member {
		return map[peering.Key]peering.Member{{Domain: "shop", Name: "sessions"}: {Rows: rows}}
	}
	working := member(peering.Row{Address: address(0), Up: true, Primary: true},
		peering.Row{Address: address(1), Up: true})
	const cause = "pod gw-2 is not connected to the primary of peering shop/sessions in pod gw-0"
	for name, test := range map[string]struct {
		// old is what gw-0 and gw-1 report, and updated is what gw-2 reports.
		old, updated   map[peering.Key]peering.Member
		cause, deleted string
	}{
		"its peering has not started": {working, member(), cause, "gw-2 -n shop"},
		"it cannot reach the primary": {
			working, member(peering.Row{Address: address(0), Primary: true}), cause, "gw-2 -n shop",
		},
		"it has a group of its own": {
			working, member(peering.Row{Address: address(2), Up: true, Primary: true}), cause, "",
		},
		"it may have the data of a lost primary": {
			working, member(peering.Row{Address: address(2), Offset: 9000},
				peering.Row{Address: address(8), Primary: true}),
			cause, "",
		},
		"it was not inspected": {working, nil, cause, ""},
		"there is no primary":  {member(), member(), "peering shop/sessions has no quorum", ""},
	} {
		t.Run(name, func(t *testing.T) {
			state := stateOf(old, old, latest)
			state.Overdue = func(peering.Wait) bool { return true }
			for ordinal, gw := range state.Gateways {
				gw.Address, gw.Outdated, gw.Peerings = address(ordinal), ordinal < 2, test.old
			}
			for _, pod := range state.Pods {
				pod.Namespace = "shop"
			}
			state.Gateways[2].Peerings = test.updated
			step := rollout.Decide(state)
			assert.True(t, step.Stopped)
			assert.Regexp(t, "^"+test.cause, step.Message)
			deleted := ""
			for _, match := range regexp.MustCompile(`delete pod ([\w -]+)`).FindAllStringSubmatch(step.Message, -1) {
				deleted += match[1]
			}
			assert.Equal(t, test.deleted, deleted, step.Message)
			assert.Regexp(t, `kubectl describe dpm \S* -n shop`, step.Message)
		})
	}
}
