// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func leaving(gw *peering.Gateway, _ *peering.Member) { gw.Terminating = true }

func wasRestarted(gw *peering.Gateway, _ *peering.Member) {
	gw.Resets = []peering.Reset{{Domain: gwd.Domain, Peering: gwd.Name, Strategy: peering.StrategyAdminState}}
}

func leftDisabled(gw *peering.Gateway, m *peering.Member) {
	wasRestarted(gw, m)
	m.Disabled, m.Rows = true, nil
}

func TestAPeeringIsFoundedAgainOnlyIfNoMemberMayHaveData(t *testing.T) {
	stranded := func(last byte, changes ...func(*peering.Gateway, *peering.Member)) *peering.Gateway {
		return listing(last, "(9*)", changes...)
	}
	for _, test := range []struct {
		name      string
		gateways  gateways
		restarted int
	}{
		{"all members are stranded", gateways{stranded(1), stranded(2)}, 2},
		{"another gateway still boots", gateways{stranded(1), stranded(2), listing(3, "", restarted)}, 0},
		{"a member has priority 0", gateways{stranded(1), stranded(2, priority0)}, 2},
		{"a member ran beside the primary", gateways{stranded(1), stranded(2, asReplica)}, 0},
		{"a member lists itself and a replica", gateways{stranded(1), listing(2, "(9*) (2) (8)")}, 0},
		{"a member was reset", gateways{stranded(1), stranded(2, wasReset)}, 0},
		{"a gateway does not respond", gateways{stranded(1), stranded(2), listing(3, "")}, 0},
		{"a gateway terminates", gateways{stranded(1), stranded(2), stranded(3, leaving)}, 0},
		{"the members do not name each other", gateways{stranded(1, noPeers), stranded(2, noPeers)}, 0},
		{"the restart had no effect", gateways{stranded(1, wasRestarted), stranded(2, wasRestarted)}, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			assert.Len(t, peering.Decide(test.gateways, always).Rejoin, test.restarted)
			assert.Empty(t, peering.Decide(test.gateways, never).Rejoin, "the promotion is tried first")
		})
	}
}

func TestTheFounderIsEnabledFirst(t *testing.T) {
	enabled := func(overdue func(peering.Wait) bool, all ...*peering.Gateway) []types.UID {
		return slices.Sorted(maps.Keys(peering.Decide(all, overdue).Enable))
	}
	first, second := listing(1, "(9*)", leftDisabled), listing(2, "(9*)", leftDisabled)
	assert.Equal(t, []types.UID{"gw-0"}, enabled(never, first, second))
	assert.Equal(t, []types.UID{"gw-1"}, enabled(never, listing(1, "1*", wasRestarted), second))
	assert.Equal(t, []types.UID{"gw-0", "gw-1"}, enabled(always, first, second), "no peering stays disabled")
	assert.Empty(t, enabled(never, listing(1, "", wasRestarted), second), "the silent gw-0 may have founded the group")
	unnamed := listing(2, "(9*)", leftDisabled, noPeers)
	assert.Equal(t, []types.UID{"gw-1"}, enabled(never, first, unnamed), "gw-1 would not find gw-0")
}
