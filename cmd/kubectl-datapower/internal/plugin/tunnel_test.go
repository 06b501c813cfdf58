// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"
)

// node is the far end of a tunnel. It serves one connection, and returns the text for the error stream.
type node func(session httpstream.Connection, data httpstream.Stream) string

// forwardTo returns a Forward through an API server that supports only SPDY and knows only the pod gw-0. The API
// server accepts the given number of sessions.
func forwardTo(t *testing.T, sessions int32, serve node) Forward {
	var opened atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method != http.MethodPost:
			http.Error(w, "no WebSockets", http.StatusBadRequest)
		case r.URL.Path != "/api/v1/namespaces/prod/pods/gw-0/portforward", opened.Add(1) > sessions:
			http.Error(w, "no such pod", http.StatusNotFound)
		default:
			serveSession(w, r, serve)
		}
	}))
	t.Cleanup(server.Close)
	config := &rest.Config{Host: server.URL}
	core, err := kubernetes.NewForConfig(config)
	require.NoError(t, err)
	return newForward(config, core)
}

func serveSession(w http.ResponseWriter, r *http.Request, serve node) {
	if _, err := httpstream.Handshake(r, w, []string{portforward.PortForwardProtocolV1Name}); err != nil {
		return
	}
	streams := make(chan httpstream.Stream, 100)
	session := spdy.NewResponseUpgrader().UpgradeResponse(w, r,
		func(stream httpstream.Stream, replied <-chan struct{}) error {
			go func() { <-replied; streams <- stream }()
			return nil
		})
	pairs := map[string]map[string]httpstream.Stream{}
	for {
		select {
		case <-session.CloseChan():
			return
		case stream := <-streams:
			id := stream.Headers().Get(corev1.PortForwardRequestIDHeader)
			if pairs[id] == nil {
				pairs[id] = map[string]httpstream.Stream{}
			}
			pairs[id][stream.Headers().Get(corev1.StreamType)] = stream
			data, failures := pairs[id][corev1.StreamTypeData], pairs[id][corev1.StreamTypeError]
			if data == nil || failures == nil {
				continue
			}
			go func() {
				if text := serve(session, data); text != "" {
					_, _ = io.WriteString(failures, text)
				}
				_, _ = data.Close(), failures.Close()
			}()
		}
	}
}

// says returns a node that fails every connection with a text.
func says(text string) node {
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
	server := serve(t, busy)
	var connections atomic.Int32
	for name, far := range map[string]node{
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
			gatewaysOf(t, u, server)
			u.tunnels = forwardTo(t, 100, far)
			require.NoError(t, u.run("top", "gw"), u.out.String())
			assert.Regexp(t, `gw-0 +12% +25% +7% +31 +400 `, u.out.String())
		})
	}
}

func TestOnlyAClosedPortInThePodIsReportedAsRestManagementOff(t *testing.T) {
	ends := func(session httpstream.Connection, _ httpstream.Stream) string { _ = session.Close(); return "" }
	for name, c := range map[string]struct {
		sessions     int32
		far          node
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
			gatewaysOf(t, u, serve(t, busy))
			u.tunnels = forwardTo(t, c.sessions, c.far)
			require.ErrorIs(t, u.run("top", "gw"), ErrNoResponse)
			assert.Contains(t, u.out.String(), c.reason)
			assert.Contains(t, u.out.String(), c.text)
		})
	}
}
