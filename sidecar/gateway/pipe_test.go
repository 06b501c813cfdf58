// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"context"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// withClient runs a test with a client of the handler's gateway. If change sets a timeout, the test runs on a simulated
// clock and over pipes without TLS. So a busy machine cannot end an attempt before the handler has received it.
func withClient(t *testing.T, handler http.HandlerFunc, change func(*Options), test func(*testing.T, *Client)) {
	t.Helper()
	options := Options{Address: "gateway.invalid:5554", Username: user, Password: password, RetryWait: time.Millisecond}
	if change(&options); options.Timeout == 0 {
		test(t, connect(t, handler, change))
		return
	}
	synctest.Test(t, func(t *testing.T) {
		listener := make(pipeListener)
		server := &http.Server{Handler: handler, ReadHeaderTimeout: time.Minute}
		go func() { _ = server.Serve(listener) }()
		defer func() { _ = server.Shutdown(t.Context()) }()
		client, err := New(options)
		require.NoError(t, err)
		transport, ok := client.reading.HTTPClient.Transport.(*bufferingTransport)
		require.True(t, ok)
		transport.next.Proxy, transport.next.DialTLSContext = nil, listener.dial
		test(t, client)
	})
}

// pipeListener is a [net.Listener] without a socket.
type pipeListener chan net.Conn

func (l pipeListener) dial(context.Context, string, string) (net.Conn, error) {
	near, far := net.Pipe()
	l <- far
	return near, nil
}

func (l pipeListener) Accept() (net.Conn, error) {
	if conn, isOpen := <-l; isOpen {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (l pipeListener) Close() error {
	close(l)
	return nil
}

func (pipeListener) Addr() net.Addr { return &net.TCPAddr{} }
