// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

// runLoadScript sends the load to a handler, and returns the first totals with 100 requests of each kind, and the
// causes of the failures.
func runLoadScript(t *testing.T, handler http.HandlerFunc) (totals loadTotals, failures string) {
	t.Helper()
	server := httptest.NewServer(handler)
	defer server.Close()
	host, port, err := net.SplitHostPort(server.Listener.Addr().String())
	require.NoError(t, err)
	script := exec.CommandContext(t.Context(), "bash", "-c", loadScript)
	script.Env = append(os.Environ(), "SHOP_SERVICE_HOST="+host, "SHOP_SERVICE_PORT="+port)
	group, err := process.NewGroup()
	require.NoError(t, err)
	output, err := script.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, group.Start(script))
	defer func() {
		group.Kill()
		_ = script.Wait() // The error says that the script was killed.
	}()
	var log strings.Builder
	for lines := bufio.NewScanner(output); min(totals.fresh.Sent, totals.kept.Sent) < 100; {
		require.True(t, lines.Scan(), "the script has ended")
		totals, err = parseLoadTotals(lines.Text())
		require.NoError(t, err)
		log.WriteString(lines.Text() + "\n")
	}
	return totals, loadFailures(log.String(), 0)
}

func TestTheLoadKeepsConnectionsUntilTheGatewayAsksToCloseThem(t *testing.T) {
	t.Parallel()
	var requests, reused atomic.Int32
	var clients sync.Map
	totals, failures := runLoadScript(t, func(w http.ResponseWriter, r *http.Request) {
		if _, known := clients.LoadOrStore(r.RemoteAddr, true); known && !r.Close {
			reused.Add(1)
		}
		number := requests.Add(1)
		if number%7 == 0 {
			w.Header().Set("Connection", "close")
		}
		_, _ = io.WriteString(w, "{\"hello\":\n\"shop\"}")
		if number%2 == 0 {
			// The response is sent in chunks. The flush fails for requests that are open when the script is killed.
			_ = http.NewResponseController(w).Flush()
		}
	})
	assert.Zero(t, totals.fresh.Failed)
	assert.Zero(t, totals.kept.Failed)
	assert.Empty(t, failures)
	assert.Positive(t, reused.Load())
}

func TestTheLoadCountsARequestThatBreaksOnAKeptConnection(t *testing.T) {
	t.Parallel()
	var clients sync.Map
	totals, failures := runLoadScript(t, func(w http.ResponseWriter, r *http.Request) {
		if _, known := clients.LoadOrStore(r.RemoteAddr, true); known && !r.Close {
			panic(http.ErrAbortHandler)
		}
		_, _ = io.WriteString(w, shopResponse)
	})
	assert.Zero(t, totals.fresh.Failed)
	assert.Positive(t, totals.kept.Failed)
	assert.Regexp(t, `^at \d\d:\d\d:\d\d, a kept connection got no response`, failures)
}

func TestTheLoadCountsAWrongResponse(t *testing.T) {
	t.Parallel()
	var started atomic.Bool
	totals, failures := runLoadScript(t, func(w http.ResponseWriter, _ *http.Request) {
		body := shopResponse // The script begins to count after the first correct response.
		if started.Swap(true) {
			body = `{"hello": "nobody"}`
		}
		_, _ = io.WriteString(w, body)
	})
	assert.Equal(t, totals.fresh.Sent, totals.fresh.Failed)
	assert.Equal(t, totals.kept.Sent, totals.kept.Failed)
	assert.Contains(t, failures, "got a wrong response with the status 200")
}
