// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

func loadSiteLimit(value string) (*config.Config, error) {
	values := config.ChartValues{config.ServiceValuesKey: "siteChanges: {maxConcurrent: " + value + "}"}
	return config.LoadWith("../../watches.yaml", nil, values)
}

func TestTheSiteLimitIsANumberOrAPercentageThatIsRoundedUp(t *testing.T) {
	for value, want := range map[string]int{"null": 3, "10%": 3, "1%": 1, "100%": 21, "0%": 0, "0": 0, "5": 5} {
		loaded, err := loadSiteLimit(value)
		require.NoError(t, err, value)
		assert.Equal(t, want, loaded.Service.SiteLimit().Of(21), value)
	}
	for _, value := range []string{"-1", "101%", "1.5", "ten", "''", "10 %", "true", "[1]"} {
		_, err := loadSiteLimit(value)
		assert.ErrorContains(t, err, "/siteChanges/maxConcurrent", value)
	}
}
