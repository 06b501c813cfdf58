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

// layerCase has the files of a build, and a pattern of its only finding. Without a pattern, lint --strict must pass.
type layerCase struct {
	files Files
	want  string
}

func lintEach(t *testing.T, folder string, base Files, cases map[string]layerCase) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			u := offline(t, smallProject(t).With(base).With(c.files))
			err := u.Run("lint", "--strict", folder)
			if c.want == "" {
				require.NoError(t, err, u.Out.String())
				return
			}
			require.Error(t, err, u.Out.String())
			assert.Regexp(t, "(?m)^"+c.want, u.Out.String())
			assert.Regexp(t, "Errors: (0, warnings: 1|1, warnings: 0)\\.", u.Out.String())
		})
	}
}

// merging returns a kustomization that adds one file to the domain's last ConfigMap.
func merging(folder, header, file, content string) Files {
	const generator = "\nconfigMapGenerator: [{name: d, behavior: merge, files: [%s]}]\n"
	return Files{"kustomization.yaml": header + fmt.Sprintf(generator, file), file: content}.Below(folder + "/")
}

const (
	onShop       = "resources: [../shop]"
	onProd       = "resources: [../prod]"
	asComponent  = "kind: Component"
	setsBackend  = "mpgw g\n  backend-url http://prod\nexit\n"
	setsTimeout  = "mpgw g\n  back-timeout 30\nexit\n"
	definesProxy = "source-http h\n  port 8080\nexit\nmpgw g\n  front-protocol h\n  backend-url http://dev\nexit\n"
)

func TestALayerThatErasesTheSettingOfAnotherLayerFails(t *testing.T) {
	eu := func(file, content string) Files { return merging("eu", onProd, file, content) }
	prod := func(content string) Files { return merging("prod", onShop, "last.cfg", content) }
	const withAgent = "user-agent u\n  timeout 1\nexit\nno xml validate m *\nxml-manager m\n  user-agent u\nexit"
	const lost = `eu/last.cfg: .* replaces prod/last.cfg, so the setting backend-url of mpgw "g" in line 2 is lost: ` +
		`use the name layer2-eu.cfg,`
	lintEach(t, "eu", prod(setsBackend).With(Files{"shop/shop.cfg": definesProxy}), map[string]layerCase{
		"the same name":    {eu("last.cfg", setsTimeout), lost},
		"the advised name": {eu("layer2-eu.cfg", setsTimeout), ""},
		"an empty file":    {eu("last.cfg", ""), lost},
		"a renamed project": {eu("last.cfg", setsTimeout).With(
			merging("prod", onShop+"\nnamePrefix: prod-\nnamespace: a", "last.cfg", setsBackend)), lost},
		"another value":       {eu("last.cfg", strings.Replace(setsBackend, "prod", "eu", 1)), ""},
		"another indentation": {eu("last.cfg", "top; co; mpgw \"g\"; backend-url http://eu; exit"), ""},
		"a reference that looks like an object": {
			prod(withAgent).With(eu("last.cfg", strings.ReplaceAll(withAgent, "  ", ""))), ""},
		"a later file makes the setting": {Files{
			"eu/kustomization.yaml": eu("last.cfg, z.cfg", "")["eu/kustomization.yaml"],
			"eu/last.cfg":           setsTimeout, "eu/z.cfg": setsBackend}, ""},
		"an executed file may make the setting": {eu("last.cfg", "exec http://config/eu.cfg"), ""},
		"only comments are lost": {
			eu("last.cfg", setsTimeout).With(prod("# nothing\ntop; configure terminal")), ""},
		"a command without an object": {eu("last.cfg", setsTimeout).With(prod("no statistics")),
			`eu/last.cfg: .* the command statistics in line 1 is lost`},
		"a file of the project": {
			merging("eu", onShop, "last.cfg", setsTimeout).With(Files{"shop/last.cfg": setsBackend}), ""},
		"the whole ConfigMap": {Files{
			"eu/kustomization.yaml": onProd + "\nconfigMapGenerator: [{name: d, behavior: replace, files: [eu.cfg]}]",
			"eu/eu.cfg":             setsTimeout,
		}, `eu/kustomization.yaml: .*"behavior: replace" drops prod/last.cfg`},
		"a component replaces the file of its own overlay": {
			merging("eu", onShop+"\ncomponents: [../extra]", "last.cfg", setsBackend).With(
				merging("extra", asComponent, "last.cfg", setsTimeout)),
			`extra/last.cfg: .* replaces eu/last.cfg, .* layer1-extra.cfg`},
		"a component replaces the file of another component": {
			Files{"eu/kustomization.yaml": onShop + "\ncomponents: [../b, ../a]"}.
				With(merging("b", asComponent, "x.cfg", setsBackend)).With(merging("a", asComponent, "x.cfg", "")),
			`a/x.cfg: .* replaces b/x.cfg, .* x_a.cfg`},
		"two environments side by side": {Files{"eu/kustomization.yaml": "resources: [../prod, ../test]"}.
			With(merging("test", onShop+"\nnamePrefix: test-", "last.cfg", setsTimeout)), ""},
		"names in the wrong order": {
			eu("eu.cfg", strings.Replace(setsBackend, "prod", "eu", 1)),
			`eu/eu.cfg:2: .* move the setting into eu/layer2-eu.cfg`},
		"a file from Windows": {
			eu("last.cfg", "# f\xfcr\n"+setsBackend), `eu/last.cfg: error: .* save the file as UTF-8`},
	})
}

