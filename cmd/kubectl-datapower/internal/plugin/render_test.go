// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const plainAPI = `apiVersion: oda.tmforum.org/v1
kind: ExposedAPI
metadata: {name: orders}
spec: {name: orders, apiType: openapi, implementation: orders, path: /orders, port: 8080, segment: coreFunction}
`

func TestALocalRenderRefusesTheSpecsThatLintRefuses(t *testing.T) {
	const monitor = "---\napiVersion: datapower.ibm.com/v1beta2\nkind: DataPowerMonitor\nmetadata: {name: gw}\n"
	edited := func(from, to string) string { return strings.Replace(plainService, from, to, 1) }
	for name, c := range map[string]struct{ manifests, refusal string }{
		"an annotation without a value":  {plainService + "  annotations:\n    team:\n", ""},
		"a licence that is not accepted": {edited("accept: true", "accept: false"), ""},
		"an absent ConfigMap":            {shopService, ""},
		"a domain in two parts":          {shopService + "    - {name: shop}\n", ""},
		"an API":                         {plainAPI, ""},
		"too little memory":              {plainService + "  resources: {limits: {memory: 1Gi}}\n", "memory"},
		"no licence ID":                  {edited(", license: L-EYGU-PVGRBC", ""), "spec.license.license"},
		"an unknown field":               {plainService + "  replica: 2\n", "spec.replica"},
		"a chart value in the spec":      {plainService + "  startCommand: [sh]\n", "spec.startCommand"},
		"an invalid monitor": {plainService + monitor + "spec: {lifecycleDebounceMs: 5}",
			"lifecycleDebounceMs"},
		"a monitor of v1beta3": {plainService + strings.Replace(monitor, "v1beta2", "v1beta3", 1),
			"apiVersion"},
		"an unknown segment": {strings.Replace(plainAPI, "coreFunction", "core", 1), "spec.segment"},
		"a refused policy": {strings.Replace(plainAPI, "port:", "rateLimit: {enabled: true}, port:", 1),
			"rateLimit"},
		"an API without a port": {strings.Replace(plainAPI, "port: 8080, ", "", 1), "port"},
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, files{"a.yaml": c.manifests, "apis.yaml": "settings: {unsupportedPolicies: refuse}"})
			lintErr := u.run("lint", "a.yaml", "--api-values=apis.yaml")
			findings := u.out.String()
			renderErr := u.run("render", "--local", "-f", "a.yaml", "--api-values=apis.yaml")
			if c.refusal == "" {
				require.NoError(t, lintErr, findings)
				require.NoError(t, renderErr)
				return
			}
			require.ErrorIs(t, lintErr, ErrFindings)
			require.ErrorContains(t, renderErr, c.refusal)
			assert.Contains(t, findings, renderErr.Error())
			assert.NotContains(t, u.out.String(), "kind: ")
		})
	}
}

func TestALocalRenderUsesTheValuesOfTheSite(t *testing.T) {
	u := offline(t, files{
		"a.yaml":    plainService + "---\n" + plainAPI,
		"site.yaml": "defaults: {monitor: {monitorGatewayPeering: true}}",
		"apis.yaml": "settings: {gateway: edge/public}",
		"bad.yaml":  "defaults: {monitor: {restManagement: {tls: {secretName: Not_A_Name}}}}",
	})
	render := func(flags string) error { return u.run(strings.Fields("render --local -f a.yaml " + flags)...) }
	require.NoError(t, render("--values site.yaml --api-values apis.yaml"))
	for _, line := range []string{"type: OnDelete", "monitorGatewayPeering: true", "- edge/public"} {
		assert.Contains(t, u.out.String(), line)
	}
	require.ErrorContains(t, render("--values bad.yaml --api-values apis.yaml"), "--values bad.yaml: ")
	require.ErrorContains(t, render("--values site.yaml --api-values bad.yaml"), "--api-values bad.yaml: ")
}
