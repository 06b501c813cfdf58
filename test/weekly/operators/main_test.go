// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package operators_test checks the rollouts for which a test must kill or freeze the operator, or give the operator
// other chart values. So each test starts its own operator, which watches only the test's namespace.
package operators_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// withoutOperator is where the tests run, each with its own namespace and operator.
var withoutOperator = rollouttest.WithoutOperator()

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }
