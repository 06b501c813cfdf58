// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestStartupProbeNamesTheDomainsThatItWaitsFor(t *testing.T) {
	port, _ := listen(t)
	p := newPod(t, "sh", Assemble(input(t, "{domains: [{name: shop}], healthCheck: {probe: {port: "+port+"}}}", nil)))
	stop, err := p.launch("init.sh")
	defer stop()
	require.NoError(t, err)
	probePrints := func(text string) {
		require.Eventually(t, func() bool {
			output, err := p.command("started.sh", port).Output()
			return string(output) == text && (err == nil) == (text == "")
		}, time.Minute, 100*time.Millisecond, text)
	}

	require.NoError(t, os.MkdirAll(p.path("drouter/local/"+loadedFolder), 0o755))
	probePrints("these domains have not loaded yet: shop\n")
	require.NoError(t, os.MkdirAll(p.path("drouter/local/shop/"+loadedFolder), 0o755))
	probePrints("")
}

func TestWatchdogLogsSilenceAndRecovery(t *testing.T) {
	var healthy atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if !healthy.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	defer server.Close()
	port := strings.TrimPrefix(server.URL, "http://127.0.0.1:")
	in := input(t, "healthCheck: {watchdog: {enabled: true}, probe: {port: "+port+"}}", nil)
	in.Settings.HealthCheckListener = false // Then only the watchdog uses the clock.
	p := newPod(t, "sh", Assemble(in))
	p.write("clock", "0\n")
	p.write("bin/date", "#!/bin/sh\ncat clock")
	p.write("bin/sleep", "#!/bin/sh\nread -r now <clock\necho $((now + 10)) >clock")
	p.link("curl", "curl")
	p.env = append(p.env, "http_proxy=http://127.0.0.1:"+closedPort(t))
	stop, err := p.launch("init.sh")
	defer stop()
	require.NoError(t, err)
	logged := func(text string) {
		require.Eventually(t, func() bool { return strings.Replace(p.read("log"), started, "", 1) == text },
			time.Minute, 20*time.Millisecond, text)
	}

	silence := "datapower-operator: warning: the health check on port " + port + " has not answered for 60 seconds\n"
	logged(silence)
	healthy.Store(true)
	logged(silence + "datapower-operator: the health check on port " + port + " answers again\n")
}
