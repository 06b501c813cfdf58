// SPDX-License-Identifier: Apache-2.0

//go:build slow

package model_test

import "testing"

func TestNoPlainUndoChangesTheStableRevision(t *testing.T) {
	const firstSeed, seeds = 101, 500
	exploreGoingBack(t, firstSeed, seeds)
}
