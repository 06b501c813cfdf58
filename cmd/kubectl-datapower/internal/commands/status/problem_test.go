// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
)

func TestADisconnectedPeerIsNamedOnce(t *testing.T) {
	peering := v1beta2.MonitoredPeering{DisconnectedPeers: []string{"10.0.0.2"}, Message: "no connection to 10.0.0.2"}
	assert.Equal(t, "no connection to 10.0.0.2", problemOf(peering))
}
