// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package rollout_test changes running services on real Kubernetes, with simulated nodes and gateways, and checks that
// no change takes one down. The rarer cases are in test/weekly/edge-cases/rollout and test/weekly/operators.
package rollout_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// shared is where the tests run, each in a namespace of its own.
var shared = rollouttest.WithOperator()

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }
