// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package monitor_test checks the rare cases of the DataPowerMonitor, such as lost nodes and gateways that hang. The
// ordinary cases are in test/integration/monitor.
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
