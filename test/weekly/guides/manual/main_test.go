// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package manual_test follows the pages of the manual, applies their examples, and compares the plugin's plans and
// previews with what the operator does. The whole operator runs on real Kubernetes with simulated nodes and gateways.
package manual_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/wholeoperator"
)

// fleet has the simulated gateways of the shared cluster.
var fleet *gateway.Fleet

var shared = env.Share(func(t testing.TB) *env.Env {
	site := wholeoperator.Start(t)
	fleet = site.Fleet
	return site.Env
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }
