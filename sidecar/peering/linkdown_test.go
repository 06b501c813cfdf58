// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestTheStatusNamesThePodOfAListedMemberWhoseLinkStaysDown(t *testing.T) {
	for pod, all := range map[string]gateways{
		"gw-2": {listing(1, "1* 2 (3)", asPrimary), listing(2, "1* 2 (3)"), listing(3, "1* 2 (3)")},
		"gw-1": {listing(1, "1* (2)", asPrimary), listing(2, "(1*) (2)")}, // The peering has lost its quorum, too.
	} {
		plan := peering.Decide(all, always)
		finding := plan.Findings[peering.Target{UID: all[len(all)-1].UID, Key: gwd}]
		assert.False(t, finding.Passing, pod)
		assert.Regexp(t, "run kubectl delete pod "+pod+" -n ns$", finding.Message)
		assert.Empty(t, actions(plan), pod)
	}
}

func TestTheStatusWarnsBeforeItAdvisesToDeleteAPodThatAnotherPeeringNeeds(t *testing.T) {
	all := gateways{listing(1, "1* 2 (3)", asPrimary), listing(2, "1* 2 (3)"), listing(3, "1* 2 (3)")}
	other := peering.Key{Domain: "apiconnect", Name: "other"}
	for _, gw := range all {
		gw.Peerings[other] = listing(1, "1* (2) 3").Peerings[gwd]
	}
	finding := peering.Decide(all, always).Findings[peering.Target{UID: "gw-2", Key: gwd}]
	assert.Equal(t, peering.ReasonLinkDown, finding.Reason)
	assert.Regexp(t, "needed elsewhere .peering apiconnect/other.*to risk that data.*delete pod gw-2", finding.Message)
}
