// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package rollout_test checks the rare cases of changes to running services. The ordinary cases of the same features
// are in test/integration/rollout.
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
