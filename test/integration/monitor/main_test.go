//go:build slow

// Package monitor_test runs the operator's programs against real Kubernetes with simulated nodes and stand-in gateways
// that really lose peers, and checks what the DataPowerMonitor makes of it.
package monitor_test

import (
	"io"
	"net/http"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/fleettest"
)

var (
	// fleet has the gateways, and authority signs another certificate at each start of one.
	fleet     *gateway.Fleet
	authority *gateway.Authority
	// metrics is the address of the running sidecar, archives that of its archives for support.
	metrics, archives string
)

// stormVariable is how many services with three pods each lose all their pods at once; make bench-storm sets it.
const stormVariable = "MONITOR_STORM"

// fleetVariable is how many services with three gateways each are read every half minute; make bench-metrics sets it.
const fleetVariable = "METRICS_FLEET"

// shared is where the tests run, each in a namespace of its own.
var shared = env.Share(func(t testing.TB) *env.Env {
	e := env.New(t, cluster.Options{Nodes: 6, AuditLog: true})
	startFleet(e, gateway.FleetOptions{})
	e.Start(env.Command{Program: "helm-operator"})
	startSidecar(e)
	return e
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

func startFleet(e *env.Env, options gateway.FleetOptions) {
	e.Helper()
	var err error
	authority, err = gateway.NewAuthority()
	require.NoError(e, err)
	options.Authority = authority
	fleet = fleettest.Start(e, e.Config, options)
}

// startSidecar starts the sidecar, which reaches the gateways through the fleet's proxy.
func startSidecar(e *env.Env, variables ...string) {
	e.Helper()
	metrics, archives = env.FreeAddress(e), env.FreeAddress(e)
	e.Start(env.Command{
		Program: "sidecar", Env: append(env.GatewayProxy(fleet.ProxyURL().String()), variables...),
		Args: []string{"--webhooks=false", "--monitor-retry-interval=2s", "--metrics-secure=false", "--metrics-bind-address=" + metrics,
			"--must-gather-bind-address=" + archives, "--must-gather-folder=" + e.TempDir()},
	})
}

// kill kills the sidecar and starts another one.
func kill(t testing.TB) {
	t.Helper()
	shared.Root(t).Program("sidecar").Stop(syscall.SIGKILL)
	checkLog(t)
	startSidecar(shared.Root(t))
}

// checkLog requires that the sidecar never panicked and logged no password.
func checkLog(t testing.TB) {
	t.Helper()
	log := shared.Root(t).Program("sidecar").Log(0)
	assert.NotContains(t, log, "panic")
	assert.NotContains(t, log, "s3cret")
}

// scrape returns the lines of the sidecar's metrics that begin with a text.
func scrape(t testing.TB, begin string) string {
	t.Helper()
	response, err := http.Get("http://" + metrics + "/metrics")
	require.NoError(t, err)
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	var found strings.Builder
	for line := range strings.Lines(string(body)) {
		if strings.HasPrefix(line, begin) {
			found.WriteString(line)
		}
	}
	return found.String()
}
