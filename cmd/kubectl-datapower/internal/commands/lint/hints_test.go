// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAnInvalidManifestNamesTheCause(t *testing.T) {
	for manifest, want := range map[string]string{
		PlainService + "\treplicas: 2\n":                       "line 9 is indented with a tab",
		PlainService + "  a:\n    b: c\n\u00a0   d: e\n  f: g": "line 11 has the invisible character U+00A0",
		"```yaml\n" + PlainService + "```\n":                   "line 1 is a Markdown fence",

		ShopService + "    - name: bank\n      certs: {}\n":            "a.yaml:12: error: spec.domains[1].certs must",
		ShopService + "    - name: bank\n      dpApp: {local: [a, 1]}": "spec.domains[1].dpApp.local[1] must",

		PlainService + "  resources:\n    requests:\n      cpu: 0.5\n": "a.yaml:11: error: " +
			"spec.resources.requests.cpu: the API server refuses a fraction: write 500m instead of 0.5",
	} {
		u := offline(t, Files{"a.yaml": manifest})
		require.Error(t, u.Run("lint", "a.yaml"))
		assert.Contains(t, u.Out.String(), want)
	}
}

func TestANoteDoesNotFailAStrictRun(t *testing.T) {
	u := offline(t, Files{"a.yaml": strings.Replace(ShopService, "config: [shop]", "config: [shop], local: [l]", 1) +
		"---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {a: statistics}}\n" +
		"---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: l}, data: {a.xsl: " +
		strings.Repeat("<a>", 999) + "}}",
	})
	require.NoError(t, u.Run("lint", "--strict", "a.yaml"), u.Out.String())
	assert.Contains(t, u.Out.String(), "note: ")
}

func TestTheRulesOfTheCRDSeeItsDefaults(t *testing.T) {
	const scaling = "  podAutoScaling: {method: HPA, hpa: {maxReplicas: %d}}\n"
	u := offline(t, Files{
		"a.yaml": PlainService + fmt.Sprintf(scaling, 3), "b.yaml": PlainService + fmt.Sprintf(scaling, 1),
	})
	require.NoError(t, u.Run("lint", "a.yaml"), u.Out.String())
	require.Error(t, u.Run("lint", "b.yaml"))
	assert.Contains(t, u.Out.String(), "minReplicas")
}

func TestMistakesWithExtrasNameTheirRemedy(t *testing.T) {
	const (
		volume    = "  extraVolumes: [{name: a, configMap: {name: a, items: [{key: b, path: b}]}}]\n"
		configMap = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {a: a}}"
	)
	for want, fields := range map[string]string{
		`ConfigMap a has no key "b"`:              volume + fmt.Sprintf(configMap, "a"),
		"path: spec/extraVolumes/configMap/name}": volume + fmt.Sprintf(configMap, "a-2456789bcd"),
		"with restartPolicy: Always":              "  sidecars: []",
		"kubectl explain dp.spec.extraVolumes":    "  extraVolumes: [{name: a, nfs: {}}]",
	} {
		u := offline(t, Files{"a.yaml": PlainService + fields})
		require.Error(t, u.Run("lint", "--strict", "a.yaml"))
		assert.Contains(t, u.Out.String(), want)
	}
}
