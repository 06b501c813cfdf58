// SPDX-License-Identifier: Apache-2.0

//go:build extended

// Package plan_test compares the predictions of kubectl datapower plan with the outcomes of many random edits. A sample
// of the same comparison is in test/weekly/operators.
package plan_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/plantruth"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// withoutOperator is where the histories run, each with its own namespace and operator.
var withoutOperator = rollouttest.WithoutOperator()

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

func TestThePlanPredictsTheOutcomeOfTwoHundredEdits(t *testing.T) {
	plantruth.Compare(t, withoutOperator, 8, 25)
}
