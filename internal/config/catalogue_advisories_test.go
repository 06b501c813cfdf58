package config_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

// The versions are those of the record of CVE-2026-14269.
func TestVulnerableVersionsNameTheirFix(t *testing.T) {
	values, err := os.ReadFile("../../helm-charts/datapowerservice/values.yaml")
	require.NoError(t, err)
	catalogue, err := config.ParseCatalogue(values)
	require.NoError(t, err)
	for version, fixed := range map[string]string{
		"10.5.0.22": "10.5.0.23", "10.6.0.9": "10.6.0.11", "10.6.0.10sr1": "10.6.0.11", "11.0.0.2": "11.0.0.3",
	} {
		found := catalogue.Advisories(version)
		require.Len(t, found, 1, version)
		assert.Regexp(t, "CVE-2026-14269 .*: update to "+fixed+"$", found[0])
	}
	for _, version := range []string{"10.5.0.23", "10.5-lts", "10.6.0.11", "10.6-lts", "11.0.0.3", "11.0.0.10", ""} {
		assert.Empty(t, catalogue.Advisories(version), version)
	}
}

func TestEveryChannelIsMaintainedOrWarnsOfItsSuccessor(t *testing.T) {
	values, err := os.ReadFile("../../helm-charts/datapowerservice/values.yaml")
	require.NoError(t, err)
	catalogue, err := config.ParseCatalogue(values)
	require.NoError(t, err)
	var silent []string
	for _, channel := range catalogue.Channels() {
		if len(catalogue.Advisories(channel)) == 0 {
			silent = append(silent, channel)
		}
	}
	assert.Equal(t, []string{"10.5-lts", "10.6-lts", "11.0-sc2"}, silent)
	for _, version := range []string{"10.0-eus", "10.0-cd", "10.0.0.0", "10.5-cd", "10.5.1.0"} {
		found := catalogue.Advisories(version)
		require.Len(t, found, 1, version)
		assert.Contains(t, found[0], "gets no more security fixes: update to 10.6-lts")
	}
	for _, version := range []string{"10.6-cd", "10.6.1.0"} {
		found := catalogue.Advisories(version)
		require.Len(t, found, 2, version)
		assert.Regexp(t, "CVE-2026-14269 .*: update to 11.0.0.3$", found[0])
		assert.Contains(t, found[1], "gets no more security fixes: update to 11.0-sc2")
	}
}
