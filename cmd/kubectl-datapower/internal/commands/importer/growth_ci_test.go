// SPDX-License-Identifier: Apache-2.0

//go:build slow

package importer_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestTheAdviceForASubfolderAppliesTheFile(t *testing.T) {
	const module = "domains/shop/scripts/lib/util.js"
	for _, entry := range []string{"", "\n  - " + module, "\n  - lib/util.js=" + module} {
		u := grownProject(t, Files{
			"shop/" + module: "var a;", shopFolder + "scripts/hello.js": "require('./lib/util');",
		})
		replaceIn(t, shopKustomization, helloEntry, helloEntry+entry)
		require.Error(t, u.Run("lint", "shop"), entry)
		steps := regexp.MustCompile(`move (\S+) to (\S+), .* run kubectl datapower ([^,]+)`).
			FindStringSubmatch(u.Out.String())
		require.NotNil(t, steps, u.Out.String())
		Files{steps[2]: "var a;"}.Write(t)
		require.NoError(t, os.Remove(steps[1]))
		replaceIn(t, shopKustomization, entry, "")
		require.NoError(t, u.Run(strings.Fields(steps[3])...))
		addAdvisedLines(t, u.Out.String())
		require.NoError(t, u.Run("lint", "--strict", "shop"), u.Out.String())
		_, files := startProject(t, "shop")
		assert.NotEmpty(t, files[simulated.FileAt("shop", "local:///lib/util.js")])
	}
}

func TestTheAdviceForAnUnlistedCopyInAnOverlayAppliesTheCopy(t *testing.T) {
	const overlay = "resources: [../shop, ../other]\n"
	u := grownProject(t, Files{
		"prod/kustomization.yaml": overlay, "prod/hello.js": "var prod;", "prod/deploy.sh": "", "prod/site.yaml": "",
		"other/kustomization.yaml": "resources: []", "other/hello.js": "", // This base is no overlay of shop.
	})
	replaceIn(t, shopKustomization, "configMapGenerator:", "namespace: team\nconfigMapGenerator:")
	require.Error(t, u.Run("lint", "--strict", "prod"))
	assert.Contains(t, u.Out.String(), "warnings: 1.")
	advice := regexp.MustCompile(`prod/hello.js: .* add the line "(.*)" to (\w+) in (\S+yaml)`).
		FindStringSubmatch(u.Out.String())
	require.NotNil(t, advice, u.Out.String())
	Files{advice[3]: overlay + advice[2] + ":\n" + advice[1]}.Write(t)
	require.NoError(t, u.Run("lint", "--strict", "prod"), u.Out.String())
	_, files := assembled(t, gatewayconfig.Objects{"shop-user-admin": {"password": []byte("new-value")}}, "prod")
	assert.Equal(t, "var prod;", string(files[simulated.FileAt("shop", "local:///hello.js")]))
}

func TestLintRefusesWhatNoConfigMapCanHold(t *testing.T) {
	for _, c := range []struct {
		name string
		size int64
		want string
	}{
		{"a b.txt", 1, `shop/a b.txt: error: the API server refuses the key "a b.txt"`},
		{"a.txt", 320 << 20, "shop/a.txt: error: this file is larger than the 1 MiB"},
		{"a.txt", 1 << 20, shopKustomization + ": error: ConfigMap shop-shop-scripts is larger than 1 MiB"},
	} {
		u := grownProject(t, Files{"shop/" + c.name: "a", "prod/kustomization.yaml": "resources: [../shop]"})
		replaceIn(t, shopKustomization, helloEntry, helloEntry+"\n  - "+c.name)
		require.NoError(t, os.Truncate("shop/"+c.name, c.size))
		require.Error(t, u.Run("lint", "prod"))
		assert.Contains(t, u.Out.String(), c.want)
	}
}

func TestWithOverlaysAFindingNamesTheFileThatHasTheMistake(t *testing.T) {
	const (
		prod = "resources: [../shop]\nnamePrefix: prod-\n" +
			"configMapGenerator: [{name: shop-shop-scripts, behavior: merge, files: [hello.js]}]\n" +
			"patches:\n- path: patch.yaml\n"
		patch = "apiVersion: datapower.ibm.com/v1beta3\nkind: DataPowerService\nmetadata: {name: shop}\n" +
			"spec:\n  replicas: 2\n"
		inline = "- {target: {name: shop}, patch: '- {op: add, path: /spec/version, value: none}'}\n"
	)
	for _, c := range []struct{ file, from, to, line string }{
		{"prod/patch.yaml", "replicas: 2", "version: 10.6-ltss", ":5"},
		{"prod/patch.yaml", "replicas: 2", "users: [{name: admin, accessLevel: privileged}]", ":5"},
		{"prod/kustomization.yaml", "patches:\n", "patches:\n" + inline, ""},
		{"prod/hello.js", "var", "(", ":1"},
		{shopService, "10.6-lts", "10.6-ltss", ":10"},
		{shopFolder + "scripts/hello.js", "session", ")", ":1"},
	} {
		u := grownProject(t, Files{
			"all/kustomization.yaml":  "resources: [../dev, ../prod]",
			"dev/kustomization.yaml":  "resources: [../shop]\nnamePrefix: dev-",
			"prod/kustomization.yaml": prod, "prod/patch.yaml": patch, "prod/hello.js": "var a;",
		})
		replaceIn(t, c.file, c.from, c.to)
		require.Error(t, u.Run("lint", "all"))
		assert.Regexp(t, "^("+c.file+c.line+": error: .*\n)+Errors", u.Out.String())
	}
}

func TestTheOutputOfAHelmChartKeepsItsDeclaredDomains(t *testing.T) {
	const rendered = `---
{apiVersion: v1, kind: Service, metadata: {name: a}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
data:
  auto-startup.cfg: "domain orders\nexit\ndomain billing\n  config-file start.cfg\nexit\n"
  orders.cfg: "exec config:///more.cfg\n"
  more.cfg: "action a\n  gatewayscript-location local:///a.js\nexit\n"
  start.cfg: "matching billing\nexit\n"
  a.js: "var a;"
`
	u := offline(t, Files{"chart.yaml": rendered, "start.cfg": "matching own\nexit\n"})
	require.NoError(t, u.Run("import", "chart.yaml"))
	require.NoError(t, u.Run("lint", "gateway"), u.Out.String())
	files := FilesOf(t, "gateway")
	assert.Contains(t, files["domains/orders/orders.cfg"], "action a")
	assert.Contains(t, files["domains/billing/billing.cfg"], "matching billing")
	assert.NotRegexp(t, "inputs lack|config:///", files["REPORT.md"])

	require.NoError(t, u.Run("import", "chart.yaml", "billing=start.cfg", "--name=named"))
	assert.NotContains(t, FilesOf(t, "named")["domains/billing/billing.cfg"], "matching billing")
}
