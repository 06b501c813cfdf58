// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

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
