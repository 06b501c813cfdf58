package node

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// The lines are those of a machine with cgroup v1 (cgroups(7)): controllers that share a hierarchy, one that a kubelet does not use,
// the hierarchy of systemd, which has none, and the unified one.
const cgroupFile = `12:perf_event:/
11:cpu,cpuacct:/user.slice/a
4:memory:/user.slice/b
1:name=systemd:/init.scope
0::/c
nonsense
`

func TestTheCgroupsOfAProcessAreFoundByController(t *testing.T) {
	assert.Equal(t, map[string]string{
		"cpu": "/sys/fs/cgroup/cpu,cpuacct/user.slice/a", "cpuacct": "/sys/fs/cgroup/cpu,cpuacct/user.slice/a",
		"memory": "/sys/fs/cgroup/memory/user.slice/b", "name=systemd": "/sys/fs/cgroup/systemd/init.scope",
	}, parseCgroups(cgroupFile))
}

func TestWhatAKilledNodeLeftIsRemovedByItsList(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, Remove(dir), "no node was here")
	left := filepath.Join(t.TempDir(), "datapower-node-1")
	require.NoError(t, os.MkdirAll(filepath.Join(left, "kubepods", "pod1"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(dir, cgroupList), []byte(left+"\n/sys/fs/cgroup/gone"), 0o600))
	require.NoError(t, Remove(dir))
	assert.NoDirExists(t, left)
}

// echo is a server that answers with what it got, once the client has said that this is all.
func echo(t *testing.T) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			text, _ := io.ReadAll(conn)
			_, _ = conn.Write(append([]byte("got "), text...))
			_ = conn.Close()
		}
	}()
	return listener.Addr().String()
}

// conversation writes to a connection, closes that half, and returns the answer.
func conversation(t *testing.T, conn net.Conn, text string) string {
	t.Helper()
	_, err := io.WriteString(conn, text)
	require.NoError(t, err)
	require.NoError(t, conn.(interface{ CloseWrite() error }).CloseWrite())
	answer, err := io.ReadAll(conn)
	require.NoError(t, err)
	require.NoError(t, conn.Close())
	return string(answer)
}

func TestARelayJoinsConnections(t *testing.T) {
	server := echo(t)
	listener, err := net.Listen("unix", filepath.Join(t.TempDir(), "s"))
	require.NoError(t, err)
	go relay(listener, func(ctx context.Context) (net.Conn, error) { return (&net.Dialer{}).DialContext(ctx, "tcp", server) })
	for range 2 {
		conn, err := net.Dial("unix", listener.Addr().String())
		require.NoError(t, err)
		assert.Equal(t, "got hello", conversation(t, conn, "hello"))
	}
	require.NoError(t, listener.Close())
}

func TestTheProxyConnectsAndLosesNothingThatCameWithTheRequest(t *testing.T) {
	proxy := httptest.NewServer(http.HandlerFunc(connectProxy))
	defer proxy.Close()
	conn, err := net.Dial("tcp", proxy.Listener.Addr().String())
	require.NoError(t, err)
	server := echo(t)
	_, err = io.WriteString(conn, "CONNECT "+server+" HTTP/1.1\r\nHost: "+server+"\r\n\r\nearly ")
	require.NoError(t, err)
	reader := bufio.NewReader(conn)
	status, err := reader.ReadString('\n')
	require.NoError(t, err)
	assert.Equal(t, "HTTP/1.1 200 Connection Established\r\n", status)
	_, err = io.WriteString(conn, "late")
	require.NoError(t, err)
	require.NoError(t, conn.(*net.TCPConn).CloseWrite())
	rest, err := io.ReadAll(reader)
	require.NoError(t, err)
	assert.Equal(t, "got early late", strings.TrimSpace(string(rest)))
	require.NoError(t, conn.Close())
}

func TestTheNodesSocketConnectsOrReportsABadGateway(t *testing.T) {
	listener, err := net.Listen("unix", filepath.Join(t.TempDir(), EgressSocket))
	require.NoError(t, err)
	served := make(chan error, 1)
	go func() { served <- serveEgress(listener) }()
	// connect asks for a connection as the API server does, sends data, and returns all that comes back.
	connect := func(address, data string) string {
		conn, err := net.Dial("unix", listener.Addr().String())
		require.NoError(t, err)
		defer conn.Close()
		_, err = fmt.Fprintf(conn, "CONNECT %s HTTP/1.1\r\nHost: %[1]s\r\n\r\n", address)
		require.NoError(t, err)
		reader := bufio.NewReader(conn)
		status, err := reader.ReadString('\n')
		require.NoError(t, err)
		if data != "" { // After a refusal, the server has closed the connection, so even an empty write could fail.
			_, err = io.WriteString(conn, data)
			require.NoError(t, err)
			require.NoError(t, conn.(*net.UnixConn).CloseWrite())
		}
		rest, err := io.ReadAll(reader)
		require.NoError(t, err)
		return status + string(rest)
	}
	assert.Equal(t, "HTTP/1.1 200 Connection Established\r\n\r\ngot hello", connect(echo(t), "hello"))
	closed, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, closed.Close())
	assert.Regexp(t, "^HTTP/1.1 502", connect(closed.Addr().String(), ""))
	require.NoError(t, listener.Close())
	require.Error(t, <-served)
}
