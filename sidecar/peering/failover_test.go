// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// listing returns a gateway at 10.0.0.N, started at second N. "1* 2 (3)" are its rows: 1 is the primary, and 3 is down.
func listing(last byte, rows string, changes ...func(*peering.Gateway, *peering.Member)) *peering.Gateway {
	gw, member := running(last, nil, nil), peering.Member{Peers: []string{"10.0.0.1", "10.0.0.2", "10.0.0.3"}}
	for word := range strings.FieldsSeq(rows) {
		member.Rows = append(member.Rows, peering.Row{
			Address: address(strings.Trim(word, "(*)")[0] - '0'), Up: word[0] != '(', Primary: strings.Contains(word, "*"),
		})
	}
	gw.Started = gw.Created
	for _, change := range changes {
		change(gw, &member)
	}
	if gw.Peerings[gwd] = member; rows == "" {
		gw.Peerings, gw.Ready = nil, false
	}
	return gw
}

func stopped(gw *peering.Gateway, _ *peering.Member) { gw.Stopped = true }
func restarted(gw *peering.Gateway, _ *peering.Member) {
	gw.Booting, gw.Started = true, time.Unix(100, 0)
}
func priority0(_ *peering.Gateway, m *peering.Member) { m.NeverPrimary = true }
func noPeers(_ *peering.Gateway, m *peering.Member)   { m.Peers = []string{"10.0.0.9"} }
func cluster(_ *peering.Gateway, m *peering.Member)   { m.Cluster = true }
func wasReset(gw *peering.Gateway, _ *peering.Member) {
	gw.Resets = []peering.Reset{{Domain: gwd.Domain, Peering: gwd.Name, Strategy: peering.StrategyAction, Repeated: true}}
}

func wasRefused(gw *peering.Gateway, _ *peering.Member) {
	gw.Resets = []peering.Reset{{Domain: gwd.Domain, Peering: gwd.Name, Strategy: peering.StrategyAction,
		Refused: true}}
}

// marked gives a gateway a mark that names the primary at 10.0.0.N.
func marked(role gatewaypod.Role, primary byte) func(*peering.Gateway, *peering.Member) {
	return func(gw *peering.Gateway, _ *peering.Member) {
		mark := gatewaypod.Mark{
			Role: role, Primary: address(primary).String(), PrimaryPod: fmt.Sprint("gw-", primary-1),
		}
		gw.Marks = gw.Marks.With(gwd.String(), mark)
	}
}

var asPrimary, asReplica = marked(gatewaypod.Primary, 1), marked(gatewaypod.Replica, 1)

func actions(plan peering.Plan) string {
	var all []string
	for _, promotion := range plan.Promote {
		for _, gw := range promotion.Candidates {
			all = append(all, "promote "+gw.Name)
		}
	}
	for _, target := range plan.Rejoin {
		all = append(all, "rejoin "+string(target.UID))
	}
	for _, reset := range plan.Begin {
		all = append(all, reset.Strategy+" "+string(plan.Next))
	}
	return strings.Join(all, ", ")
}

type gateways = []*peering.Gateway

