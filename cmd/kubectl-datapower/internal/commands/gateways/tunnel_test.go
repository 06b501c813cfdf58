// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"io"
	"net"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/streaming/pkg/httpstream"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// says returns a node that fails every connection with a text.
func says(text string) Node {
	return func(httpstream.Connection, httpstream.Stream) string { return text }
}

// relay connects a stream to a gateway until the gateway closes the connection.
func relay(t *testing.T, data httpstream.Stream, gateway *httptest.Server) {
	connection, err := net.Dial("tcp", gateway.Listener.Addr().String())
	if !assert.NoError(t, err) {
		return
	}
	go func() { _, _ = io.Copy(connection, data); _ = connection.Close() }()
	_, _ = io.Copy(data, connection)
}

const (
	resetByPeer = "error forwarding port 5554: read tcp4 127.0.0.1:5554: read: connection reset by peer"
	nothingOpen = "error forwarding port 5554: dial tcp4 127.0.0.1:5554: connect: connection refused"
)

func TestACommandSurvivesATunnelThatBreaks(t *testing.T) {
	server := Serve(t, busy)
	var connections atomic.Int32
	for name, far := range map[string]Node{
		"the node reports a reset after each request": func(_ httpstream.Connection, data httpstream.Stream) string {
			relay(t, data, server)
			return resetByPeer
		},
		"the session ends at every fourth request": func(session httpstream.Connection, data httpstream.Stream) string {
			if connections.Add(1)%4 == 0 {
				_ = session.Close()
			} else {
				relay(t, data, server)
			}
			return ""
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := newTerminal(t)
			GatewaysOf(t, u, server)
			useTunnels(u, 100, far)
			require.NoError(t, u.Run("top", "gw"), u.Out.String())
			assert.Regexp(t, `gw-0 +12% +25% +7% +31 +400 `, u.Out.String())
		})
	}
}

func TestOnlyAClosedPortInThePodIsReportedAsRestManagementOff(t *testing.T) {
	ends := func(session httpstream.Connection, _ httpstream.Stream) string { _ = session.Close(); return "" }
	for name, c := range map[string]struct {
		sessions     int32
		far          Node
		reason, text string
	}{
		"the port is closed":            {100, says(nothingOpen), "RestManagementOff", "enable rest-mgmt"},
		"the connection is reset":       {100, says(resetByPeer), "GatewayUnreachable", "connection reset by peer"},
		"every session ends":            {100, ends, "GatewayUnreachable", "run the command again"},
		"the tunnel cannot be reopened": {1, ends, "GatewayUnreachable", "no such pod"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			u := newTerminal(t)
			GatewaysOf(t, u, Serve(t, busy))
			useTunnels(u, c.sessions, c.far)
			require.ErrorIs(t, u.Run("top", "gw"), ErrNoResponse)
			assert.Contains(t, u.Out.String(), c.reason)
			assert.Contains(t, u.Out.String(), c.text)
		})
	}
}
