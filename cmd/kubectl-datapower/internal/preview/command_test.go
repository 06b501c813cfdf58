// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/lint"
	. "github.com/datapower-operator/datapower-operator/test/plugintest"
)

const plainAPI = `apiVersion: oda.tmforum.org/v1
kind: ExposedAPI
metadata: {name: orders}
spec: {name: orders, apiType: openapi, implementation: orders, path: /orders, port: 8080, segment: coreFunction}
`

func TestALocalRenderRefusesTheSpecsThatLintRefuses(t *testing.T) {
	const monitor = "---\napiVersion: datapower.ibm.com/v1beta2\nkind: DataPowerMonitor\nmetadata: {name: gw}\n"
	edited := func(from, to string) string { return strings.Replace(PlainService, from, to, 1) }
	for name, c := range map[string]struct{ manifests, refusal string }{
		"an annotation without a value":  {PlainService + "  annotations:\n    team:\n", ""},
		"a licence that is not accepted": {edited("accept: true", "accept: false"), ""},
		"an absent ConfigMap":            {ShopService, ""},
		"a domain in two parts":          {ShopService + "    - {name: shop}\n", ""},
		"an API":                         {plainAPI, ""},
		"too little memory":              {PlainService + "  resources: {limits: {memory: 1Gi}}\n", "memory"},
		"no licence ID":                  {edited(", license: L-EYGU-PVGRBC", ""), "spec.license.license"},
		"an unknown field":               {PlainService + "  replica: 2\n", "spec.replica"},
		"a chart value in the spec":      {PlainService + "  startCommand: [sh]\n", "spec.startCommand"},
		"a class without a load balancer": {
			PlainService + "  expose: {loadBalancerClass: a, ports: [{name: a, port: 80}]}\n", "loadBalancerClass"},
		"an invalid monitor": {PlainService + monitor + "spec: {lifecycleDebounceMs: 5}",
			"lifecycleDebounceMs"},
		"a monitor of v1beta3": {PlainService + strings.Replace(monitor, "v1beta2", "v1beta3", 1),
			"apiVersion"},
		"an unknown segment": {strings.Replace(plainAPI, "coreFunction", "core", 1), "spec.segment"},
		"a refused policy": {strings.Replace(plainAPI, "port:", "rateLimit: {enabled: true}, port:", 1),
			"rateLimit"},
		"an API without a port": {strings.Replace(plainAPI, "port: 8080, ", "", 1), "port"},
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, Files{"a.yaml": c.manifests, "apis.yaml": "settings: {unsupportedPolicies: refuse}"})
			lintErr := u.Run("lint", "a.yaml", "--api-values=apis.yaml")
			findings := u.Out.String()
			renderErr := u.Run("render", "--local", "-f", "a.yaml", "--api-values=apis.yaml")
			if c.refusal == "" {
				require.NoError(t, lintErr, findings)
				require.NoError(t, renderErr)
				return
			}
			require.ErrorIs(t, lintErr, lint.ErrFindings)
			require.ErrorContains(t, renderErr, c.refusal)
			assert.Contains(t, findings, renderErr.Error())
			assert.NotContains(t, u.Out.String(), "kind: ")
		})
	}
}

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

const chartFolder = "../../../../helm-charts/datapowerservice"

func TestTheBuiltInChartIsThatOfTheOperator(t *testing.T) {
	u := &Terminal{T: t, Root: root}
	require.NoError(t, u.Run("render", "--local", "-f", "testdata/service.yaml", "--chart", chartFolder))
	want := u.Out.String()
	require.NoError(t, u.Run("render", "--local", "-f", "testdata/service.yaml"))
	assert.Equal(t, want, u.Out.String())
}
