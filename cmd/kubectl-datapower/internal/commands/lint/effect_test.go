// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	operator "github.com/datapower-operator/datapower-operator"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/test/lib/pki"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestWhichSettingsALaterFileUndoes(t *testing.T) {
	const (
		backend = "mpgw g\n  backend-url a\nexit\n"
		reset   = "mpgw \"g\"\n  reset\nexit\n"
	)
	for name, c := range map[string]struct {
		files []string
		want  string
	}{
		"a reset":            {[]string{backend, reset}, "backend-url 2 by 2"},
		"another value":      {[]string{backend, "mpgw g; backend-url b; exit"}, "backend-url 2 by 1"},
		"the same value":     {[]string{backend, reset + backend}, ""},
		"a restored value":   {[]string{backend, reset, backend}, ""},
		"within one file":    {[]string{backend + reset, "statistics"}, ""},
		"another object":     {[]string{backend, "mpgw h\n  reset\nexit"}, ""},
		"a further entry":    {[]string{"acl a\n allow 1\nexit", "acl a\n allow 2\nexit"}, ""},
		"an emptied list":    {[]string{"acl a\n allow 1\nexit", "acl a\n no allow\nexit"}, "allow 2 by 2"},
		"a toggle":           {[]string{"mpgw g\n no a\nexit", "mpgw g\n a\nexit"}, "a 2 by 2"},
		"a toggle in words":  {[]string{"mpgw g\n no a\nexit", "mpgw g\n a off\nexit"}, ""},
		"an unknown class":   {[]string{"a b c\n size 1\nexit", "a b c\n size 2\nexit"}, "size 2 by 2"},
		"no indentation":     {[]string{"action a\ntype a\nexit", "action a\nreset\nexit"}, "type 2 by 2"},
		"a false condition":  {[]string{backend, "%if% isfile a\n" + reset + "%endif%"}, ""},
		"a saved condition":  {[]string{backend, "%if% available mpgw\n" + reset + "%endif%"}, "backend-url 2 by 3"},
		"nested blocks":      {[]string{"a b\n c\n  size 1\n exit\nexit", "a d\n c\n  reset\n exit\nexit"}, ""},
		"a reference":        {[]string{"rule r\n action a\n type a\nexit", "action a\n reset\nexit"}, ""},
		"an indented remark": {[]string{"a\n # b\nfile 1", "a\n # b\nfile 2"}, ""},
	} {
		d := newDomainSettings()
		for i, text := range c.files {
			for s := range command.Statements(text) {
				d.follow(s, lint.Source{Text: text, PlaceOf: finding.Place{Key: fmt.Sprint(i)}.WithLine})
			}
		}
		var got []string
		for _, s := range d.withoutEffect() {
			got = append(got, fmt.Sprintf("%s %d by %d", s.name, s.at.Line, s.by.Line))
		}
		assert.Equal(t, c.want, strings.Join(got, ", "), name)
	}
}

// smallProject has the base shop and the overlay prod.
func smallProject(t *testing.T) Files {
	packed, err := archive.Write([]archive.File{{Path: "js/a.js", Data: []byte("var a;")}})
	require.NoError(t, err)
	return Files{
		"shop/a.yaml": PlainService + "  domains:\n    - {name: shop, dpApp: {config: [c, d], local: [l]}}\n",
		"shop/kustomization.yaml": "resources: [a.yaml]\nconfigurations: [name-references.yaml]\n" +
			"configMapGenerator:\n- {name: c, files: [shop.cfg]}\n- {name: d, files: [last.cfg]}\n" +
			"- {name: l, files: [domains/shop/local.tgz]}\n",
		"shop/shop.cfg": "matching m\n  reset\n  urlmatch /a\n  summary a\nexit\n", "shop/last.cfg": "",
		"shop/domains/shop/local.tgz": string(packed), "shop/domains/shop/local/js/a.js": "var a;",
		"shop/name-references.yaml": operator.NameReferences, "prod/kustomization.yaml": "resources: [../shop]\n",
	}
}

