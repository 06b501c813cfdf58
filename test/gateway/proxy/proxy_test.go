package proxy

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// echo answers with the address that was asked for, then with what it gets.
func echo(address string) func(net.Conn) {
	return func(conn net.Conn) {
		defer func() { _ = conn.Close() }()
		_, _ = io.WriteString(conn, address+"\n")
		_, _ = io.Copy(conn, conn)
	}
}

func start(t *testing.T) *Server {
	server, err := Listen("127.0.0.1:0", func(address string) (func(net.Conn), error) {
		switch address {
		case "10.0.0.1:5554":
			return echo(address), nil
		case "10.0.0.9:5554":
			return nil, ErrSilence
		}
		return nil, ErrRefused
	})
	require.NoError(t, err)
	t.Cleanup(func() { _ = server.Close() })
	return server
}

func TestTunnelReachesWhoAnswersForTheAddress(t *testing.T) {
	conn, err := Dial(t.Context(), start(t).Address(), "10.0.0.1:5554")
	require.NoError(t, err)
	defer func() { _ = conn.Close() }()
	_, err = io.WriteString(conn, "hello\n")
	require.NoError(t, err)
	reader := bufio.NewReader(conn)
	for _, want := range []string{"10.0.0.1:5554\n", "hello\n"} {
		line, err := reader.ReadString('\n')
		require.NoError(t, err)
		assert.Equal(t, want, line)
	}
}

func TestAddressWithoutListenerIsRefused(t *testing.T) {
	_, err := Dial(t.Context(), start(t).Address(), "10.0.0.2:5554")
	require.ErrorIs(t, err, ErrTunnel)
	assert.ErrorContains(t, err, "502")
}

func TestAddressOfALostHostDoesNotAnswer(t *testing.T) {
	server := start(t)
	begin := time.Now() // The stopwatch must start before the timeout does.
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	_, err := Dial(ctx, server.Address(), "10.0.0.9:5554")
	require.Error(t, err)
	assert.GreaterOrEqual(t, time.Since(begin), 50*time.Millisecond)
}

func TestOtherMethodsAreRefused(t *testing.T) {
	client := &http.Client{Transport: &http.Transport{Proxy: http.ProxyURL(start(t).URL()), DisableKeepAlives: true}}
	response, err := client.Get("http://10.0.0.1:7879/")
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	assert.Equal(t, http.StatusMethodNotAllowed, response.StatusCode)
}
