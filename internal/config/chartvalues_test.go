package config_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

const serviceChart = "../../helm-charts/datapowerservice"

const mirrored = `# Zürich
registries:
  production: mirror.example.com:5000/datapower
catalogue:
  channels:
    house-lts: {version: 10.6.0.99}
    10.0-cd: null
  versions:
    10.6.0.99: {digests: {datapower-prod: "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}}
securityContext: {runAsUser: 1000650000, fsGroup: null}
`

func withServiceValues(text string) (*config.Config, error) {
	return config.LoadWith(productWatches, environment, config.ChartValues{config.ServiceValuesKey: text})
}

func TestChartValuesAreMergedAsHelmMergesThem(t *testing.T) {
	c, err := withServiceValues(mirrored)
	require.NoError(t, err)
	ours, err := loader.LoadFiles(c.Watches[0].ChartFiles)
	require.NoError(t, err)
	got, err := chartutil.CoalesceValues(ours, nil)
	require.NoError(t, err)

	plain, err := loader.Load(serviceChart)
	require.NoError(t, err)
	given, err := chartutil.ReadValues([]byte(mirrored))
	require.NoError(t, err)
	want, err := chartutil.CoalesceValues(plain, given)
	require.NoError(t, err)
	assert.Equal(t, want, got)

	assert.Subset(t, c.Service.Catalogue.Channels(), []string{"house-lts", "10.6-lts"})
	assert.NotContains(t, c.Service.Catalogue.Channels(), "10.0-cd")
}

func TestChartValuesAsEditorsSaveThem(t *testing.T) {
	want, err := config.LoadFS(os.DirFS("../.."), "watches.yaml", environment, config.ChartValues{config.ServiceValuesKey: mirrored})
	require.NoError(t, err)
	windows := strings.ReplaceAll(mirrored, "\n", "\r\n")
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(windows)
	require.NoError(t, err)
	for name, text := range map[string]string{
		"CRLF": windows, "UTF-16": wide, "a byte order mark": "\ufeff" + mirrored, "separators": "# site\n---\n" + mirrored + "---\n",
	} {
		got, err := withServiceValues(text)
		require.NoError(t, err, name)
		assert.Equal(t, want.Service.Values, got.Service.Values, name)
	}
	whole, err := os.ReadFile(serviceChart + "/values.yaml")
	require.NoError(t, err)
	for _, text := range []string{"", "# nothing yet\n", string(whole)} {
		got, err := withServiceValues(text)
		require.NoError(t, err)
		assert.Equal(t, load(t, productWatches).Service.Catalogue, got.Service.Catalogue)
	}
}

