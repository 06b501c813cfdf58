package config_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

const productWatches = "../../watches.yaml"

func load(t *testing.T, path string) *config.Config {
	t.Helper()
	c, err := config.Load(path, environment)
	require.NoError(t, err)
	return c
}

// write creates a folder with a watches file and a chart with these values, and returns the path of the watches file.
func write(t *testing.T, values, watches string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range map[string]string{
		"chart/Chart.yaml": "{apiVersion: v2, name: demo, version: 1.0.0}", "chart/values.yaml": values, "watches.yaml": watches,
	} {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	return filepath.Join(dir, "watches.yaml")
}

const demoValues = `
defaults: {users: [{name: admin, passwordSecret: s, accessLevel: privileged}], healthCheck: {port: 1}}
catalogue: {channels: {10.6-lts: {version: 10.6.0.1}}, versions: {10.6.0.1: {licenses: [L-ONE]}}}
`

func TestOverrideValuesApplyToAllThatIsReadOfDataPowerService(t *testing.T) {
	s := load(t, write(t, demoValues, `
- group: datapower.ibm.com
  version: v1beta3
  kind: DataPowerService
  chart: chart
  kinds: {v1: [Service]}
  overrideValues:
    catalogue.channels.house-lts.version: 10.6.0.1
    catalogue.aliases.old-house: house-lts
    defaults.users[1]: {name: operator, passwordSecret: other, accessLevel: privileged}
    defaults.healthCheck.port: 12345678
`)).Service
	exact, known := s.Catalogue.Resolve("old-house")
	assert.True(t, known)
	assert.Equal(t, "10.6.0.1", exact)
	assert.Equal(t, []string{"L-ONE"}, s.Catalogue.LicensesOf("house-lts"))
	assert.Equal(t, []v1beta3.User{
		{Name: "admin", PasswordSecret: "s", AccessLevel: "privileged"}, {Name: "operator", PasswordSecret: "other", AccessLevel: "privileged"},
	}, s.Users)
	port := s.Values["defaults"].(map[string]any)["healthCheck"].(map[string]any)["port"]
	assert.Equal(t, int64(12345678), port, "integers stay integers")
}

func TestSettingsOfAPIsComeFromTheEnvironment(t *testing.T) {
	read := func(getenv func(string) string) (config.APISettings, error) {
		c, err := config.Load(productWatches, getenv)
		if err != nil {
			return config.APISettings{}, err
		}
		assert.Equal(t, c.APIs[oda.KindExposedAPI], c.APIs["API"])
		return c.APIs[oda.KindExposedAPI], nil
	}
	s, err := read(func(name string) string { return map[string]string{oda.EnvGateway: "istio-system/main"}[name] })
	require.NoError(t, err)
	assert.Equal(t, "istio-system/main", s.Gateway)
	s, err = read(func(string) string { return "" })
	require.NoError(t, err)
	assert.Equal(t, oda.Settings{
		Gateway: "component-gateway", Metrics: oda.MetricsServiceMonitor, SegmentSafePrefix: true,
		InternalSegments:    []string{"managementFunction", "securityFunction"},
		UnsupportedPolicies: oda.RefuseAccessControl,
	}, s.Settings)
	s, err = read(func(name string) string {
		return map[string]string{
			oda.EnvGateway: " canvas/component-gateway ", oda.EnvPublicHostname: " 10.1.2.3 ", "APIOPERATORISTIO_HOSTFROMSPEC": "true",
			"APIOPERATORISTIO_SEGMENTSAFEPREFIX": "TRUE", oda.EnvInternalSegments: "securityFunction, managementFunction",
		}[name]
	})
	require.NoError(t, err)
	assert.Equal(t, oda.Settings{
		Gateway: "canvas/component-gateway", PublicHostname: "10.1.2.3", Metrics: oda.MetricsServiceMonitor, HostFromSpec: true,
		SegmentSafePrefix: true, InternalSegments: []string{"securityFunction", "managementFunction"},
		UnsupportedPolicies: oda.RefuseAccessControl,
	}, s.Settings)
	for variable, c := range map[string][2]string{
		oda.EnvMetrics:                  {"Graphite", `OPENMETRICS_IMPLEMENTATION is "Graphite"; known are ServiceMonitor, PrometheusAnnotation(s) and DataDogAnnotation(s)`},
		"APIOPERATORISTIO_HOSTFROMSPEC": {"perhaps", `APIOPERATORISTIO_HOSTFROMSPEC is "perhaps"`},
		oda.EnvInternalSegments: {"coreFunction, managment",
			`APIOPERATORISTIO_INTERNALSEGMENTS has "managment"; known are coreFunction, managementFunction, securityFunction`},
	} {
		_, err = read(func(name string) string { return map[string]string{variable: c[0]}[name] })
		assert.ErrorContains(t, err, c[1])
	}
}

func TestTheProductsConfigurationIsValid(t *testing.T) {
	c := load(t, productWatches)
	want, err := filepath.Abs("../../helm-charts/datapowerservice")
	require.NoError(t, err)
	assert.Equal(t, want, c.Watches[0].ChartPath)
	// The default user of IBM's operator.
	assert.Equal(t, []v1beta3.User{{Name: "admin", PasswordSecret: "admin-credentials", AccessLevel: "privileged"}}, c.Service.Users)
}

func TestKindsThatTheOperatorDoesNotKnowNeedNothingOfTheirChart(t *testing.T) {
	c := load(t, write(t, "", "[{group: example.test, version: v1, kind: Demo, chart: chart, kinds: {v1: [Service]}}]"))
	assert.Len(t, c.Watches, 1)
	assert.Nil(t, c.Service)
	assert.Empty(t, c.APIs)
}

func TestErrorsNameTheFileThatIsWrong(t *testing.T) {
	const service = "[{group: datapower.ibm.com, version: v1beta3, kind: DataPowerService, chart: chart, kinds: {v1: [Service]}}]"
	_, err := config.Load(filepath.Join(t.TempDir(), "watches.yaml"), environment)
	require.ErrorIs(t, err, os.ErrNotExist)
	for name, tc := range map[string]struct{ values, watches, want string }{
		"no watches":               {demoValues, "[]", "watches.yaml"},
		"no chart":                 {demoValues, "[{group: datapower.ibm.com, version: v1beta3, kind: DataPowerService, chart: other, kinds: {v1: [Service]}}]", "other"},
		"no catalogue":             {"{}", service, "chart: no catalogue"},
		"users that are text":      {"{catalogue: {}, defaults: {users: admin}}", service, "defaults.users"},
		"versions that are a list": {"{catalogue: {versions: [1]}}", service, "catalogue"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := config.Load(write(t, tc.values, tc.watches), environment)
			assert.ErrorContains(t, err, tc.want)
		})
	}
}
