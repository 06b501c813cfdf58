// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestAMemberIsErasedOnlyWithAProof(t *testing.T) {
	waived := func(gw *peering.Gateway, _ *peering.Member) { gw.Waived = true }
	oldest := func(gw *peering.Gateway, _ *peering.Member) { gw.Started = time.Unix(0, 0) }
	const cutOff = "(1*) (2) (3)"
	listsIt, forgotIt := listing(1, "1* (2)", asPrimary), listing(1, "1*", asPrimary)
	for name, test := range map[string]struct {
		primary, member *peering.Gateway
		isErased        bool
	}{
		"it has stopped":                        {listing(1, "1*"), listing(2, "", asReplica, stopped), true},
		"it boots":                              {listing(1, "1*"), listing(2, "", restarted), true},
		"it has a mark and refuses connections": {forgotIt, listing(2, "", asReplica, restarted), false},
		"it has never reached its primary":      {listing(1, "1*"), listing(2, "(9*)"), true},
		"it is connected":                       {listing(1, "1* 2"), listing(2, "1* 2", asReplica), true},
		"the marked primary lists it":           {listsIt, listing(2, cutOff, asReplica), true},
		"the primary has no mark":               {listing(1, "1* (2)"), listing(2, cutOff, asReplica), false},
		"the primary does not list it":          {forgotIt, listing(2, cutOff, asReplica), false},
		"the primary terminates":                {listing(1, "1* (2)", asPrimary, leaving), listing(2, cutOff), false},
		"it is newer and has no mark":           {forgotIt, listing(2, cutOff), true},
		"it is older and has no mark":           {forgotIt, listing(2, cutOff, oldest), false},
		"it was a founder and is demoted":       {listsIt, listing(2, "(2*)", neverReady), true},
		"it leads":                              {listsIt, listing(2, "2* (1)", asReplica), false},
		"it is silent and was asked to lead":    {listsIt, listing(2, "", marked(gatewaypod.Asked, 1)), false},
		"it is a silent newcomer":               {listing(1, "1*"), listing(2, "", neverReady), true},
		"it is silent and has served":           {listing(1, "1*"), listing(2, ""), false},
		"only marks show the peering":           {listing(1, "", asPrimary), listing(2, "", asReplica), false},
		"the user has waived the inspection":    {listing(1, "", asPrimary), listing(2, "", asReplica, waived), true},
		"a waiver is not for inspected members": {forgotIt, listing(2, cutOff, asReplica, waived), false},
	} {
		test.primary.Replicas, test.member.Replicas = 2, 2
		why := peering.MayDelete(gateways{test.primary, test.member}, test.member.UID)
		assert.Equal(t, test.isErased, why == "", "%s: %s", name, why)
	}
}

func TestAnAcceptedRevisionThatBreaksManagementAccessReplacesTheLastOldGateway(t *testing.T) {
	all := gateways{listing(1, "1* 2", asPrimary), listing(2, "")}
	all[0].Replicas = 2
	assert.Contains(t, peering.MayDelete(all, "gw-0"), "last copy")
	all[0].Waived = true
	assert.Empty(t, peering.MayDelete(all, "gw-0"))
}

func TestOnlyAnInspectedGatewayShowsThatAServiceHasNoPeering(t *testing.T) {
	other, silent := listing(1, ""), listing(2, "")
	other.Ready = true
	silent.Replicas = 2
	all := gateways{other, silent}
	assert.Contains(t, peering.MayDelete(all, silent.UID), "last copy", "the other gateway is silent")

	other.Peerings = map[peering.Key]peering.Member{}
	other.Partial = true
	assert.Contains(t, peering.MayDelete(all, silent.UID), "last copy", "the other gateway hides a domain")

	other.Partial = false
	assert.Empty(t, peering.MayDelete(all, silent.UID))
}

func TestMembersThatLeaveTogetherAreNoProofForEachOther(t *testing.T) {
	all := gateways{listing(1, "1* 2", asPrimary), listing(2, "1* 2", asReplica)}
	all[0].Replicas = 2
	assert.Empty(t, peering.MayDelete(all, "gw-0"))
	assert.Contains(t, peering.MayDelete(all, "gw-0", "gw-1"), "last copy")
	assert.True(t, peering.MayDisable(all, peering.Target{UID: "gw-1", Key: gwd}))
	assert.False(t, peering.MayDisable(all, peering.Target{UID: "gw-0", Key: gwd}), "it is the primary")
}

func TestTheUserChoosesBetweenAnEmptyPrimaryAndACutOffReplica(t *testing.T) {
	plan := peering.Decide(gateways{listing(1, "1*"), listing(2, "(1*) (2)", asReplica)}, always)
	assert.Regexp(t, `loses that data if it reconnects.*of \[gw-0\], run kubectl delete pod gw-1 -n ns.*`+
		`of \[gw-1\], run kubectl delete pod gw-0 -n ns`, plan.Findings[peering.Target{UID: "gw-0", Key: gwd}].Message)
}

func TestAPeeringThatHasNeverRunKeepsNoGateway(t *testing.T) {
	unused := peering.Key{Domain: "default", Name: "unused"}
	for name, neverReady := range map[string]bool{"a rejected canary": true, "a gateway that hangs": false} {
		t.Run(name, func(t *testing.T) {
			silent := running(3, nil, nil)
			silent.Alive, silent.Ready, silent.NeverReady, silent.Peerings = true, false, neverReady, nil
			gateways := []*peering.Gateway{running(1, []byte{2}, []byte{3}), running(2, []byte{1}, []byte{3}), silent}
			asPrimary(gateways[0], nil)
			for _, gw := range gateways {
				gw.Replicas = 3
				if gw != silent {
					gw.Peerings[unused] = peering.Member{Disabled: true}
				}
			}
			assert.Empty(t, peering.MayEnd(gateways, silent.UID))
			assert.Equal(t, neverReady, peering.MayEnd([]*peering.Gateway{gateways[0], silent}, silent.UID) == "",
				"only one gateway reports the disabled peering")

			silent.Marks = gatewaypod.Marks{unused.String(): {Role: gatewaypod.Replica}}
			assert.Contains(t, peering.MayEnd(gateways, silent.UID), unused.String(), "a person has disabled it")
		})
	}
}
