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

const emptyConfigMap = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: values}\n"

// nestedAliases returns fields of which each has ten times the values of the previous one.
func nestedAliases(levels int) string {
	fields := "a0: &a0 x\n"
	for i := range levels {
		fields += fmt.Sprintf("a%d: &a%[1]d [%s]\n", i+1, strings.Repeat(fmt.Sprintf("*a%d, ", i), 10))
	}
	return fields
}

func TestAliasesAreLimitedWhereverAKustomizationHasYAML(t *testing.T) {
	nested := emptyConfigMap + nestedAliases(9)
	longText := "a: &a " + strings.Repeat("x", 1<<20) + "\nb: [" + strings.Repeat("*a, ", 5000) + "]"
	listed := func(entry, content string) Files {
		return Files{"prod/kustomization.yaml": "resources: [../shop]\n" + entry, "prod/v.yaml": content}
	}
	resource := func(content string) Files {
		return Files{"prod/kustomization.yaml": "resources: [../shop, v.yaml]", "prod/v.yaml": content}
	}
	const inFile = `prod/v.yaml:\d+: error: the YAML aliases`
	const inList = "prod/kustomization.yaml: error: the YAML aliases"
	const plugin = "transformers: ['{apiVersion: builtin, kind: PatchTransformer, metadata: {name: a}, path: v.yaml}']"
	lintEach(t, "prod", nil, map[string]layerCase{
		"a few aliases":    {resource(emptyConfigMap + nestedAliases(2)), ""},
		"a resource":       {resource(nested), "prod/v.yaml:9: error: the YAML aliases"},
		"a base":           {Files{"shop/a.yaml": nested}, "shop/a.yaml:9: error: the YAML aliases"},
		"a cycle":          {resource(emptyConfigMap + "a: &a [*a]"), inFile},
		"a long text":      {resource(emptyConfigMap + longText), inFile},
		"many documents":   {resource(strings.Repeat(emptyConfigMap+nestedAliases(4)+"---\n", 100)), inFile},
		"a patch":          {listed("patches: [{path: v.yaml}]", nested), inFile},
		"a transformer":    {listed("transformers: [v.yaml]", nested), inFile},
		"a plugin's patch": {listed(plugin, nested), inFile},
		"an inline patch":  {listed(fmt.Sprintf("patches: [{patch: %q}]", nested), ""), inList},
		"an inline plugin": {listed(fmt.Sprintf("transformers: [%q]", nested), ""), inList},
	})
}

func TestInputsAboveTheLimitAreNotAssembled(t *testing.T) {
	var names []string
	kustomization := "resources: [a.yaml]\ngeneratorOptions: {disableNameSuffixHash: true}\nconfigMapGenerator:\n" +
		"- {name: c, files: [shop.cfg]}\n"
	for i := range 33 {
		names = append(names, fmt.Sprint("l", i))
		kustomization += fmt.Sprintf("- {name: l%d, files: [%[1]d.txt=large.txt]}\n", i)
	}
	lint := func(local ...string) string {
		domain := "  domains: [{name: shop, dpApp: {config: [c], local: [" + strings.Join(local, ", ") + "]}}]\n"
		u := offline(t, Files{
			"shop/a.yaml": PlainService + domain, "shop/kustomization.yaml": kustomization,
			"shop/shop.cfg":  "action a\n  gatewayscript-location local:///absent.js\nexit\n",
			"shop/large.txt": strings.Repeat("a", 1<<20),
		})
		require.Error(t, u.Run("lint", "--strict", "shop"), u.Out.String())
		return u.Out.String()
	}
	assert.Contains(t, lint(names[0]), "absent.js")
	findings := lint(names...)
	assert.Contains(t, findings, "exceed 32 MiB")
	assert.NotContains(t, findings, "absent.js")
}
