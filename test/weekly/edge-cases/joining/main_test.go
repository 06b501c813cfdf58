// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package joining_test checks what the operator does with new gateways that fail to join their peering. The simulated
// gateways have the variant wait=short, so a new gateway founds a second group if its peers are slow.
package joining_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/peering"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// fleet has the gateways of the running cluster.
var fleet *gateway.Fleet

// shared is where the tests run, each in a namespace of its own.
var shared = env.Share(func(t testing.TB) *env.Env {
	e := env.New(t, cluster.Options{Nodes: 3})
	settings := gateway.Settings{Variant: peering.Variant{WaitShort: true}}
	fleet = fleettest.Start(e, e.Config, gateway.FleetOptions{Settings: settings})
	e.Start(env.Command{Program: "helm-operator"})
	e.Start(env.Command{
		Program: "sidecar", Env: env.GatewayProxy(fleet.ProxyURL().String()),
		Args: []string{"--webhooks=false", "--monitor-retry-interval=2s"},
	})
	return e
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }
