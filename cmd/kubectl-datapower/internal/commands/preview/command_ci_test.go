// SPDX-License-Identifier: Apache-2.0

//go:build slow

package preview

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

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
		"an unknown segment":    {strings.Replace(plainAPI, "coreFunction", "core", 1), "spec.segment"},
		"a closed API":          {strings.Replace(plainAPI, "port:", "rateLimit: {enabled: true}, port:", 1), ""},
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
