//go:build slow

package model_test

import "testing"

func TestNoHistoryViolatesAProperty(t *testing.T) {
	const firstSeed, seeds = 1, 1000
	explore(t, firstSeed, seeds)
}
