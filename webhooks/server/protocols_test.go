// SPDX-License-Identifier: Apache-2.0

package server

import (
	"crypto/tls"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// disguisedListener accepts connections on loopback, which then claim to have arrived at another address.
type disguisedListener struct {
	net.Listener
	local net.Addr
}

func (l disguisedListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	return disguisedConn{Conn: conn, local: l.local}, err
}

type disguisedConn struct {
	net.Conn
	local net.Addr
}

func (c disguisedConn) LocalAddr() net.Addr { return c.local }

func TestOnlyALoopbackAddressOffersHTTP2(t *testing.T) {
	// This server only provides a certificate, and a client that trusts the certificate and prefers HTTP/2.
	provider := httptest.NewUnstartedServer(nil)
	provider.EnableHTTP2 = true
	provider.StartTLS()
	defer provider.Close()
	certificate := func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return &provider.TLS.Certificates[0], nil }

	for address, want := range map[string]string{
		"127.0.0.1": "HTTP/2.0", "::1": "HTTP/2.0", "192.0.2.1": "HTTP/1.1", "2001:db8::1": "HTTP/1.1",
	} {
		t.Run(address, func(t *testing.T) {
			s, err := Listen(t.Context(), Options{
				Address: "127.0.0.1:0", Handler: http.NotFoundHandler(), Certificate: certificate, Finish: time.Minute,
			})
			require.NoError(t, err)
			s.listener = disguisedListener{Listener: s.listener, local: &net.TCPAddr{IP: net.ParseIP(address)}}
			ended := make(chan error, 1)
			go func() { ended <- s.Serve(t.Context()) }()
			t.Cleanup(func() { assert.NoError(t, <-ended) })

			response, err := provider.Client().Get("https://" + s.LocalAddress())
			require.NoError(t, err)
			require.NoError(t, response.Body.Close())
			provider.Client().CloseIdleConnections()
			assert.Equal(t, want, response.Proto)
		})
	}
}
