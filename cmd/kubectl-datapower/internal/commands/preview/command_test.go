// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

const plainAPI = `apiVersion: oda.tmforum.org/v1
kind: ExposedAPI
metadata: {name: orders}
spec: {name: orders, apiType: openapi, implementation: orders, path: /orders, port: 8080, segment: coreFunction}
`

func TestALocalRenderUsesTheValuesOfTheSite(t *testing.T) {
	u := offline(t, Files{
		"a.yaml":    PlainService + "---\n" + plainAPI,
		"site.yaml": "defaults: {monitor: {monitorGatewayPeering: true}}",
		"apis.yaml": "settings: {gateway: edge/public}",
		"bad.yaml":  "defaults: {monitor: {restManagement: {tls: {secretName: Not_A_Name}}}}",
	})
	render := func(flags string) error { return u.Run(strings.Fields("render --local -f a.yaml " + flags)...) }
	require.NoError(t, render("--values site.yaml --api-values apis.yaml"))
	for _, line := range []string{"type: OnDelete", "monitorGatewayPeering: true", "- edge/public"} {
		assert.Contains(t, u.Out.String(), line)
	}
	require.ErrorContains(t, render("--values bad.yaml --api-values apis.yaml"), "--values bad.yaml: ")
	require.ErrorContains(t, render("--values site.yaml --api-values bad.yaml"), "--api-values bad.yaml: ")
}

func TestErrorsOfALocalRenderSayWhatToDo(t *testing.T) {
	for flags, want := range map[string]string{
		"-f testdata/service.yaml --chart nowhere": "--chart",
		"-f testdata/none.yaml":                    "no DataPowerService to render",
		"-f testdata/wrong.yaml":                   "replicas",
	} {
		err := (&Terminal{T: t, Root: root}).Run(strings.Fields("render --local " + flags)...)
		assert.ErrorContains(t, err, want, flags)
	}
}

func TestRenderReadsWhatKubectlReads(t *testing.T) {
	asJSON, err := yaml.YAMLToJSON([]byte(PlainService))
	require.NoError(t, err)
	u := offline(t, Files{
		"a.yaml": PlainService, "utf16.yaml": PowerShell(PlainService),
		"folder/deep/a.yml": "---\n# empty\n---\n" + PlainService + BrokenConfig,
		"list.json":         "\ufeff" + `{"apiVersion":"v1","kind":"List","items":[` + string(asJSON) + "]}",
		"stream.json":       `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"}}` + string(asJSON),
		"older.yaml": strings.NewReplacer("v1beta3", "v1beta2", ", license: L-EYGU-PVGRBC", "").
			Replace(PlainService),
		"k/a.yaml": PlainService, "k/kustomization.yaml": "resources: [a.yaml]",
		"values.yaml": PowerShell("defaults:\n  annotations: {team: payments}\n"),
	})
	require.NoError(t, u.Run("render", "--local", "-f", "a.yaml"))
	want := u.Out.String()
	require.Contains(t, want, "\nkind: StatefulSet\n")
	u.Input = PowerShell(PlainService)
	for _, flags := range []string{
		"-f utf16.yaml", "-R -f folder", "-f list.json", "-f stream.json", "-f older.yaml", "-k k", "-f -",
	} {
		require.NoError(t, u.Run(strings.Fields("render --local "+flags)...), flags)
		assert.Equal(t, want, u.Out.String(), flags)
	}
	require.NoError(t, u.Run("render", "--local", "-f", "a.yaml", "--values", "values.yaml"))
	assert.Contains(t, u.Out.String(), "team: payments")
}

const chartFolder = "../../../../../helm-charts/datapowerservice"

func TestTheBuiltInChartIsThatOfTheOperator(t *testing.T) {
	u := &Terminal{T: t, Root: root}
	require.NoError(t, u.Run("render", "--local", "-f", "testdata/service.yaml", "--chart", chartFolder))
	want := u.Out.String()
	require.NoError(t, u.Run("render", "--local", "-f", "testdata/service.yaml"))
	assert.Equal(t, want, u.Out.String())
}
