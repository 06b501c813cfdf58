package peering_test

import (
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

var gwd = peering.Key{Domain: "apiconnect", Name: "gwd"}

func address(last byte) netip.Addr { return netip.AddrFrom4([4]byte{10, 0, 0, last}) }

// running returns a gateway at 10.0.0.N that lists other addresses: connected ones, and then those without a connection. The
// gateway at 10.0.0.1 is the primary.
func running(last byte, connected, down []byte) *peering.Gateway {
	member := peering.Member{Peers: []string{"10.0.0.1"}, Rows: []peering.Row{{Address: address(last), Up: true, Primary: last == 1}}}
	for _, other := range connected {
		member.Rows = append(member.Rows, peering.Row{Address: address(other), Up: true, Primary: other == 1, Offset: int64(other)})
	}
	for _, other := range down {
		member.Rows = append(member.Rows, peering.Row{Address: address(other)})
	}
	name := "gw-" + string(rune('0'+last-1))
	return &peering.Gateway{
		Namespace: "ns", Service: "gw", Alive: true,
		Name: name, UID: types.UID(name), Address: address(last), Ready: true, Running: true, Created: time.Unix(int64(last), 0),
		Peerings: map[peering.Key]peering.Member{gwd: member},
	}
}

func never(peering.Wait) bool  { return false }
func always(peering.Wait) bool { return true }

func TestDecide(t *testing.T) {
	tests := map[string]struct {
		gateways []*peering.Gateway
		overdue  func(peering.Wait) bool
		// next is the gateway that is reset, and reasons are those of the others.
		next    types.UID
		reasons map[types.UID]peering.Reason
	}{
		"healthy gateways are left alone": {
			gateways: []*peering.Gateway{running(1, []byte{2, 3}, nil), running(2, []byte{1, 3}, nil), running(3, []byte{1, 2}, nil)},
		},
		"an address of no pod is stale, and the primary is reset last": {
			gateways: []*peering.Gateway{running(1, []byte{2, 3}, []byte{9}), running(2, []byte{1, 3}, []byte{9}), running(3, []byte{1, 2}, nil)},
			next:     "gw-1", reasons: map[types.UID]peering.Reason{"gw-0": peering.ReasonStalePeers, "gw-1": peering.ReasonStalePeers},
		},
		"a terminating pod keeps its address": {
			gateways: []*peering.Gateway{
				running(1, []byte{2, 3}, []byte{4}), running(2, []byte{1, 3}, nil), running(3, []byte{1, 2}, nil),
				{Name: "gw-3", UID: "gw-3", Address: address(4), Terminating: true},
			},
			reasons: map[types.UID]peering.Reason{"gw-0": peering.ReasonLinkDown},
		},
		"a pod without an address stops no reset": {
			gateways: []*peering.Gateway{running(1, []byte{2, 3}, []byte{9}), running(2, []byte{1, 3}, nil), running(3, []byte{1, 2}, nil), {Name: "gw-3", UID: "gw-3"}},
			next:     "gw-0", reasons: map[types.UID]peering.Reason{"gw-0": peering.ReasonStalePeers},
		},
		"a reset that would take the quorum away waits": {
			gateways: []*peering.Gateway{
				running(1, []byte{2}, []byte{9}), running(2, []byte{1}, []byte{9}),
				{Name: "gw-2", UID: "gw-2", Address: address(3), Running: true, Ready: true},
			},
			overdue: always,
			reasons: map[types.UID]peering.Reason{"gw-0": peering.ReasonStalePeers, "gw-1": peering.ReasonQuorumAtRisk},
		},
		"two gateways can never spare one, so a reset needs only that both are connected": {
			gateways: []*peering.Gateway{running(1, []byte{2}, nil), running(2, []byte{1}, []byte{9})},
			next:     "gw-1", reasons: map[types.UID]peering.Reason{"gw-1": peering.ReasonStalePeers},
		},
		"a gateway that does not list itself says nothing about others": {
			gateways: []*peering.Gateway{func() *peering.Gateway {
				gw := running(1, nil, []byte{9})
				gw.Address = address(8)
				return gw
			}()},
			reasons: map[types.UID]peering.Reason{"gw-0": peering.ReasonBadAnswer},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			if test.overdue == nil {
				test.overdue = never
			}
			plan := peering.Decide(test.gateways, test.overdue)
			assert.Equal(t, test.next, plan.Next)
			found := map[types.UID]peering.Reason{}
			for target, finding := range plan.Findings {
				if finding.Reason != "" {
					found[target.UID] = finding.Reason
				}
			}
			if test.reasons == nil {
				test.reasons = map[types.UID]peering.Reason{}
			}
			assert.Equal(t, test.reasons, found)
		})
	}
}

