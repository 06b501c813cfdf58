//go:build slow

// Package monitor_test runs the operator's programs against real Kubernetes with simulated nodes and stand-in gateways
// that really lose peers, and checks what the DataPowerMonitor makes of it.
package monitor_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/monitortest"
)

// shared is where the tests run, each in a namespace of its own.
var shared = monitortest.Share()

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }
