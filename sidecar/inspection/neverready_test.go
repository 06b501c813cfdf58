// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestABrokenFirstInstallationCanBeCorrectedAfterItsContainerRestarted(t *testing.T) {
	for name, test := range map[string]struct {
		unreadySince int64
		isKept       bool
	}{
		"the pod has never been ready":     {0, false},
		"the previous container was ready": {890, true},
	} {
		found := unreadyGateway(test.unreadySince)
		found.addRollout(&v1beta3.DataPowerService{})
		gw := found.Gateways[0]
		assert.Equal(t, test.isKept, peering.MayEnd(found.Gateways, gw.UID) != "", "%s, and reports nothing", name)

		founder := peering.Member{Rows: []peering.Row{{Address: gw.Address, Up: true, Primary: true}}}
		gw.Peerings = map[peering.Key]peering.Member{{Domain: "shop", Name: "sessions"}: founder}
		assert.Equal(t, test.isKept, peering.MayEnd(found.Gateways, gw.UID) != "", "%s, and is a founder", name)
	}
}