func TestATypoInChartValuesIsReportedByItsPath(t *testing.T) {
	for text, want := range map[string]string{
		"registrys: {}":                                         "'registrys' not allowed",
		"networkPolicy: {enabled: perhaps}":                     "'/networkPolicy/enabled'",
		"defaults:":                                             "'/defaults'",
		"catalogue: {listOlderVersions: 'false'}":               "'/catalogue/listOlderVersions'",
		"catalogue: {channels: }":                               "'/catalogue/channels': must not be empty",
		"registries: {prodution: a}":                            "'/registries/prodution': unknown key",
		"registries: {production: 'https://a.example.com'}":     "'/registries/production': must have the form",
		"registries:":                                           "'/registries/production'",
		"catalogue: {channels: {a: {verison: 10.6.0.1}}}":       "'/catalogue/channels/a/verison'",
		"catalogue: {channels: {a: {version: 10.6}}}":           "'/catalogue/channels/a/version'",
		"catalogue: {versions: {10.6.0.99: {licences: [L-A]}}}": "'/catalogue/versions/10.6.0.99/licences'",
		"defaults: {resources: {production: {limit: {}}}}":      "'/defaults/resources/production/limit'",
		"operator: {stopped: true}":                             "'/operator'",
		"debug: true\ndebug: false":                             "line 2",
		"debug: true\n---\nreplicas: 2":                         "several YAML documents",
		"- debug":                                               "must be a YAML map",

		"registries:\n\tproduction: a":                  "line 2: found character that cannot start any token",
		"registries:\n  production:\u00a0a\n  other: b": "line 3: mapping values are not allowed",
		"```yaml\ndebug: true\n```":                     "found character that cannot start any token",

		"defaults: {healthCheck: {port: 0}}":                                "'/defaults/healthCheck/port'",
		"defaults: {resources: {production: {limits: {memory: 12GB}}}}":     "'/defaults/resources/production/limits/memory'",
		"catalogue: {versions: {10.6.0.1: {digests: {production: a}}}}":     "/digests/production': unknown key",
		"catalogue: {versions: {10.6.0.1: {digests: {datapower-prod: a}}}}": "/digests/datapower-prod': must have the form",

		"catalogue: {versions: {10.6.0.1: {tag: 'a b'}}}":              "'/catalogue/versions/10.6.0.1/tag'",
		"catalogue: {versions: {10.6.0.l: {tag: a}}}":                  "'/catalogue/versions/10.6.0.l'",
		"catalogue: {aliases: {stable: 10.6-lst}}":                     "'/catalogue/aliases/stable': must name a channel",
		"catalogue: {licenses: {L-A: {use: [production]}}}":            `'/catalogue/licenses': unknown field "L-A.use"`,
		"defaults: {livenessProbe: {periodSecond: 9}}":                 `'/defaults/livenessProbe': unknown field "periodSecond"`,
		"defaults: {users: [{name: a, paswordSecret: b}]}":             `'/defaults/users': unknown field "[0].paswordSecret"`,
		"metering: {prod: {productID: a}}":                             "'/metering/prod': unknown key",
		"metering: {production: {productID: 5}}":                       "/productID': must be text",
		"metering: {production: {productID: ...}}":                     "/productID': must be the value from IBM",
		"metering: {production: {productID: ''}}":                      "/productID': must be the value from IBM",
		"metering: {production: {datapower.ibm.com/gateway: a}}":       "belongs to the operator",
		"metering: {production: a}":                                    "'/metering",
		"metering: {production: {product ID: a}}":                      "'/metering/production/product ID'",
		"defaults: {annotations: {prometheus.io/scrape: false}}":       "'/defaults/annotations'",
		"securityContext: {container: {readOnlyRootFileSystem: true}}": `'/securityContext/container': unknown field`,
		"networkPolicy: {egress: [{port: [{port: 443}]}]}":             `'/networkPolicy/egress': unknown field "[0].port"`,
		"networkPolicy: {mode: Restrictd}":                             "networkPolicy.mode",
		"podDisruptionBudget: {maxUnavailable: 0}":                     "podDisruptionBudget.maxUnavailable",
		"service: {enabled: true}":                                     "service.ports",
	} {
		_, err := withServiceValues(text)
		require.ErrorIs(t, err, config.ErrMalformed, text)
		assert.ErrorContains(t, err, config.ServiceValuesKey)
		assert.ErrorContains(t, err, want)
	}
	_, err := config.LoadWith(productWatches, environment, config.ChartValues{"values.yaml": mirrored})
	assert.ErrorContains(t, err, `"values.yaml" names no chart; use datapowerservice.yaml or exposedapi.yaml`)
	_, err = config.LoadWith(productWatches, environment, config.ChartValues{"exposedapi.yaml": "setings: {cors: true}"})
	assert.ErrorContains(t, err, "exposedapi.yaml: at '/setings'")
}

func TestOnlyVariablesThatAreSetWinOverChartValues(t *testing.T) {
	getenv := func(name string) string { return map[string]string{oda.EnvGateway: "from/variable"}[name] }
	c, err := config.LoadWith(productWatches, getenv, config.ChartValues{"exposedapi.yaml": "settings: {cors: true, gateway: a/b}"})
	require.NoError(t, err)
	assert.True(t, c.APIs[oda.KindExposedAPI].CORS)
	assert.Equal(t, "from/variable", c.APIs[oda.KindExposedAPI].Gateway)

	overrides, err := config.ParseOverrides(c.Watches[1].OverrideValues, getenv)
	require.NoError(t, err)
	merged, err := overrides.Merge(map[string]any{"settings": map[string]any{"cors": false}}, nil)
	require.NoError(t, err)
	assert.Equal(t, true, merged["settings"].(map[string]any)["cors"], "a tenant's spec cannot change a setting")
}

func TestOlderVersionsAreListedUnlessTheChartValuesSayOtherwise(t *testing.T) {
	for values, complete := range map[string]bool{"": true, "catalogue: {listOlderVersions: false}": false} {
		loaded, err := withServiceValues(values)
		require.NoError(t, err)
		catalogue := loaded.Service.Catalogue
		listed := catalogue.ListedVersions("10.6.0.11")
		assert.Equal(t, complete, len(listed) == len(catalogue.Versions()), values)
		assert.Subset(t, listed, []string{"10.6.0.11", "11.0.0.3"}, values)
	}
}
