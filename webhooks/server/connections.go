package server

import (
	"context"
	"crypto/tls"
	"io"
	"maps"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"
)

// retryElsewhere is the response to a request that may already be in flight when an idle HTTP/1.1 connection is closed.
// The API server retries a POST after this response, but not after an EOF. Without such a request it logs the response
// as unsolicited and drops the connection.
const retryElsewhere = "HTTP/1.1 503 Service Unavailable\r\nRetry-After: 0\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"

const (
	// lingerTimeout bounds the wait for clients to close. Closing first could reset a connection before its response is read.
	lingerTimeout = time.Second
	lingerTick    = 5 * time.Millisecond
)

// connections tracks the state of the open connections.
type connections struct {
	mutex  sync.Mutex
	states map[net.Conn]http.ConnState
}

// track is the ConnState hook of the HTTP server.
func (c *connections) track(conn net.Conn, state http.ConnState) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if state == http.StateClosed || state == http.StateHijacked {
		delete(c.states, conn)
		return
	}
	c.states[conn] = state
}

// dismissAll makes the clients of HTTP/1.1 close their connections. HTTP/2 has GOAWAY for that.
func (c *connections) dismissAll(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, lingerTimeout)
	defer cancel()
	c.mutex.Lock()
	open := slices.Collect(maps.Keys(c.states))
	c.mutex.Unlock()
	var dismissals sync.WaitGroup
	for _, conn := range open {
		dismissals.Go(func() {
			if usesHTTP1(ctx, conn) {
				c.dismiss(ctx, conn)
			}
		})
	}
	dismissals.Wait()
}

// dismiss sends retryElsewhere as soon as the connection is idle, and waits until it is closed.
func (c *connections) dismiss(ctx context.Context, conn net.Conn) {
	deadline, _ := ctx.Deadline()
	sent := false
	for open := true; open && ctx.Err() == nil; time.Sleep(lingerTick) {
		var state http.ConnState
		c.mutex.Lock() // track blocks meanwhile, so no handler starts to write
		if state, open = c.states[conn]; open && !sent && state != http.StateActive {
			_ = conn.SetWriteDeadline(deadline)
			_, _ = io.WriteString(conn, retryElsewhere) // fails if the client has gone
			sent = true
		}
		c.mutex.Unlock()
	}
	if sent {
		_ = conn.Close() // Shutdown would wait for a connection that never had a request
	}
}

// usesHTTP1 waits for the handshake, in which the protocol is chosen.
func usesHTTP1(ctx context.Context, conn net.Conn) bool {
	secure, ok := conn.(*tls.Conn)
	return ok && secure.HandshakeContext(ctx) == nil && secure.ConnectionState().NegotiatedProtocol != "h2"
}