func TestAGatewayThatOutlivesItsPodWillLeaveAStalePeer(t *testing.T) {
	gateways := []*peering.Gateway{running(1, []byte{2}, nil), running(2, []byte{1}, nil)}
	assert.False(t, peering.Decide(gateways, never).Outlived)
	gateways[1] = running(2, []byte{1, 9}, nil)
	assert.True(t, peering.Decide(gateways, never).Outlived)
}

func TestResetsEscalate(t *testing.T) {
	reset := peering.Reset{Domain: "apiconnect", Peering: "gwd", Strategy: peering.StrategyAction}
	repeated := reset
	repeated.Repeated = true
	tests := map[string]struct {
		before  peering.Reset
		overdue func(peering.Wait) bool
		begin   string
		reason  peering.Reason
	}{
		"a reset gets time to have an effect":          {reset, never, "", peering.ReasonStalePeers},
		"an accepted action erases nothing":            {repeated, always, "", peering.ReasonResetFailed},
		"the action may have been lost":                {reset, always, peering.StrategyAction, peering.ReasonStalePeers},
		"a refused action is followed at once":         {peering.Reset{Domain: "apiconnect", Peering: "gwd", Strategy: "action", Refused: true}, never, peering.StrategyAdminState, peering.ReasonStalePeers},
		"when nothing has an effect, the user is told": {peering.Reset{Domain: "apiconnect", Peering: "gwd", Strategy: "admin-state"}, always, "", peering.ReasonResetFailed},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			gw := running(2, []byte{1}, []byte{9})
			gw.Resets = []peering.Reset{test.before}
			plan := peering.Decide([]*peering.Gateway{running(1, []byte{2}, nil), gw}, test.overdue)
			begin := ""
			if len(plan.Begin) > 0 {
				begin = plan.Begin[0].Strategy
			}
			assert.Equal(t, test.begin, begin)
			assert.Equal(t, test.reason, plan.Findings[peering.Target{UID: "gw-1", Key: gwd}].Reason)
		})
	}
}

func TestAPeeringThatAResetLeftDisabledIsEnabled(t *testing.T) {
	reset := peering.Reset{Domain: "apiconnect", Peering: "gwd", Strategy: peering.StrategyAdminState}
	gw := running(1, nil, nil)
	gw.Peerings[gwd] = peering.Member{Disabled: true}
	assert.Empty(t, peering.Decide([]*peering.Gateway{gw}, never).Enable, "the user's configuration disables it")
	gw.Resets = []peering.Reset{reset}
	assert.Equal(t, []peering.Reset{reset}, peering.Decide([]*peering.Gateway{gw}, never).Enable["gw-0"])
	assert.Equal(t, []peering.Reset{reset}, gw.Unfinished())
}

func TestThePrimaryMovesToAnUpdatedGateway(t *testing.T) {
	gateways := []*peering.Gateway{running(1, []byte{2, 3}, nil), running(2, []byte{1, 3}, nil), running(3, []byte{1, 2}, nil)}
	gateways[2].Outdated = true // its higher offset may be 10 s old
	moves := peering.MovesFrom(gateways, "gw-0")
	assert.Len(t, moves, 1)
	assert.Equal(t, "gw-1", moves[0].To.Name)
	assert.Empty(t, peering.MovesFrom(gateways, "gw-1"), "a replica has nothing to move")
	assert.Equal(t, "gw-1", peering.MovesTo(gateways, "gw-1")[0].To.Name)
	assert.Empty(t, peering.MayEnd(gateways, "gw-1"))
	gateways[2].Peerings, gateways[2].Outdated = nil, false
	gateways[0], gateways[1] = running(1, []byte{2}, nil), running(2, []byte{1}, nil)
	assert.Contains(t, peering.MayEnd(gateways, "gw-1"), "2 of 3 members are active")
}

func TestAddressesOfGateways(t *testing.T) {
	for text, want := range map[string]string{
		"10.0.0.1": "10.0.0.1", " 10.0.0.1:16380 ": "10.0.0.1", "::ffff:10.0.0.1": "10.0.0.1", "[fd00:0::1]": "fd00::1", "fe80::1%eth0": "fe80::1", "gw-1": "invalid IP",
	} {
		got, _ := peering.ParseAddress(text)
		assert.Equal(t, want, got.String(), text)
	}
}

func TestPeeringsWithoutAGroupNeedNoCare(t *testing.T) {
	members := peering.MembersOf("apiconnect", []gateway.GatewayPeering{
		{Name: "gwd", EnablePeerGroup: true, LocalAddress: "eth0_ipv4"}, {Name: "probe"},
	}, []gateway.PeeringStatus{{Name: "gwd", Address: "10.0.0.1", LinkStatus: "ok"}, {Name: "probe", Address: "10.0.0.1"}, {Name: "gwd", Address: "eth0"}})
	assert.Equal(t, map[peering.Key]peering.Member{gwd: {Rows: []peering.Row{{Address: address(1), Up: true}}, Unreadable: []string{"eth0"}}}, members)
}
