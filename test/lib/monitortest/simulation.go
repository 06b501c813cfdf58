// SPDX-License-Identifier: Apache-2.0

// Package monitortest has the fixtures of the DataPowerMonitor's tests. A [Simulation] runs the sidecar against
// simulated gateways. A [Cluster] adds a shared cluster and the helm-operator. A [Service] belongs to one test.
package monitortest

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// Simulation is a fleet of simulated gateways, and the sidecar that monitors them. Start the fleet first.
type Simulation struct {
	// Fleet has the gateways.
	Fleet *gateway.Fleet
	// Authority signs another certificate at each start of a gateway.
	Authority *gateway.Authority
	// MetricsAddress is where the running sidecar serves its metrics.
	MetricsAddress string
	// ArchivesAddress is where the running sidecar serves its archives for support.
	ArchivesAddress string
}

// StartFleet starts a gateway for each pod of the cluster, with certificates from a new authority.
func (s *Simulation) StartFleet(e *env.Env, options gateway.FleetOptions) {
	e.Helper()
	var err error
	s.Authority, err = gateway.NewAuthority()
	require.NoError(e, err)
	options.Authority = s.Authority
	s.Fleet = fleettest.Start(e, e.Config, options)
}

// StartSidecar starts the sidecar, which reaches the gateways through the fleet's proxy.
func (s *Simulation) StartSidecar(e *env.Env, variables ...string) {
	e.Helper()
	s.MetricsAddress, s.ArchivesAddress = env.FreeAddress(e), env.FreeAddress(e)
	e.Start(env.Command{
		Program: "sidecar", Env: append(env.GatewayProxy(s.Fleet.ProxyURL().String()), variables...),
		Args: []string{
			"--webhooks=false", "--monitor-retry-interval=2s",
			"--metrics-secure=false", "--metrics-bind-address=" + s.MetricsAddress,
			"--must-gather-bind-address=" + s.ArchivesAddress, "--must-gather-folder=" + e.TempDir(),
		},
	})
}

// Scrape returns the lines of the sidecar's metrics that begin with a text.
func (s *Simulation) Scrape(t testing.TB, begin string) string {
	t.Helper()
	response, err := http.Get("http://" + s.MetricsAddress + "/metrics")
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