func TestTheAdvisedNameSortsAfterEachKey(t *testing.T) {
	for _, key := range []string{
		"", "environment.cfg", "layer1-prod.cfg", "layer1.cfg", "layer9-a.cfg", "layer10-a.cfg",
		"prod.cfg", "zz", "Z.CFG",
	} {
		for depth := range 24 {
			name := layerFileAfter(key, "overlays/The Team's", depth)
			assert.Greater(t, name, key)
			assert.Regexp(t, `^[\w.-]+\.cfg$`, name)
		}
	}
}

func TestAPatchThatSelectsNoServiceFails(t *testing.T) {
	const operations = `[{"op": "add", "path": "/spec/replicas", "value": 3}]`
	patching := func(folder, header, list, target string) Files {
		kustomization := fmt.Sprintf("%s\n%s:\n- path: p.yaml\n  target: {%s}\n", header, list, target)
		return Files{"kustomization.yaml": kustomization, "p.yaml": operations}.Below(folder + "/")
	}
	const header = onProd + "\nnameSuffix: -eu\nnamespace: eu\nlabels: [{pairs: {region: eu}}]"
	eu := func(target string) Files { return patching("eu", header, "patches", target) }
	const idle = `eu/kustomization.yaml:7: warning: this patch has no effect`
	const service = "kind: DataPowerService, "
	base := Files{"prod/kustomization.yaml": onShop + "\nnamePrefix: prod-\nlabels: [{pairs: {stage: prod}}]"}
	lintEach(t, "eu", base, map[string]layerCase{
		"the original name":          {eu(service + "name: gw"), ""},
		"the name in the base":       {eu(service + "name: prod-gw"), ""},
		"a pattern":                  {eu(service + "name: 'prod-.*'"), ""},
		"a label of the base":        {eu(service + "labelSelector: stage=prod"), ""},
		"the name in the cluster":    {eu(service + "name: prod-gw-eu"), idle},
		"that name without the kind": {eu("name: prod-gw-eu"), idle},
		"the overlay's namespace":    {eu(service + "namespace: eu"), idle},
		"the overlay's label":        {eu(service + "labelSelector: region=eu"), idle},
		"another version":            {eu(service + "version: v1beta1"), idle},
		"a misspelled kind":          {eu("kind: DatapowerService"), idle},
		"another application":        {eu("kind: Deployment"), ""},
		"patchesJson6902 runs after the renaming": {
			patching("eu", header, "patchesJson6902", service+"name: prod-gw-eu"), ""},
		"a wrong name in patchesJson6902": {patching("eu", header, "patchesJson6902", service+"name: other"), idle},
		"a component": {Files{"eu/kustomization.yaml": onProd + "\ncomponents: [../extra]"}.
			With(patching("extra", asComponent, "patches", service+"name: other")), ""},
		"an earlier patch renames the service": {Files{"eu/p.yaml": operations, "eu/kustomization.yaml": onProd + `
patches:
- {target: {kind: DataPowerService}, patch: '[{"op": "replace", "path": "/metadata/name", "value": "new"}]'}
- {target: {kind: DataPowerService, name: new}, path: p.yaml}`}, ""},
	})
}