func TestActionsAfterAllTimeouts(t *testing.T) {
	survivor, holder := listing(3, "(1*) (2) (3)"), listing(3, "(1*) (2) (3)", asReplica)
	held := func(gw *peering.Gateway, _ *peering.Member) { gw.Held = true }
	for _, test := range []struct {
		name, actions string
		gateways      gateways
	}{
		{"the primary's pod is gone", "promote gw-2", gateways{survivor}},
		{"its container has exited", "promote gw-2", gateways{listing(1, "", stopped), survivor}},
		{"its container boots again", "promote gw-2", gateways{listing(1, "", restarted), survivor}},
		{"its node does not report", "", gateways{listing(1, ""), survivor}},
		{"it outlives its pod", "", gateways{listing(2, "1* 2 3"), survivor}},
		{"members of another service reach it", "", gateways{listing(1, "(7*) 8 9 (1)")}},
		{"two silent members may have elected one", "", gateways{listing(2, ""), survivor, listing(4, "")}},
		{"the longest-running is first", "promote gw-1, promote gw-2", gateways{listing(2, "(1*) (2) (3)"), survivor}},
		{"priority 0 is passed over", "promote gw-2", gateways{listing(2, "(1*) (2) (3)", priority0), survivor}},
		{"an empty newcomer is no candidate", "", gateways{listing(3, "(1*) (2) (3)", priority0), listing(4, "(1*) (4)")}},
		{"addresses that are no pod's prove nothing", "", gateways{listing(3, "(7*) (8) (9)")}},
		{"nor is an empty newcomer promoted beside them", "", gateways{listing(3, "(7*) (8) (9)"), listing(4, "(7*)")}},
		{"newcomers rejoin together", "rejoin gw-3, rejoin gw-4", gateways{listing(3, "(1) 3*"), listing(4, "(1*)"), listing(5, "1*")}},
		{"a group with traffic gets no rival", "", gateways{survivor, listing(4, "4* 5"), listing(5, "4* 5")}},
		{"a group without traffic does", "promote gw-2", gateways{survivor, listing(4, "4*", neverReady)}},
		{"a silent replica delays nothing", "promote gw-2", gateways{listing(2, "", asReplica), holder}},
		{"a silent member was asked before", "", gateways{listing(2, "", marked(gatewaypod.Asked, 1)), holder}},
		{"a silent member was the primary", "", gateways{listing(2, "", marked(gatewaypod.Primary, 2)), holder}},
		{"only the silent member has a mark", "", gateways{listing(2, "", asReplica), survivor}},
		{"a mark comes before age", "promote gw-2", gateways{listing(2, "(1*) (2) (3)"), holder}},
		{"a silent container at the mark's address is new", "promote gw-2", gateways{listing(1, ""), holder}},
		{"unless it has a mark itself", "", gateways{listing(1, "", asPrimary), holder}},
		{"a container waits for its sign", "promote gw-2", gateways{listing(1, "", held), survivor}},
		{"two primaries are left alone", "", gateways{listing(3, "(1) 3*"), listing(4, "4* 5"), listing(5, "4* 5")}},
		{"a replica may be disabled", "admin-state gw-1",
			gateways{listing(1, "1* 2"), listing(2, "1* 2 (9)", wasRefused)}},
		{"not if it names no live peer", "", gateways{listing(1, "1* 2"), listing(2, "1* 2 (9)", wasRefused, noPeers)}},
		{"the primary never", "", gateways{listing(1, "1* 2 (9)", wasRefused), listing(2, "1* 2")}},
		{"rows lag behind a dead primary", "", gateways{listing(1, "", stopped), listing(2, "1* 2 3 (9)"), listing(3, "1* 2 3")}},
		{"a cluster is left alone", "", gateways{listing(1, "1* 2 (9)", cluster), listing(2, "1* 2 (9)", cluster)}},
	} {
		t.Run(test.name, func(t *testing.T) { assert.Equal(t, test.actions, actions(peering.Decide(test.gateways, always))) })
	}
}

func TestAMemberThatNamesAnotherPrimaryPreventsAPromotionOnlyIfThatPrimaryMayLead(t *testing.T) {
	for rowsOfNamed, want := range map[string]string{"(1*)": "promote gw-2, promote gw-3", "(2*)": ""} {
		all := gateways{listing(2, rowsOfNamed), listing(3, "(1*) (2) (3)"), listing(4, "(2*) (3) (4)")}
		assert.Equal(t, want, actions(peering.Decide(all, always)), rowsOfNamed)
	}
}

func TestAnElectionGetsItsTime(t *testing.T) {
	clock := clocktesting.NewFakePassiveClock(time.Unix(0, 0))
	patience, all := peering.NewPatience(clock), gateways{listing(3, "(1*) (2) (3)")}
	plan := peering.Decide(all, patience.Timers().Overdue)
	assert.Empty(t, plan.Promote)
	assert.Empty(t, patience.Timers(), "deciding starts no timer")
	patience.Start(plan.Waits...)
	clock.SetTime(time.Unix(5, 0))
	assert.Equal(t, "promote gw-2", actions(peering.Decide(all, patience.Timers().Overdue)))
}

