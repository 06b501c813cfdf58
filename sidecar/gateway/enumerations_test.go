// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// unknownValues are in JSON. The first is a role in the firmware's schema, and a later firmware may add others.
var unknownValues = []string{`"unknown"`, `"syncing"`, `7`, `{"value":"later"}`}

func TestAnUnknownValueOfAStatusAffectsOnlyItsRow(t *testing.T) {
	const rows = `{"GatewayPeeringStatus":[{"Address":"a","Name":"p","LinkStatus":%s,"Primary":%s},
		{"Address":"b","Name":"p","LinkStatus":"ok","Primary":"yes"}]}`
	read := func(link, role string) PeeringStatus {
		found, err := connect(t, answer(http.StatusOK, fmt.Sprintf(rows, link, role))).PeeringStatus(t.Context(), "d")
		require.NoError(t, err)
		require.Len(t, found, 2)
		assert.Equal(t, PeeringStatus{Address: "b", Name: "p", LinkStatus: "ok", Primary: true}, found[1])
		return found[0]
	}
	assert.False(t, read(`"down"`, `"no"`).LinkUnknown())
	for _, value := range unknownValues {
		want := PeeringStatus{Address: "a", Name: "p", LinkStatus: "ok", RoleUnknown: true}
		assert.Equal(t, want, read(`"ok"`, value), value)
		assert.True(t, read(value, `"no"`).LinkUnknown(), value)
	}
}

func TestAnUnknownValueOfAPeeringAffectsOnlyItsObject(t *testing.T) {
	const objects = `{"GatewayPeering":[{"name":"a",%s},
		{"name":"b","mAdminState":"enabled","EnablePeerGroup":"on","PrimaryCount":1}],
		"GatewayPeeringGroup":{"name":"group","Mode":%s}}`
	read := func(fields, mode string) PeeringTopology {
		client := connect(t, answer(http.StatusOK, fmt.Sprintf(objects, fields, mode)))
		found, err := client.PeeringTopologies(t.Context(), "d")
		require.NoError(t, err)
		require.Len(t, found, 2)
		other := GatewayPeering{Domain: "d", Name: "b", AdminState: Enabled, EnablePeerGroup: true}
		assert.Equal(t, PeeringTopology{GatewayPeering: other, Priority: defaultPriority}, found[1])
		return found[0]
	}
	for _, value := range unknownValues {
		for _, field := range []string{`"mAdminState":`, `"EnablePeerGroup":`} {
			found := read(field+value, `"peer"`)
			assert.True(t, found.StateUnknown, field+value)
			assert.True(t, found.EnablePeerGroup, "the peering may have peers, so it must be monitored")
		}
		assert.True(t, read(`"PrimaryCount":`+value, `"peer"`).Cluster, value)
		assert.True(t, read(`"PeerGroup":"group"`, value).Cluster, value)
	}
}
