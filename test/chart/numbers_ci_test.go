// SPDX-License-Identifier: Apache-2.0

//go:build slow

package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLargeNumbersRenderWithAllTheirDigitsForTheOperatorAndForHelm(t *testing.T) {
	tried := 0
	for name, f := range fixtures(t) {
		tried += tryLargeNumbers(t, name, f)
	}
	assert.Greater(t, tried, 10)
}
