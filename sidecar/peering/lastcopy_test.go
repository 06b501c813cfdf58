// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestACutOffReplicaIsKeptIfItsPrimaryHasReturnedEmpty(t *testing.T) {
	cutOff := running(2, nil, []byte{1})
	cutOff.Ready = false
	rows := cutOff.Peerings[gwd].Rows
	rows[0].Up, rows[0].Offset = false, 5000
	rows[1].Primary = true

	knowing, empty := running(1, nil, []byte{2}), running(1, nil, nil)
	assert.Empty(t, peering.MayEnd([]*peering.Gateway{knowing, cutOff}, cutOff.UID), "the primary lists the replica")
	assert.Contains(t, peering.MayEnd([]*peering.Gateway{empty, cutOff}, cutOff.UID), "last copy")
	plan := peering.Decide([]*peering.Gateway{empty, cutOff}, always)
	assert.Contains(t, plan.Findings[peering.Target{UID: empty.UID, Key: gwd}].Message, "or if the pod reconnects")

	silent := running(1, nil, nil)
	silent.Peerings = nil
	withNewcomer := []*peering.Gateway{silent, cutOff, running(3, []byte{1}, nil)}
	assert.Empty(t, peering.MayEnd(withNewcomer, cutOff.UID), "the primary's list is unknown")

	afterReset := []*peering.Gateway{
		running(1, []byte{3, 4, 5}, nil), cutOff, running(3, []byte{1, 4, 5}, nil),
		running(4, []byte{1, 3, 5}, nil), running(5, []byte{1, 3, 4}, nil),
	}
	assert.Empty(t, peering.MayEnd(afterReset, cutOff.UID), "a reset has removed the replica from the lists")
}

func TestAPeeringThatHasNeverRunKeepsNoGateway(t *testing.T) {
	unused := peering.Key{Domain: "default", Name: "unused"}
	for name, neverReady := range map[string]bool{"a rejected canary": true, "a gateway that hangs": false} {
		t.Run(name, func(t *testing.T) {
			silent := running(3, nil, nil)
			silent.Alive, silent.Ready, silent.NeverReady, silent.Peerings = true, false, neverReady, nil
			gateways := []*peering.Gateway{running(1, []byte{2}, []byte{3}), running(2, []byte{1}, []byte{3}), silent}
			for _, gw := range gateways {
				gw.Replicas = 3
				if gw != silent {
					gw.Peerings[unused] = peering.Member{Disabled: true}
				}
			}
			assert.Empty(t, peering.MayEnd(gateways, silent.UID))
			assert.Equal(t, neverReady, peering.MayEnd([]*peering.Gateway{gateways[0], silent}, silent.UID) == "",
				"only one gateway reports the disabled peering")

			gateways[0].LastPrimary = map[peering.Key]time.Time{unused: {}}
			assert.Contains(t, peering.MayEnd(gateways, silent.UID), unused.String(), "a person has disabled it")
		})
	}
}
