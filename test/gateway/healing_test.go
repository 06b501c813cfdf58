package gateway

import (
	"encoding/json"
	"fmt"
	"net"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

const allUp = "10.0.0.1 ok primary, 10.0.0.2 ok, 10.0.0.3 ok"

// group starts three gateways that peer, and clients for them.
func group(t *testing.T) (*wire, [3]*gateway.Client) {
	t.Helper()
	w := newWire(t)
	var clients [3]*gateway.Client
	for i, address := range []string{"10.0.0.1", "10.0.0.2", "10.0.0.3"} {
		w.add(address, onePeering)
		clients[i] = w.client(t, address)
	}
	for _, client := range clients {
		eventually(t, client, allUp)
	}
	return w, clients
}

// The whole story of the monitor, by hand: a pod goes, its row stays on the others, a reset of each heals them.
func TestAnActionHealsStalePeers(t *testing.T) {
	w, clients := group(t)
	w.kill("10.0.0.3")
	w.add("10.0.0.4", onePeering)
	stale := "10.0.0.1 ok primary, 10.0.0.2 ok, 10.0.0.3 down, 10.0.0.4 ok"
	eventually(t, clients[0], stale)
	eventually(t, clients[1], stale)

	reset := json.RawMessage(`{"GatewayPeeringRemoveStalePeers":{"ObjectName":"gwd"}}`)
	for _, client := range clients[:2] {
		_, err := client.Action(t.Context(), "apiconnect", reset)
		require.NoError(t, err)
		eventually(t, client, "10.0.0.1 ok primary, 10.0.0.2 ok, 10.0.0.4 ok")
	}
}

func TestTheAdministrativeStateHealsStalePeers(t *testing.T) {
	w, clients := group(t)
	w.kill("10.0.0.3")
	stale := "10.0.0.1 ok primary, 10.0.0.2 ok, 10.0.0.3 down"
	eventually(t, clients[1], stale)

	require.NoError(t, clients[1].SetAdminState(t.Context(), "apiconnect", "gwd", gateway.Disabled))
	status, err := clients[1].PeeringStatus(t.Context(), "apiconnect")
	require.NoError(t, err)
	assert.Empty(t, status, "a disabled peering has no rows")
	peerings, err := clients[1].PeeringTopologies(t.Context(), "apiconnect")
	require.NoError(t, err)
	assert.Equal(t, gateway.Disabled, peerings[0].AdminState)
	eventually(t, clients[0], "10.0.0.1 ok primary, 10.0.0.2 down, 10.0.0.3 down")

	require.NoError(t, clients[1].SetAdminState(t.Context(), "apiconnect", "gwd", gateway.Enabled))
	eventually(t, clients[1], "10.0.0.1 ok primary, 10.0.0.2 ok")
	eventually(t, clients[0], stale)
}

func TestALyingResetChangesNothing(t *testing.T) {
	w, clients := group(t)
	w.kill("10.0.0.3")
	stale := "10.0.0.1 ok primary, 10.0.0.2 ok, 10.0.0.3 down"
	eventually(t, clients[1], stale)
	for _, instance := range w.all() {
		instance.SetFaults(Faults{LyingReset: true})
	}
	require.NoError(t, clients[1].SetAdminState(t.Context(), "apiconnect", "gwd", gateway.Disabled))
	require.NoError(t, clients[1].SetAdminState(t.Context(), "apiconnect", "gwd", gateway.Enabled))
	_, err := clients[1].Action(t.Context(), "apiconnect", json.RawMessage(`{"GatewayPeeringRemoveStalePeers":{"ObjectName":"gwd"}}`))
	require.NoError(t, err)
	eventually(t, clients[1], stale)
}

func TestALostNodeLeavesStaleRowsAndSilence(t *testing.T) {
	w, clients := group(t)
	w.all()[2].SetFaults(Faults{Unreachable: true})
	eventually(t, clients[0], "10.0.0.1 ok primary, 10.0.0.2 ok, 10.0.0.3 down")
	w.all()[2].SetFaults(Faults{})
	eventually(t, clients[0], allUp)
}

func TestSwitchPrimaryAction(t *testing.T) {
	_, clients := group(t)
	action := json.RawMessage(`{"GatewayPeeringSwitchPrimary":{"ObjectName":"gwd"}}`)
	_, err := clients[2].Action(t.Context(), "apiconnect", action)
	require.NoError(t, err)
	eventually(t, clients[0], "10.0.0.1 ok, 10.0.0.2 ok, 10.0.0.3 ok primary")
	_, err = clients[2].Action(t.Context(), "apiconnect", action)
	require.ErrorContains(t, err, "primary already", "as the gateway's own dialogue does")
}

func TestOneGatewayOnRealPorts(t *testing.T) {
	free, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, free.Close())
	w := newWire(t)
	instance := w.add("10.0.0.1", onePeering, func(o *InstanceOptions) {
		o.Files["drouter/config/auto-startup.cfg"] = fmt.Appendf(nil, "top; configure terminal;\nexec config:///auto-user.cfg\n"+
			"rest-mgmt\n  admin-state enabled\n  port %d\nexit\ndomain apiconnect\nexit\n", free.Addr().(*net.TCPAddr).Port)
	})
	listeners, err := Listen(instance, "127.0.0.1")
	require.NoError(t, err)
	eventually(t, w.client(t, "", func(o *gateway.Options) { o.Address, o.Proxy = free.Addr().String(), nil }), "10.0.0.1 ok primary")
	instance.Close()
	require.NoError(t, listeners.Close())
}
