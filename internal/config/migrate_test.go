// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestACopyOfTheValuesOfRelease060IsAcceptedAndChangesNothing(t *testing.T) {
	present, err := os.ReadFile(serviceChart + "/values.yaml")
	require.NoError(t, err)
	for _, without := range []string{string(present), "debug: true\noperator:\n  stopped: false\n"} {
		stored := strings.Replace(without, "\noperator:\n", "\noperator:\n  hold: false\n", 1)
		require.NotEqual(t, without, stored)
		want, err := withServiceValues(without)
		require.NoError(t, err)
		got, err := withServiceValues(stored)
		require.NoError(t, err)
		assert.Equal(t, want.Service.Values, got.Service.Values)
	}
}

// An upgrade must not put a ConfigMap in force that the release before has rejected.
func TestOnlyTheDefaultOfTheValueHoldIsDropped(t *testing.T) {
	for _, stored := range []string{"operator: {hold: true}", "operator: {hold: null}", "operator: {hold: 'false'}"} {
		_, err := withServiceValues(stored)
		assert.ErrorContains(t, err, "at '/operator'", stored)
	}
}