func TestFindingsAboutAProject(t *testing.T) {
	base := smallProject(t)
	prod := func(lines string) Files { return Files{"prod/kustomization.yaml": "resources: [../shop]\n" + lines} }
	merge := func(configMap, file, content string) Files {
		return prod(fmt.Sprintf("configMapGenerator: [{name: %s, behavior: merge, files: [%s]}]", configMap, file)).
			With(Files{"prod/" + file: content})
	}
	replace := func(file, from, to string) Files { return Files{file: strings.Replace(base[file], from, to, 1)} }
	without := func(path string) Files {
		line := regexp.MustCompile(`.*path: ` + path + `\W.*\n`)
		return Files{"shop/name-references.yaml": line.ReplaceAllString(operator.NameReferences, "")}
	}
	broken, err := archive.Write([]archive.File{{Path: "js/a.xml", Data: []byte("<a>\n</b>")}})
	require.NoError(t, err)
	const secret = "secretGenerator: [{name: gw-admin, literals: [password=a]}]"
	const resetting = "matching m\n  reset\n  urlmatch /b\nexit\n"
	for name, c := range map[string]struct {
		files Files
		want  string
	}{
		"no edit": {nil, ""},
		"a reset in the base": {Files{"shop/last.cfg": resetting},
			`shop/shop.cfg:3: .* shop/last.cfg:2 runs later and resets .*discarded-setting`},
		"a base overwrites its own setting": {Files{"shop/last.cfg": "matching m\n  no urlmatch\nexit"}, ""},
		"an overlay's reset drops a setting": {merge("d", "last.cfg", resetting),
			`shop/shop.cfg:4: .* summary .* prod/last.cfg:2 .* remove that reset`},
		"an overlay restates an object": {
			merge("d", "last.cfg", strings.ReplaceAll(base["shop/shop.cfg"], "a\n", "b\n")), ""},
		"a base overwrites an overlay": {
			merge("c", "z.cfg", "action a\n type a\nexit").With(Files{"shop/last.cfg": "action a\n type b\nexit"}),
			`prod/z.cfg:2: .* shop/last.cfg:2 runs later and sets it again`},
		"a component overwrites an earlier overlay": {Files{
			"common/kustomization.yaml": merge("d", "last.cfg", "")["prod/kustomization.yaml"],
			"common/last.cfg":           "action a\n type a\nexit",
			"mock/kustomization.yaml": "kind: Component\n" +
				"configMapGenerator: [{name: d, behavior: merge, files: [mock.cfg]}]",
			"mock/mock.cfg":           "action a\n type b\nexit",
			"prod/kustomization.yaml": "resources: [../common]\ncomponents: [../mock]",
		}, ""},
		"a patch restates an object in the file of the environment": {
			prod(`patches: [{patch: '{apiVersion: v1, kind: ConfigMap, metadata: {name: d}, ` +
				`data: {environment.cfg: "matching m; reset; urlmatch /b; summary b; exit"}}'}]`).
				With(replace("shop/kustomization.yaml", "last.cfg", "environment.cfg=last.cfg")), ""},
		"the parts of a large import": {
			replace("shop/kustomization.yaml", "last.cfg", "shop-2.cfg").With(Files{"shop/shop-2.cfg": resetting}), ""},

		"a stylesheet among the commands": {merge("c", "a.xsl", "<a/>"), `prod/a.xsl: .*name: l, .*misplaced-file`},
		"commands among the scripts": {
			merge("l", "acl.cfg", "statistics").With(Files{"shop/last.cfg": "# exec local:///acl.cfg"}),
			`prod/acl.cfg: .* no command executes .*name: d, `},
		"executed commands": {
			merge("l", "acl.cfg", "statistics").With(Files{"shop/last.cfg": "exec local:///acl.cfg"}), ""},
		"a copy that loses its subfolder": {merge("l", "a.js", "var b;"),
			`prod/a.js: .* nothing uses.* move prod/a.js to prod/domains/shop/local/js/a.js`},
		"a new file with the name of a packed one": {merge("l", "a.js", "var b;").With(
			Files{"shop/last.cfg": "action a\n gatewayscript-location local:///a.js\nexit"}), ""},
		"a private key": {merge("l", "a.pem", pki.Root().Key()), `prod/a.pem: .*private-key`},
		"an empty CA": {
			merge("l", "ca.crt", "").With(Files{"shop/last.cfg": "crypto\ncertificate a local:///ca.crt\nexit"}),
			`prod/ca.crt: error: .*empty-certificate`},
		"a malformed patch": {Files{"prod/p.yaml": PlainService + "\treplicas: 2"}, `prod/p.yaml: .* to patches`},
		"the output of a build": {
			Files{"prod/out/datapower.ibm.com_v1beta3_datapowerservice_gw.yaml": PlainService}, ""},
		"the patch of a transformer": {prod("transformers: [t.yaml]").With(Files{
			"prod/t.yaml": "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: a}, path: p.yaml}",
			"prod/p.yaml": PlainService}), ""},

		"a packed mistake": {Files{
			"shop/domains/shop/local.tgz": string(broken), "shop/domains/shop/local/js/a.xml": "<a>\n</b>",
		}, `shop/domains/shop/local/js/a.xml:2: note: "local:///js/a.xml"`},
		"a packed mistake that was edited": {Files{
			"shop/domains/shop/local.tgz": string(broken), "shop/domains/shop/local/js/a.xml": "\n<a>\n</b>",
		}, `shop/domains/shop/local.tgz: note: `},

		"a generated Secret": {prod(secret), ""},
		"a Secret outside the namespace": {prod(secret).With(replace("shop/kustomization.yaml", "", "namespace: a\n")),
			`shop/a.yaml:8: .* set "namespace: a" in prod/kustomization.yaml`},
		"a field that is not listed": {prod(secret + "\nnamePrefix: prod-").With(without("spec/users/passwordSecret")),
			`shop/a.yaml:8: .* path: spec/users/passwordSecret} to the fieldSpecs of Secret in shop/name-references`},
		"an image that is not listed": {
			prod("images: [{name: a/b, newTag: '2'}]").With(without("spec/image")).
				With(replace("shop/a.yaml", "  users:", "  image: a/b:1\n  users:")),
			`shop/a.yaml:7: .* path: spec/image} to the list images`},
		"the Secret of another environment": {Files{
			"prod/kustomization.yaml": "resources: [../a, ../b]",
			"a/kustomization.yaml":    "resources: [../shop]\nnamespace: a\n" + secret,
			"b/kustomization.yaml":    "resources: [../shop]\nnamespace: b",
		}, ""},

		"a renamed file": {replace("shop/kustomization.yaml", "last.cfg", "gone.cfg"),
			`shop/kustomization.yaml:5: error: .* lists gone.cfg, which does not exist`},
		"a merge into nothing": {merge("x", "a.cfg", ""),
			`prod/kustomization.yaml:2: error: .* generate only ."c" "d" "l"`},
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, base.With(c.files))
			err := u.Run("lint", "--strict", "prod")
			if c.want == "" {
				require.NoError(t, err, u.Out.String())
				return
			}
			require.Error(t, err)
			assert.Regexp(t, "(?m)^"+c.want, u.Out.String())
		})
	}
}

func TestAFolderAboveProjectsNamesThem(t *testing.T) {
	u := offline(t, smallProject(t))
	for _, args := range [][]string{{"lint"}, {"lint", "-R", "."}} {
		require.Error(t, u.Run(args...))
		assert.Contains(t, u.Out.String(), "name a kustomization below that folder instead: prod, shop")
	}
}

func TestTheTopOfARepositoryMayHaveTheScriptsOfOtherPrograms(t *testing.T) {
	top := smallProject(t).With(Files{"kustomization.yaml": "resources: [shop]", "web/app.js": "var a;"})
	u := offline(t, top)
	require.NoError(t, u.Run("lint", "--strict", "."), u.Out.String())

	for _, forgotten := range []string{"prod.cfg", "copies/shop.cfg"} {
		u = offline(t, top.With(Files{forgotten: "statistics"}))
		require.Error(t, u.Run("lint", "--strict", "."))
		assert.Contains(t, u.Out.String(), forgotten+": warning: this file is not applied")
	}
}
