// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clocktesting "k8s.io/utils/clock/testing"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// unknownRole makes the role in the row of 10.0.0.N unknown.
func unknownRole(last byte) func(*peering.Gateway, *peering.Member) {
	return func(_ *peering.Gateway, m *peering.Member) {
		at := slices.IndexFunc(m.Rows, func(row peering.Row) bool { return row.Address == address(last) })
		m.Rows[at].Primary, m.Rows[at].RoleUnknown = false, true
	}
}

// changes returns everything that the operator may do to the gateways after all timeouts.
func changes(all gateways) []string {
	found := strings.Split(actions(peering.Decide(all, always)), ", ")
	for _, gw := range all {
		if peering.MayEnd(all, gw.UID) == "" {
			found = append(found, "delete "+gw.Name)
		}
		if cause := peering.BlockingDisconnection(all, gw.UID); cause != nil && cause.Deletable {
			found = append(found, "advise to delete "+cause.Member.Name)
		}
		for _, move := range slices.Concat(peering.MovesFrom(all, gw.UID), peering.MovesTo(all, gw.UID)) {
			found = append(found, "switch to "+move.To.Name)
		}
	}
	return slices.DeleteFunc(found, func(change string) bool { return change == "" })
}

// drawGateway returns the gateway at 10.0.0.N with any view of the addresses 1 to 4. It names at most one primary.
func drawGateway(t *rapid.T, last byte) *peering.Gateway {
	primary := rapid.SampledFrom([]string{"1", "1", "1", "2", "4", ""}).Draw(t, "primary")
	var rows []string
	for _, peer := range []string{"1", "2", "3", "4"} {
		if peer == primary {
			peer += "*"
		}
		rows = append(rows, rapid.SampledFrom([]string{peer, peer, "(" + peer + ")", ""}).Draw(t, "row"))
	}
	gw := listing(last, strings.Join(rows, " "))
	if gw.Ready = rapid.Bool().Draw(t, "ready"); rapid.Bool().Draw(t, "reset") {
		wasReset(gw, nil)
	}
	if rapid.Bool().Draw(t, "marked") {
		asReplica(gw, nil)
	}
	return gw
}

// hideValue replaces one value that a gateway reports by an unknown value.
func hideValue(t *rapid.T, gw *peering.Gateway) {
	member := gw.Peerings[gwd]
	kind := rapid.SampledFrom([]string{"role", "role", "link", "state"}).Draw(t, "kind")
	if kind == "state" || len(member.Rows) == 0 {
		member.StateUnknown = true
	} else if row := &member.Rows[rapid.IntRange(0, len(member.Rows)-1).Draw(t, "at")]; kind == "role" {
		row.Primary, row.RoleUnknown = false, true
	} else {
		row.Up, row.LinkUnknown = false, true
	}
	gw.Peerings[gwd] = member
}

func TestAnUnknownValueAllowsNoChangeThatTheTrueValueForbids(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		for range 20 { // Few random views allow a change at all.
			all := gateways{drawGateway(t, 1), drawGateway(t, 2), drawGateway(t, 3)}
			all = all[rapid.IntRange(0, 2).Draw(t, "gone"):]
			allowed := changes(all)
			hideValue(t, rapid.SampledFrom(all).Draw(t, "gateway"))
			require.Subset(t, allowed, changes(all))
		}
	})
}

func TestNothingIsChangedWhileAnyMemberHasAnUnknownRole(t *testing.T) {
	all := gateways{listing(1, "1* 2 3"), listing(2, "1* 2 3 (9)"), listing(3, "1* 2 3")}
	assert.Subset(t, changes(all), []string{"action gw-1", "switch to gw-1", "delete gw-2"})
	all[2] = listing(3, "1* 2 3", unknownRole(3))
	assert.Empty(t, changes(all))
}

func TestANewcomerThatListsOnlyAnUnknownRoleIsNotTakenForMisconfigured(t *testing.T) {
	plan := peering.Decide(gateways{listing(4, "(1*)", unknownRole(1))}, always)
	assert.Equal(t, peering.ReasonStateUnknown, plan.Findings[peering.Target{UID: "gw-3", Key: gwd}].Reason)
}

func TestAnUnknownRoleIsAwaitedAndThenReported(t *testing.T) {
	clock := clocktesting.NewFakePassiveClock(time.Unix(0, 0))
	patience, all := peering.NewPatience(clock), gateways{listing(3, "(1*) (2) (3)", unknownRole(1))}
	for _, second := range []int64{0, 59, 60, 3600} {
		clock.SetTime(time.Unix(second, 0))
		plan := peering.Decide(all, patience.Timers().Overdue)
		patience.Start(plan.Waits...)
		patience.Forget()
		finding := plan.Findings[peering.Target{UID: "gw-2", Key: gwd}]
		assert.Empty(t, actions(plan))
		assert.Equal(t, peering.ReasonStateUnknown, finding.Reason)
		assert.Regexp(t, "pod gw-2 reports an unknown role for 10.0.0.1.*switch-primary", finding.Message)
		assert.Equal(t, second < 60, finding.Passing, second)
		assert.Equal(t, second < 60, plan.Busy, "the status is written when the plan is no longer busy")
	}
}

func TestTheRoleOfADeadReplicaDelaysNoRepair(t *testing.T) {
	stale := gateways{listing(1, "1* 2"), listing(2, "1* 2 (9)", unknownRole(9))}
	assert.Equal(t, "action gw-1", actions(peering.Decide(stale, never)))
	survivor := gateways{listing(3, "(1*) (2) (3)", unknownRole(2))}
	assert.Equal(t, "promote gw-2", actions(peering.Decide(survivor, always)))
}

func TestAnUnknownValueDelaysNoOtherPeering(t *testing.T) {
	objects := []gateway.GatewayPeering{
		{Name: "role", EnablePeerGroup: true}, {Name: "link", EnablePeerGroup: true},
		{Name: "state", EnablePeerGroup: true, StateUnknown: true},
	}
	rows := []gateway.PeeringStatus{
		{Name: "role", Address: "10.0.0.2", LinkStatus: "ok", RoleUnknown: true},
		{Name: "link", Address: "10.0.0.2", LinkStatus: "syncing"},
	}
	all := gateways{listing(1, "1* 2"), listing(2, "1* 2 (9)")}
	maps.Copy(all[1].Peerings, peering.MembersOf("other", objects, rows))
	plan := peering.Decide(all, never)
	assert.Equal(t, "action gw-1", actions(plan))
	for _, object := range objects {
		target := peering.Target{UID: "gw-1", Key: peering.Key{Domain: "other", Name: object.Name}}
		assert.Equal(t, peering.ReasonStateUnknown, plan.Findings[target].Reason, object.Name)
	}
}

func TestANewMemberWithAnUnknownRoleBlocksNeitherItsReplacementNorASwitchover(t *testing.T) {
	all := gateways{listing(1, "1* 2 (3)"), listing(2, "1* 2 (3)"), listing(3, "(1) (2) 3", unknownRole(3))}
	neverReady(all[2], nil)
	assert.ElementsMatch(t, []string{"delete gw-2", "switch to gw-1"}, slices.Compact(slices.Sorted(
		slices.Values(changes(all)))))

	all[0], all[1] = listing(1, "1* 2"), listing(2, "1* 2")
	all[2].Started = all[0].Started.Add(-time.Hour)
	assert.NotContains(t, changes(all), "delete gw-2", "an older member may have data of its own")
}
