// SPDX-License-Identifier: Apache-2.0

//go:build extended

package model_test

import "testing"

// The CI gate has the seeds before these.
func TestNoFurtherHistoryViolatesAProperty(t *testing.T) {
	const firstSeed, seeds = 1001, 2000
	explore(t, firstSeed, seeds)
}
