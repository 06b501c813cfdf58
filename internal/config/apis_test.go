package config_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestASettingOfTheWrongTypeNamesItsVariableAndTheAllowedValues(t *testing.T) {
	for variable, c := range map[string]struct{ value, want string }{
		oda.EnvAllowExternalName:                 {"yes", ` is "yes"; use true or false`},
		"APIOPERATORISTIO_CORS":                  {"1", " is 1; use true or false"},
		"APIOPERATORISTIO_HOSTFROMSPEC":          {"on", ` is "on"; use true or false`},
		"APIOPERATORISTIO_SEGMENTSAFEPREFIX":     {"no", ` is "no"; use true or false`},
		"APIOPERATORISTIO_UNSUPPORTEDPOLICIES":   {"true", " is true; use ignore or refuse"},
		"APIOPERATORISTIO_VIRTUALSERVICEVERSION": {"1", " is 1; use v1alpha3, v1beta1 or v1"},
		oda.EnvPublicPort:                        {"https", ` is "https"; use a port from 1 to 65535`},
		oda.EnvPublicScheme:                      {"443", " is 443; use http or https"},
		oda.EnvPublicHostname:                    {"true", " is true; use a host name"},
		oda.EnvGateway:                           {"true", " is true; use the name of a Gateway"},
		oda.EnvMetrics:                           {"false", " is false; use ServiceMonitor"},
		oda.EnvInternalSegments:                  {"true", " is [true]; use coreFunction"},
	} {
		_, err := config.Load(productWatches, func(name string) string {
			return map[string]string{variable: c.value}[name]
		})
		require.ErrorIs(t, err, oda.ErrSettings, variable)
		assert.ErrorContains(t, err, variable+c.want)
	}
}

func TestNoSpecChoosesASettingWhoseVariableIsNotSet(t *testing.T) {
	unset := func(string) string { return "" }
	spec := map[string]any{"settings": map[string]any{
		"internalSegments": []any{"coreFunction"}, "unsupportedPolicies": "ignore", "segmentSafePrefix": false,
	}}
	for values, segments := range map[string][]any{
		"":                                   {"managementFunction", "securityFunction"},
		"settings: {internalSegments: null}": {"managementFunction", "securityFunction"},
		"settings: {internalSegments: []}":   {},
	} {
		c, err := config.LoadWith(productWatches, unset, config.ChartValues{config.APIValuesKey: values})
		require.NoError(t, err, values)
		assert.Len(t, c.APIs[oda.KindExposedAPI].InternalSegments, len(segments), values)
		overrides, err := config.ParseOverrides(c.Watches[1].OverrideValues, unset)
		require.NoError(t, err)
		merged, err := overrides.Merge(spec, nil)
		require.NoError(t, err)
		assert.Subset(t, merged["settings"], map[string]any{
			"internalSegments": segments, "unsupportedPolicies": "refuseAccessControl", "segmentSafePrefix": true,
		}, values)
	}
}