func TestAPromotionAfterALongOutageIsFollowedUp(t *testing.T) {
	clock := clocktesting.NewFakePassiveClock(time.Unix(0, 0))
	patience := peering.NewPatience(clock)
	at := func(second int64, all ...*peering.Gateway) peering.Plan {
		clock.SetTime(time.Unix(second, 0))
		plan := peering.Decide(all, patience.Timers().Overdue)
		patience.Start(plan.Waits...)
		patience.Forget()
		return plan
	}
	survivor := listing(3, "(1*) (2) (3)")
	at(0, listing(1, ""), survivor)
	at(600, survivor) // the user has deleted the pod on the lost node
	plan := at(605, survivor)
	assert.Equal(t, "promote gw-2", actions(plan))
	assert.True(t, plan.Busy, "the candidate may refuse")
	assert.False(t, at(700, survivor).Busy)
}

func TestSilentMembersThatPreventAPromotionAreNamed(t *testing.T) {
	plan := peering.Decide(gateways{listing(2, ""), listing(3, "(1*) (2) (3) (4)"), listing(4, "")}, always)
	message := plan.Findings[peering.Target{UID: "gw-2", Key: gwd}].Message
	assert.Contains(t, message, "kubectl delete pod --force gw-1 gw-3 -n ns")
	assert.NotContains(t, message, "switch-primary", "that could make a second primary")
}

func TestAResetEndsWhenTheMemberListsAllOthers(t *testing.T) {
	for rows, next := range map[string]string{"1*": "", "1* 2": "", "1* 2 3": "action gw-0"} {
		plan := peering.Decide(gateways{listing(1, "1* 2 3 (9)"), listing(2, rows, wasReset), listing(3, "1* 2 3")}, never)
		assert.Equal(t, next, actions(plan), rows)
		assert.Equal(t, next != "", len(plan.Ended) > 0, rows)
		for _, finding := range plan.Findings {
			assert.True(t, finding.Reason == "" || finding.Passing, "a false alarm: %+v", finding)
		}
	}
}

func TestWhatBlocksAnUpdate(t *testing.T) {
	assert.Empty(t, peering.MayEnd(gateways{listing(1, "(1)", cluster), listing(2, "(2)", cluster)}, "gw-0"))
	split := gateways{listing(3, "3*"), listing(4, "4* 5"), listing(5, "4* 5")}
	assert.Contains(t, peering.MayEnd(split, "gw-2"), "last copy")
	finding := peering.Decide(split, always).Findings[peering.Target{UID: "gw-2", Key: gwd}]
	assert.Contains(t, finding.Message, "the groups [gw-2] and [gw-3 gw-4]")
	assert.Contains(t, finding.Message, "to keep only the data of [gw-2], run kubectl delete pod gw-3 gw-4 -n ns")
	assert.Contains(t, finding.Message, "to keep only the data of [gw-3 gw-4], run kubectl delete pod gw-2 -n ns")
	outdated := func(gw *peering.Gateway, _ *peering.Member) { gw.Outdated = true }
	first := gateways{listing(1, "", outdated), listing(2, "", outdated), listing(3, "3*")}
	first[1].Ready = true
	assert.Empty(t, peering.MayEnd(first, "gw-1"), "the update adds the first peering")
}

func TestPriority0NeverTakesOver(t *testing.T) {
	all := gateways{listing(1, "1* 2"), listing(2, "1* 2", priority0)}
	assert.Empty(t, peering.MovesFrom(all, "gw-0"))
	assert.Empty(t, peering.MovesTo(all, "gw-1"))
}

func TestACandidateThatWasOnlyAskedExcludesNoOtherCandidate(t *testing.T) {
	asked := func(gw *peering.Gateway, _ *peering.Member) {
		gw.Marks = gw.Marks.With(gwd.String(), gatewaypod.Mark{Role: gatewaypod.Asked})
	}
	plan := peering.Decide(gateways{listing(2, "(1*) (2) (3)", asked), listing(3, "(1*) (2) (3)")}, always)
	require.Len(t, plan.Promote, 1)
	assert.Len(t, plan.Promote[0].Candidates, 2)
}