func TestAnObjectOfAnOverlayThatNothingUsesFails(t *testing.T) {
	const (
		action = "action \"url\"\n  type setvar\n  value http://a\nexit\n"
		rule   = "rule \"r\"\n  action \"url\"\nexit\n"
		unused = `prod/z.cfg:1: warning: action "url" has no effect`
	)
	inShop := func(commands string) Files { return Files{"shop/shop.cfg": commands} }
	script := func(content string) Files {
		return Files{"prod/b.js": content, "prod/kustomization.yaml": onShop + "\nconfigMapGenerator: " +
			"[{name: d, behavior: merge, files: [z.cfg]}, {name: l, behavior: merge, files: [b.js]}]"}
	}
	base := smallProject(t)
	withImage := strings.Replace(base["shop/a.yaml"], "  users:", "  image: a/b:1\n  users:", 1)
	lintEach(t, "prod", merging("prod", onShop, "z.cfg", action), map[string]layerCase{
		"the project has the object":  {inShop(action + rule), ""},
		"the project lacks the name":  {nil, unused},
		"the name is part of another": {inShop(strings.ReplaceAll(action+rule, "url", "url-2")), unused},
		"the name is in a comment":    {inShop("# url"), unused},
		"a script has the name":       {script(`require("multistep"); var name = "url";`), ""},
		"a script lacks the name":     {script(`var name = "curl";`), unused},
		"a packed script has the name": {
			Files{"prod/z.cfg": strings.Replace(action, "url", "var", 1)}, ""},
		"only the new rule is unused": {Files{"prod/z.cfg": action + rule}, `prod/z.cfg:5: warning: rule "r" has no`},
		"a script computes the name of the rule": {
			script(`require('multistep').callRule(tenant);`).With(Files{"prod/z.cfg": action + rule}), ""},
		"a variable has the name of the rule": {
			inShop("action c\n  rule var://context/a/b\nexit\n").With(Files{"prod/z.cfg": action + rule}), ""},
		"no script can call an action": {script(`require('multistep');`), unused},
		"another class":                {Files{"prod/z.cfg": "acl a\n  allow 10.0.0.0/8\nexit"}, ""},
		"an executed file":             {inShop("exec http://config/more.cfg"), ""},
		"a custom image":               {Files{"shop/a.yaml": withImage}, ""},
		"a copy of the project's file": {Files{
			"shop/kustomization.yaml": strings.Replace(base["shop/kustomization.yaml"], "last.cfg", "z.cfg", 1),
			"shop/z.cfg":              action + "statistics",
		}, ""},
	})
}

func TestOneLayerMayGiveSeveralDomainsTheSameObject(t *testing.T) {
	base := smallProject(t)
	lintEach(t, "prod", nil, map[string]layerCase{"the same file": {Files{
		"shop/a.yaml":             base["shop/a.yaml"] + "    - {name: other, dpApp: {config: [e]}}\n",
		"shop/kustomization.yaml": base["shop/kustomization.yaml"] + "- {name: e, files: [other.cfg]}\n",
		"shop/other.cfg":          "",
		"prod/layer1-prod.cfg":    "acl a\n  allow 10.0.0.0/8\nexit\n",
		"prod/kustomization.yaml": onShop + "\nconfigMapGenerator:\n" +
			"- {name: d, behavior: merge, files: [layer1-prod.cfg]}\n" +
			"- {name: e, behavior: merge, files: [layer1-prod.cfg]}\n",
	}, ""}})
}

func TestTheFilesOfOtherToolsStopNoPipeline(t *testing.T) {
	lintEach(t, ".", Files{"kustomization.yaml": "resources: [shop]"}, map[string]layerCase{
		"the top of a repository": {Files{
			"ansible.cfg": "[defaults]\nforks = 10\ntimezone = UTC\n", "setup.cfg": "[options]\nneeds =\n  crypto\n",
			"gulpfile.js": "var a;",
		}, ""},
		"tests": {
			Files{"a.test.js": "", "a.spec.mjs": "", "__tests__/a.js": ""}.Below("shop/domains/shop/"), ""},
		"exempted files": {Files{".b.js": "", ".tools/c.js": ""}.Below("shop/domains/shop/"), ""},
		"forgotten commands": {Files{"layer1-prod.cfg": setsTimeout},
			`layer1-prod.cfg: warning: this file is not applied: .*to exempt a file, .* with a dot`},
	})
}
