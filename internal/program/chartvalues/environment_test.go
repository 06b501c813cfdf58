package chartvalues

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestAnInvalidVariableIsNotBlamedOnTheChartValues(t *testing.T) {
	for _, f := range []*Follower{newFollower(), newFollower(file(config.ChartValuesConfigMap, house))} {
		f.Getenv = func(name string) string { return map[string]string{oda.EnvPublicPort: "70000"}[name] }
		_, err := f.adopt(t.Context(), observe(t, f))
		require.ErrorContains(t, err, "APIOPERATORISTIO_PUBLICPORT is 70000")
		assert.NotContains(t, err.Error(), "chart")
	}
}

func TestAnInvalidSettingInTheChartValuesNamesTheirConfigMap(t *testing.T) {
	values := file(config.ChartValuesConfigMap, "")
	values.Data = map[string]string{"exposedapi.yaml": "settings: {publicPort: 70000}"}
	f := newFollower(values)
	_, err := f.adopt(t.Context(), observe(t, f))
	require.ErrorIs(t, err, oda.ErrSettings)
	assert.ErrorContains(t, err, "ConfigMap system/"+config.ChartValuesConfigMap)
}
