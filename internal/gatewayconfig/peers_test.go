// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
)

// fakeClock makes each sleep of peers.sh take 15 seconds of its clock, and no real time. The file "clock" has the time
// at which the script ended. The script also gets the given shell functions, which replace programs.
func (p *pod) fakeClock(functions string) {
	p.write("functions", `unset SECONDS BASH_ENV; SECONDS=0
sleep() { SECONDS=$((SECONDS + 15)); }
trap 'echo $SECONDS >clock' EXIT
`+functions)
	p.env = append(p.env, "BASH_ENV="+p.path("functions"))
}

func portOf(t *testing.T, server *httptest.Server) string {
	t.Cleanup(server.Close)
	return strings.TrimPrefix(server.Listener.Addr().String(), "127.0.0.1:")
}

// monitorPort opens a port that demands mutual TLS of at least the given version.
func monitorPort(t *testing.T, version uint16) string {
	server := httptest.NewUnstartedServer(nil)
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.TLS = &tls.Config{MinVersion: version, ClientAuth: tls.RequireAnyClientCert}
	server.StartTLS()
	return portOf(t, server)
}

// proxiedClosedPort accepts connections as a mesh proxy does in front of a closed port. The proxy closes a connection
// after it has read the given number of bytes, from which it would detect the protocol.
func proxiedClosedPort(t *testing.T, sniffed int64) string {
	port, listener := listen(t)
	serve := func(connection net.Conn) {
		defer connection.Close()
		_, _ = io.CopyN(io.Discard, connection, sniffed)
	}
	go func() {
		for connection, err := listener.Accept(); err == nil; connection, err = listener.Accept() {
			go serve(connection)
		}
	}()
	return port
}

func TestOnlyAResponseShowsThatAPeerListens(t *testing.T) {
	closed, member := closedPort(t), monitorPort(t, tls.VersionTLS12)
	for name, c := range map[string]struct {
		monitors        string
		ordinal, waited int
	}{
		"a member listens":                  {member, 2, 0},
		"a member demands TLS 1.3":          {monitorPort(t, tls.VersionTLS13), 2, 0},
		"a gateway lacks one peering":       {member + " " + closed, 2, 30},
		"the peer never starts":             {closed, 0, 30},
		"a proxy closes at once":            {proxiedClosedPort(t, 0), 1, 30},
		"a proxy waits for the first bytes": {proxiedClosedPort(t, 5), 1, 30},
	} {
		p := newPod(t, "bash", peeredRevision(t))
		p.mountSign(signFor(peeringstart.Next, 0))
		p.fakeClock("")
		p.env = append(p.env, fmt.Sprint("DATAPOWER_OPERATOR_POD_NAME=my-gw-", c.ordinal))
		output, err := p.command("peers.sh", "1", c.monitors).Output()
		require.NoError(t, err, name)
		assert.Equal(t, "  peer 127.0.0.1\n", string(output), name)
		assert.Equal(t, fmt.Sprintln(c.waited), p.read("clock"), name)
	}
}

func TestAConnectionThatStaysSilentIsNoMember(t *testing.T) {
	p := newPod(t, "bash", peeredRevision(t))
	p.mountSign(signFor(peeringstart.Next, 0))
	p.fakeClock("sleep() { SECONDS=$((SECONDS + 30)); }")
	silent, _ := listen(t) // A proxy waits in this way for a pod whose node is lost.
	output, err := p.command("peers.sh", "1", silent).CombinedOutput()
	require.NoError(t, err)
	assert.Contains(t, string(output), "no member of the peering responds")
}

func TestPeersAreResolvedAgainWhileWaiting(t *testing.T) {
	p := newPod(t, "bash", peeredRevision(t))
	p.mountSign(signFor(peeringstart.Join, 0))
	p.fakeClock("getent() { case $SECONDS in 0|30) return 2;; 45) echo 127.0.0.1;; esac; echo 127.0.0.2; }")
	p.env = append(p.env, "DATAPOWER_OPERATOR_POD_NAME=gw-1")
	output, err := p.command("peers.sh", "1", monitorPort(t, tls.VersionTLS12)).Output()
	require.NoError(t, err)
	assert.Equal(t, "  peer 127.0.0.1\n", string(output))
	assert.Equal(t, "45\n", p.read("clock"))
}

func TestAPodThatDNSDoesNotListFails(t *testing.T) {
	p := newPod(t, "sh", Assemble(input(t, fullSpec, fullKeys(t))))
	p.fakeClock("")
	p.env = append(p.env, "DATAPOWER_OPERATOR_POD_IP=127.0.0.3")
	assert.Contains(t, p.mustFail(), "DNS does not list this pod in gw-headless")
	assert.Equal(t, "120\n", p.read("clock"))
}
