// SPDX-License-Identifier: Apache-2.0

//go:build integration

// Package journeys_test uses the whole operator, with its webhooks, on real Kubernetes with simulated nodes and
// gateways. It has the only cluster of make test, which runs one journey for each feature in the README's table.
package journeys_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/wholeoperator"
)

var (
	fleet *gateway.Fleet
	// metricsAddresses has the address of each program's metrics, by the program's name.
	metricsAddresses map[string]string
)

var shared = env.Share(func(t testing.TB) *env.Env {
	site := wholeoperator.Start(t)
	fleet, metricsAddresses = site.Fleet, site.MetricsAddresses
	return site.Env
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }
