// SPDX-License-Identifier: Apache-2.0

// Package wholeoperator starts the whole operator, with its webhooks, on real Kubernetes with simulated nodes and
// gateways. The journeys of make test import this package, so it must not import Helm.
package wholeoperator

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// Site is a running cluster with the operator.
type Site struct {
	*env.Env
	// Fleet has the simulated gateways.
	Fleet *gateway.Fleet
	// MetricsAddresses has the address of each program's metrics, by the program's name.
	MetricsAddresses map[string]string
}

// Start starts a cluster and both programs of the operator, and waits until the webhooks work.
func Start(t testing.TB) Site {
	e := env.New(t, cluster.Options{Nodes: 3, AuditLog: true}, env.File(t, "config/crd/bases"),
		env.File(t, "config/crd/oda/bases"), env.IstioCRDs(t), env.ServiceMonitorCRD(t))
	settings := gateway.Settings{Start: config.Variant{BuiltInsDown: true}} // The manual must work with such gateways.
	fleet := fleettest.Start(t, e.Config, gateway.FleetOptions{Settings: settings})
	ServePortForwarding(e, fleet)
	const setting = "APIOPERATORISTIO_INTERNALSEGMENTS=coreFunction,managementFunction,securityFunction"
	e.In(t, "datapower-system").Kubectl("create", "cm", "datapower-operator-settings", "--from-literal="+setting)
	metricsAddresses := map[string]string{}
	for program, args := range map[string][]string{"helm-operator": nil, "sidecar": {
		"--conversion=process", "--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0", "--webhook-drain=0",
		"--monitor-retry-interval=2s",
	}} {
		metricsAddresses[program] = env.FreeAddress(t)
		e.Start(env.Command{
			Program: program, Env: append(env.GatewayProxy(fleet.ProxyURL().String()), setting),
			Args: append(args, "--metrics-secure=false", "--metrics-bind-address="+metricsAddresses[program]),
		})
	}
	e.Becomes("crd/datapowerservices.datapower.ibm.com", ".spec.conversion.strategy", "Webhook")
	e.Eventually("the webhooks validate", func() bool {
		_, err := e.At("default").TryApply(env.Service("probe", "version: none"), "--dry-run=server")
		return err != nil && strings.Contains(err.Error(), "10.6-lts")
	})
	return Site{Env: e, Fleet: fleet, MetricsAddresses: metricsAddresses}
}

// ServePortForwarding lets kubectl port-forward reach the simulated gateways, as in the cluster of make demo.
func ServePortForwarding(e *env.Env, gateways *gateway.Fleet) {
	socket := e.Cluster.EgressSocket()
	require.NoError(e, os.MkdirAll(filepath.Dir(socket), 0o700))
	egress, err := net.Listen("unix", socket)
	require.NoError(e, err)
	gateways.ServeKubelet(egress)
}
