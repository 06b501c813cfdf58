package server_test

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/client-go/rest"
)

// laggingConn is a connection over a slow network: once armed, it delivers what arrives only after the client's next write.
type laggingConn struct {
	net.Conn
	armed            atomic.Bool
	arrived, written chan struct{}
}

func (c *laggingConn) Read(data []byte) (int, error) {
	n, err := c.Conn.Read(data)
	if c.armed.Load() {
		close(c.arrived)
		<-c.written
	}
	return n, err
}

func (c *laggingConn) Write(data []byte) (int, error) {
	if c.armed.Swap(false) {
		defer close(c.written)
	}
	return c.Conn.Write(data)
}

func (r *running) dialHTTP1(ctx context.Context) (net.Conn, error) {
	dialer := tls.Dialer{Config: &tls.Config{RootCAs: r.roots, NextProtos: []string{"http/1.1"}}}
	return dialer.DialContext(ctx, "tcp", r.LocalAddress())
}

func replica(t *testing.T, name string) *running {
	t.Helper()
	return start(t, func(w http.ResponseWriter, request *http.Request) {
		body, _ := io.ReadAll(request.Body)
		_, _ = io.WriteString(w, name+" got "+string(body))
	})
}

func TestARequestThatCrossesTheShutdownOfAnIdleConnectionReachesAnotherReplica(t *testing.T) {
	stopping, other := replica(t, "stopping"), replica(t, "other")
	first, err := stopping.dialHTTP1(t.Context())
	require.NoError(t, err)
	lagging := &laggingConn{Conn: first, arrived: make(chan struct{}), written: make(chan struct{})}
	var dialled atomic.Bool
	transport := &http.Transport{DialTLSContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		if dialled.Swap(true) {
			return other.dialHTTP1(ctx)
		}
		return lagging, nil
	}}
	t.Cleanup(transport.CloseIdleConnections)
	// The API server calls webhooks with this client.
	client, err := rest.UnversionedRESTClientFor(&rest.Config{
		Host: "https://127.0.0.1", Transport: transport,
		ContentConfig: rest.ContentConfig{NegotiatedSerializer: serializer.NewCodecFactory(runtime.NewScheme())},
	})
	require.NoError(t, err)
	post := func(body string) string {
		response, err := client.Post().Body([]byte(body)).DoRaw(t.Context())
		require.NoError(t, err)
		return string(response)
	}
	assert.Equal(t, "stopping got one", post("one"))

	lagging.armed.Store(true)
	stopping.stop()
	select {
	case <-lagging.arrived:
	case <-time.After(time.Minute):
		t.Fatal("nothing arrived on the idle connection")
	}
	assert.Equal(t, "other got two", post("two"))
	require.NoError(t, <-stopping.ended)
}

func TestAConnectionThatWasJustDialledMaySendItsRequest(t *testing.T) {
	r := replica(t, "stopping")
	transport := &http.Transport{DialTLSContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return r.dialHTTP1(ctx) }}
	t.Cleanup(transport.CloseIdleConnections)
	// The client does not retry the first request of a connection.
	ctx := httptrace.WithClientTrace(t.Context(), &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) {
		r.stop()
		time.Sleep(20 * time.Millisecond)
	}})
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://127.0.0.1/", strings.NewReader("one"))
	require.NoError(t, err)
	response, err := transport.RoundTrip(request)
	require.NoError(t, err)
	defer response.Body.Close()
	assert.Equal(t, http.StatusOK, response.StatusCode)
	require.NoError(t, <-r.ended)
}

func TestAConnectionWithoutAnyRequestIsAskedToRetryAndCannotBlockTheShutdown(t *testing.T) {
	r := replica(t, "stopping")
	withoutHandshake, err := net.Dial("tcp", r.LocalAddress())
	require.NoError(t, err)
	defer withoutHandshake.Close()
	unused, err := r.dialHTTP1(t.Context())
	require.NoError(t, err)
	defer unused.Close()

	r.stop()
	require.NoError(t, <-r.ended)
	received, err := io.ReadAll(unused)
	require.NoError(t, err)
	assert.Regexp(t, `(?s)^HTTP/1.1 503 .*\r\nRetry-After: 0\r\n`, string(received))
}
