// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

const (
	plainService = `apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata: {name: gw}
spec:
  license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
  version: 10.6-lts
  users:
    - {name: admin, accessLevel: privileged, passwordSecret: gw-admin}
`
	shopService  = plainService + "  domains:\n    - {name: shop, dpApp: {config: [shop]}}\n"
	brokenConfig = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata:\n  shop.cfg: |\n    matching a\n      urlmatch \"*\n    exit\n"
)

// powerShell returns a text as Windows PowerShell redirects it.
func powerShell(text string) string {
	var data []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"))) {
		data = binary.LittleEndian.AppendUint16(data, unit)
	}
	return string(data)
}

func TestLintNamesFileAndLine(t *testing.T) {
	const missingFile = "action a\n  transform \"local:///a.xsl\"\nexit\n"
	const secret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: gw-admin},\n"
	for name, c := range map[string]struct {
		files      files
		path, want string
	}{
		"a good service":      {files{"a.yaml": plainService}, ".", ""},
		"a block of commands": {files{"a.yaml": shopService + brokenConfig}, "a.yaml", "a.yaml:18 error unclosed-quote"},
		"files in UTF-16":     {files{"a.yaml": shopService, "b.yml": powerShell(brokenConfig)}, ".", "b.yml:8 error unclosed-quote"},
		"a generator of a base": {files{
			"prod/kustomization.yaml": "resources: [../base]\nnamespace: prod", "base/a.yaml": shopService, "base/x.cfg": missingFile,
			"base/kustomization.yaml": "resources: [a.yaml]\nconfigMapGenerator:\n" +
				"- {name: shop, files: [shop.cfg=x.cfg], options: {disableNameSuffixHash: true}}",
		}, "prod", "base/x.cfg:2 error missing-file"},
		"commands alone":         {files{"a.cfg": missingFile + `matching "a`}, "a.cfg", "a.cfg:4 error unclosed-quote"},
		"an absent ConfigMap":    {files{"a.yaml": shopService}, ".", "a.yaml:10 warning missing-object"},
		"an unknown field":       {files{"a.yaml": plainService + "  replica: 2\n"}, ".", "a.yaml:9 error admission"},
		"a wrong type":           {files{"a.yaml": plainService + "  replicas: hush\n"}, ".", "a.yaml:9 error admission"},
		"a rule of the CRD":      {files{"a.yaml": strings.Replace(plainService, "privileged", "root", 1)}, ".", "a.yaml:8 error admission"},
		"a rule of a webhook":    {files{"a.yaml": strings.Replace(plainService, "10.6-lts", `"10.6"`, 1)}, ".", "a.yaml:6 error admission"},
		"invalid YAML":           {files{"a.yaml": plainService + "---\na: b\nc: d: e\n"}, ".", "a.yaml:11 error invalid-file"},
		"lines that end with CR": {files{"a.yaml": "---\rpassword: hush\r"}, "a.yaml", "a.yaml:0 error invalid-file"},
		"no kind":                {files{"a.yaml": "apiVersion: v1\nstringData: {password: hush}"}, "a.yaml", "a.yaml:0 error invalid-file"},
		"a password of two lines": {
			files{"a.yaml": plainService + secret + ` stringData: {password: "hush\nhush"}}`}, ".", "a.yaml:11 error invalid-value",
		},
		"an encrypted Secret": {files{"a.yaml": plainService + secret + ` data: {password: "ENC[x]"}, sops: {}}`}, ".", ""},
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, c.files)
			err := u.run("lint", c.path, "-o", "json")
			assert.Equal(t, strings.Contains(c.want, "error"), err != nil, err)
			assert.NotContains(t, u.out.String(), "hush")
			var report LintReport
			require.NoError(t, json.Unmarshal(u.out.Bytes(), &report))
			var got []string
			for _, f := range report.Findings {
				got = append(got, fmt.Sprintf("%s:%d %s %s", f.File, f.Line, f.Severity, f.Rule))
			}
			assert.Equal(t, c.want, strings.Join(got, ", "), u.out.String())
		})
	}
}

func TestLintDoesNotPassWithoutCheckingAnything(t *testing.T) {
	assert.ErrorIs(t, offline(t, files{"a.yaml": brokenConfig}).run("lint"), ErrNoService)
}

func TestTheSamplesPassLint(t *testing.T) {
	samples, err := filepath.Glob("../../../../config/samples/*service*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, samples)
	for _, sample := range samples {
		u := &terminal{t: t}
		assert.NoError(t, u.run("lint", sample), u.out.String())
	}
}

func TestRenderReadsWhatKubectlReads(t *testing.T) {
	asJSON, err := yaml.YAMLToJSON([]byte(plainService))
	require.NoError(t, err)
	u := offline(t, files{
		"a.yaml": plainService, "utf16.yaml": powerShell(plainService),
		"folder/deep/a.yml": "---\n# empty\n---\n" + plainService + brokenConfig,
		"list.json":         "\ufeff" + `{"apiVersion":"v1","kind":"List","items":[` + string(asJSON) + "]}",
		"stream.json":       `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"}}` + string(asJSON),
		"older.yaml":        strings.NewReplacer("v1beta3", "v1beta2", ", license: L-EYGU-PVGRBC", "").Replace(plainService),
		"k/a.yaml":          plainService, "k/kustomization.yaml": "resources: [a.yaml]",
		"values.yaml": powerShell("defaults:\n  annotations: {team: payments}\n"),
	})
	require.NoError(t, u.run("render", "--local", "-f", "a.yaml"))
	want := u.out.String()
	require.Contains(t, want, "\nkind: StatefulSet\n")
	u.input = powerShell(plainService)
	for _, flags := range []string{"-f utf16.yaml", "-R -f folder", "-f list.json", "-f stream.json", "-f older.yaml", "-k k", "-f -"} {
		require.NoError(t, u.run(strings.Fields("render --local "+flags)...), flags)
		assert.Equal(t, want, u.out.String(), flags)
	}
	require.NoError(t, u.run("render", "--local", "-f", "a.yaml", "--values", "values.yaml"))
	assert.Contains(t, u.out.String(), "team: payments")
}

func TestTheBuiltInChartIsThatOfTheOperator(t *testing.T) {
	u := &terminal{t: t}
	require.NoError(t, u.run("render", "--local", "-f", "testdata/service.yaml", "--chart", chartFolder))
	want := u.out.String()
	require.NoError(t, u.run("render", "--local", "-f", "testdata/service.yaml"))
	assert.Equal(t, want, u.out.String())
}

func TestInstalledValuesMayBeUTF16(t *testing.T) {
	text := powerShell("debug: true\n")
	accepted := &corev1.ConfigMap{BinaryData: map[string][]byte{config.ServiceValuesKey: []byte(text)}}
	accepted.Namespace, accepted.Name = "system", config.AcceptedValuesConfigMap
	got, err := chart.ReadSite(t.Context(), fake.NewFakeClient(accepted), "system")
	require.NoError(t, err)
	assert.Equal(t, config.ChartValues{config.ServiceValuesKey: text}, got.Values)
}
