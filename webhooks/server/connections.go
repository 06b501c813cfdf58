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
	// firstRequestTimeout is how long a new connection may take to send its first request, which a client never retries.
	firstRequestTimeout = time.Second
	// lingerTimeout bounds the wait for clients to close. Closing first could reset a connection before its response is read.
	lingerTimeout = firstRequestTimeout + time.Second
	lingerTick    = 5 * time.Millisecond
)

// connections tracks the open connections.
type connections struct {
	mutex sync.Mutex
	open  map[net.Conn]*connection
}

type connection struct {
	net.Conn
	// mutex guards state. The server reports a request before it runs the handler, so no response starts while it is locked.
	mutex sync.Mutex
	state http.ConnState
}

// track is the ConnState hook of the HTTP server.
func (all *connections) track(conn net.Conn, state http.ConnState) {
	all.mutex.Lock()
	c := all.open[conn]
	if c == nil {
		c = &connection{Conn: conn}
		all.open[conn] = c
	}
	if state == http.StateClosed || state == http.StateHijacked {
		delete(all.open, conn)
	}
	all.mutex.Unlock()

	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.state = state
}

// dismiss makes the clients of HTTP/1.1 close their connections. HTTP/2 has GOAWAY for that.
func (all *connections) dismiss(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, lingerTimeout)
	defer cancel()
	all.mutex.Lock()
	open := slices.Collect(maps.Values(all.open))
	all.mutex.Unlock()
	var dismissals sync.WaitGroup
	for _, c := range open {
		dismissals.Go(func() {
			if c.usesHTTP1(ctx) {
				c.dismiss(ctx)
			}
		})
	}
	dismissals.Wait()
}

// usesHTTP1 waits for the handshake, in which the protocol is chosen.
func (c *connection) usesHTTP1(ctx context.Context) bool {
	secure, ok := c.Conn.(*tls.Conn)
	return ok && secure.HandshakeContext(ctx) == nil && secure.ConnectionState().NegotiatedProtocol != "h2"
}

// dismiss sends retryElsewhere as soon as the connection is idle, and waits until it is closed.
func (c *connection) dismiss(ctx context.Context) {
	deadline, _ := ctx.Deadline()
	begin, sent := time.Now(), false
	for open := true; open && ctx.Err() == nil; time.Sleep(lingerTick) {
		c.mutex.Lock()
		open = c.state != http.StateClosed && c.state != http.StateHijacked
		unused := c.state == http.StateNew && time.Since(begin) > firstRequestTimeout
		if !sent && (c.state == http.StateIdle || unused) {
			_ = c.SetWriteDeadline(deadline)
			_, _ = io.WriteString(c, retryElsewhere) // fails if the client has gone
			sent = true
		}
		c.mutex.Unlock()
	}
	if sent {
		_ = c.Close() // Shutdown would wait for a connection that never had a request
	}
}
