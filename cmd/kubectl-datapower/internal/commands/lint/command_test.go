// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestLintNamesFileAndLine(t *testing.T) {
	const missingFile = "action a\n  transform \"local:///a.xsl\"\nexit\n"
	const secret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: gw-admin},\n"
	const request = "  rolloutGate:\n    requests:\n" +
		"      - {name: a, port: 80, headers: [{name: A, valueFrom: {secretKeyRef: {name: gw-admin, key: token}}}]}\n"
	for name, c := range map[string]struct {
		files      Files
		path, want string
	}{
		"a good service": {Files{"a.yaml": PlainService}, ".", ""},
		"a block of commands": {
			Files{"a.yaml": ShopService + BrokenConfig}, "a.yaml", "a.yaml:18 error unclosed-quote",
		},
		"files in UTF-16": {
			Files{"a.yaml": ShopService, "b.yml": PowerShell(BrokenConfig)}, ".", "b.yml:8 error unclosed-quote",
		},
		"a generator of a base": {Files{
			"prod/kustomization.yaml": "resources: [../base]\nnamespace: prod", "base/a.yaml": ShopService,
			"base/x.cfg": missingFile,
			"base/kustomization.yaml": "resources: [a.yaml]\nconfigMapGenerator:\n" +
				"- {name: shop, files: [shop.cfg=x.cfg], options: {disableNameSuffixHash: true}}",
		}, "prod", "base/x.cfg:2 error missing-file"},
		"commands alone": {
			Files{"a.cfg": missingFile + `matching "a`}, "a.cfg", "a.cfg:4 error unclosed-quote",
		},
		"an absent ConfigMap": {Files{"a.yaml": ShopService}, ".", "a.yaml:10 warning missing-object"},
		"an unknown field":    {Files{"a.yaml": PlainService + "  replica: 2\n"}, ".", "a.yaml:9 error admission"},
		"a wrong type": {
			Files{"a.yaml": PlainService + "  replicas: hush\n"}, ".", "a.yaml:9 error admission",
		},
		"a rule of the CRD": {
			Files{"a.yaml": strings.Replace(PlainService, "privileged", "root", 1)}, ".", "a.yaml:8 error admission",
		},
		"a rule of a webhook": {
			Files{"a.yaml": strings.Replace(PlainService, "10.6-lts", `"10.6"`, 1)}, ".", "a.yaml:6 error admission",
		},
		"invalid YAML": {
			Files{"a.yaml": PlainService + "---\na: b\nc: d: e\n"}, ".", "a.yaml:11 error invalid-file",
		},
		"lines that end with CR": {Files{"a.yaml": "---\rpassword: hush\r"}, "a.yaml", "a.yaml:0 error invalid-file"},
		"no kind": {
			Files{"a.yaml": "apiVersion: v1\nstringData: {password: hush}"}, "a.yaml", "a.yaml:0 error invalid-file",
		},
		"a password of two lines": {
			Files{"a.yaml": PlainService + secret + ` stringData: {password: "hush\nhush"}}`}, ".",
			"a.yaml:11 error invalid-value",
		},
		"a request whose Secret is absent": {Files{"a.yaml": PlainService + request}, ".", ""},
		"a request whose Secret lacks the key": {
			Files{"a.yaml": PlainService + request + secret + ` stringData: {password: hush}}`}, ".",
			"a.yaml:11 error invalid-value",
		},
		"a request whose Secret is encrypted": {
			Files{"a.yaml": PlainService + request + secret + ` data: {token: "ENC[x]"}, sops: {}}`}, ".", "",
		},
		"an encrypted Secret": {
			Files{"a.yaml": PlainService + secret + ` data: {password: "ENC[x]"}, sops: {}}`}, ".", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, c.files)
			err := u.Run("lint", c.path, "-o", "json")
			assert.Equal(t, strings.Contains(c.want, "error"), err != nil, err)
			assert.NotContains(t, u.Out.String(), "hush")
			var report Report
			require.NoError(t, json.Unmarshal(u.Out.Bytes(), &report))
			var got []string
			for _, f := range report.Findings {
				if f.Rule != RuleMetering { // The services of these cases use a paid edition.
					got = append(got, fmt.Sprintf("%s:%d %s %s", f.File, f.Line, f.Severity, f.Rule))
				}
			}
			assert.Equal(t, c.want, strings.Join(got, ", "), u.Out.String())
		})
	}
}

func TestLintDoesNotPassWithoutCheckingAnything(t *testing.T) {
	assert.ErrorIs(t, offline(t, Files{"a.yaml": BrokenConfig}).Run("lint"), cli.ErrNoService)
}

func TestTheSamplesPassLint(t *testing.T) {
	samples, err := filepath.Glob("../../../../../config/samples/*service*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, samples)
	for _, sample := range samples {
		u := &Terminal{T: t, Root: root}
		assert.NoError(t, u.Run("lint", sample), u.Out.String())
	}
}

func TestAMistakeInValuesNamesTheirFile(t *testing.T) {
	for _, values := range []string{"imagePullPolicy: always", "a: [", "- a"} {
		err := offline(t, Files{"a.cfg": "", "prod.yaml": values}).Run("lint", "a.cfg", "--values", "prod.yaml")
		require.ErrorContains(t, err, "--values prod.yaml: ")
		assert.NotContains(t, err.Error(), "datapowerservice.yaml")
	}
}
