// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestANullThatLeavesAChartValueInForceGetsAWarning(t *testing.T) {
	const probe = "readinessProbe: {httpGet: {port: 7879}}"
	warning := regexp.MustCompile(`a.yaml:\d+: warning: the null in spec.(\S+) has no effect`)
	for name, c := range map[string]struct{ spec, values, want string }{
		"a key of a map":     {"nodeSelector: {dmz: a, pool: null}", "nodeSelector: {pool: b}", "nodeSelector.pool"},
		"a whole map":        {"nodeSelector: null", "nodeSelector: {pool: b}", "nodeSelector"},
		"a key with dots":    {"labels: {a.example/b: null}", "labels: {a.example/b: c}", "labels.a.example/b"},
		"a list":             {"tolerations: null", "tolerations: [{operator: Exists}]", "tolerations"},
		"the gate":           {"rolloutGate: null", "rolloutGate: {}", "rolloutGate"},
		"the only handler":   {"readinessProbe: {httpGet: null}", probe, "readinessProbe.httpGet"},
		"a replaced handler": {"readinessProbe: {httpGet: null, tcpSocket: {port: 7879}}", probe, ""},
		"another key":        {"nodeSelector: {dmz: null}", "nodeSelector: {pool: b}", ""},
		"an empty value":     {"nodeSelector: null", "nodeSelector: {}", ""},
		"a built-in value":   {"imagePullPolicy: null", "{}", ""},
	} {
		u := offline(t, plugintest.Files{"a.yaml": plugintest.PlainService + "  " + c.spec, "site.yaml": c.values})
		require.NoError(t, u.Run("lint", "a.yaml", "--values", "site.yaml"), "%s: %s", name, u.Out.String())
		var named []string
		for _, found := range warning.FindAllStringSubmatch(u.Out.String(), -1) {
			named = append(named, found[1])
		}
		assert.Equal(t, c.want, strings.Join(named, " "), "%s: %s", name, u.Out.String())
	}
}
