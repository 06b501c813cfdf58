// SPDX-License-Identifier: Apache-2.0

package exposedapichart_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func (b bench) settings(variables map[string]string) (config.APISettings, error) {
	return config.ReadAPISettings(b.chart.Values(), b.overrides, func(name string) string { return variables[name] })
}

func TestThePublicAddressIsReadFromTheEnvironment(t *testing.T) {
	b := newBench(t)
	for _, host := range []string{"API.example.com", "localhost", "10.1.2.3", "2001:db8::1", "*.example.com", "*"} {
		got, err := b.settings(map[string]string{
			oda.EnvPublicHostname: host, oda.EnvPublicScheme: " HTTPS ", oda.EnvPublicPort: "8443",
			oda.EnvAllowExternalName: "true",
		})
		require.NoError(t, err, host)
		assert.Equal(t, oda.Settings{
			Gateway: oda.DefaultGateway, Metrics: oda.MetricsServiceMonitor, SegmentSafePrefix: true,
			InternalSegments:    []string{oda.SegmentManagement, oda.SegmentSecurity},
			UnsupportedPolicies: oda.RefuseAccessControl,
			PublicHostname:      host, PublicScheme: "https", PublicPort: 8443, AllowExternalName: true,
		}, got.Settings)
	}
}

func TestAnInvalidSettingIsRefusedByName(t *testing.T) {
	b := newBench(t)
	for variable, values := range map[string][]string{
		oda.EnvPublicHostname:    {"api.example.com:8443", "https://api.example.com", "example.com/v4", "a b"},
		oda.EnvPublicScheme:      {"ftp", "https://", "443"},
		oda.EnvPublicPort:        {"-1", "65536", "https", "4294967739"},
		oda.EnvAllowExternalName: {"yes"},
	} {
		for _, value := range values {
			_, err := b.settings(map[string]string{variable: value})
			require.ErrorIs(t, err, oda.ErrSettings, value)
			assert.Contains(t, strings.ToUpper(err.Error()), strings.TrimPrefix(variable, "APIOPERATORISTIO_"))
		}
	}
}
