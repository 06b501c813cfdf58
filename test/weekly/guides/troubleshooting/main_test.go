// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package troubleshooting_test causes faults of docs/troubleshooting.md, on real Kubernetes with simulated nodes and
// gateways. The golden files in testdata hold what a person on call reads first. To rewrite them, run:
//
//	make test-slow PACKAGES=./test/weekly/guides/troubleshooting TEST_FLAGS=-update
package troubleshooting_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// shared is where the tests run, each in a namespace of its own.
var shared = env.Share(func(t testing.TB) *env.Env {
	e := env.New(t, cluster.Options{Nodes: 6})
	fleet := fleettest.Start(t, e.Config, gateway.FleetOptions{})
	e.Start(env.Command{Program: "helm-operator"})
	e.Start(env.Command{
		Program: "sidecar", Env: env.GatewayProxy(fleet.ProxyURL().String()),
		Args: []string{
			"--webhooks=false", "--monitor-retry-interval=2s",
			"--must-gather-bind-address=" + env.FreeAddress(t), "--must-gather-folder=" + t.TempDir(),
		},
	})
	return e
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }
