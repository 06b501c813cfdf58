// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/plantruth"
)

// This test is a sample of the test in test/weekly/extended/plan.
func TestThePlanPredictsWhatTheOperatorDoes(t *testing.T) {
	t.Parallel()
	plantruth.Compare(t, withoutOperator, 2, 10)
}
