// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/plugintest"
)

const (
	shopFolder        = "shop/domains/shop/"
	shopKustomization = "shop/kustomization.yaml"
	shopService       = "shop/datapowerservice.yaml"
	helloEntry        = "- domains/shop/scripts/hello.js"
)

// grownProject runs init, and then adds files.
func grownProject(t *testing.T, files Files) *Terminal {
	t.Helper()
	u := offline(t, nil)
	require.NoError(t, u.Run("init", "shop", acceptFree))
	files.Write(t)
	return u
}

func replaceIn(t *testing.T, file, from, to string) {
	t.Helper()
	text := FilesOf(t, ".")[file]
	require.Contains(t, text, from)
	Files{file: strings.Replace(text, from, to, 1)}.Write(t)
}

// addAdvisedLines edits the project as the output of a command says.
func addAdvisedLines(t *testing.T, output string) {
	t.Helper()
	toFiles := regexp.MustCompile(`add the line "(.*)" to the files of (\S+) in (\S+)`)
	for _, m := range toFiles.FindAllStringSubmatch(output, -1) {
		replaceIn(t, m[3], "  name: "+m[2]+"\n", "  "+m[1]+"\n  name: "+m[2]+"\n")
	}
	toGenerators := regexp.MustCompile(`add the line "(.*)" to (\w+) in (\S+), and add (\S+) to dpApp.(\w+)`)
	for _, m := range toGenerators.FindAllStringSubmatch(output, -1) {
		replaceIn(t, m[3], m[2]+":\n", m[2]+":\n"+m[1]+"\n")
		replaceIn(t, shopService, m[5]+": [shop-shop", m[5]+": ["+m[4]+", shop-shop")
	}
}

func TestTheAdviceForAnUnlistedFileAppliesTheFile(t *testing.T) {
	u := grownProject(t, Files{
		"trusted.cfg": "matching trusted\nexit\n", "scripts/rates.json": "{}", "data/a.csv": "a", "data/b.xml": "<b/>",
	}.Below(shopFolder))
	require.NoError(t, u.Run("lint", "shop"))
	assert.Contains(t, u.Out.String(), "warnings: 4.")
	addAdvisedLines(t, u.Out.String())
	require.NoError(t, u.Run("lint", "--strict", "shop"), u.Out.String())
	_, files := startProject(t, "shop")
	assert.NotNil(t, simulated.Load(files).Domain("shop").Object(simulated.ClassMatching, "trusted"))
	for _, name := range []string{"rates.json", "a.csv", "b.xml"} {
		assert.NotEmpty(t, files[simulated.FileAt("shop", "local:///"+name)], name)
	}

	replaceIn(t, shopService, "shop-shop-a-csv, ", "")
	require.NoError(t, u.Run("lint", "--strict", "shop"), u.Out.String())
	assert.Contains(t, u.Out.String(), "no gateway gets the files of ConfigMap shop-shop-a-csv")
}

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
		"prod/kustomization.yaml": overlay, "prod/hello.js": "var prod;", "prod/deploy.js": "", "prod/site.yaml": "",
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

func TestDocumentsAndTheFilesOfEditorsAndOverlaysCauseNoFinding(t *testing.T) {
	const merge = "configMapGenerator: [{name: shop-shop-config, behavior: merge, files: ["
	u := grownProject(t, Files{
		"shop.cfg~": "", ".shop.cfg.swp": "", "#shop.cfg#": "", ".#shop.cfg": "", "shop.cfg.bak": "", "README.md": "",
		"notes.txt": "", ".vscode/settings.json": "", "scripts/jsconfig.json": "", "prod.cfg": "", "test/a.cfg": "",
		"test/kustomization.yaml": merge + "a.cfg]}]",
	}.Below(shopFolder).With(Files{
		"overlays/prod/kustomization.yaml": "resources: [../../shop]\n" + merge +
			"../../" + shopFolder + "prod.cfg]}]",
		"overlays/dev/kustomization.yaml":   "resources: [../../shop]\n" + merge + "domains/shop/dev.cfg]}]",
		"overlays/dev/domains/shop/dev.cfg": "statistics",
	}))
	for _, folder := range []string{"shop", "overlays/dev"} {
		require.NoError(t, u.Run("lint", folder), u.Out.String())
		assert.Equal(t, "Errors: 0, warnings: 0.\n", u.Out.String())
	}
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

func TestTheFilesOfEditorsCountNeitherInAFolderNorInItsArchive(t *testing.T) {
	const local = "gateway/domains/shop/local"
	u := offline(t, Files{"in/shop.cfg": "statistics", "in/local/a.js": "var a;"})
	require.NoError(t, u.Run("import", "in"))
	earlier, err := archive.Write([]archive.File{{Path: ".a.js.swp"}, {Path: "a.js", Data: []byte("var a;")}})
	require.NoError(t, err)
	Files{local + ".tgz": string(earlier), local + "/a.js~": "", local + "/.idea/a.xml": ""}.Write(t)
	require.NoError(t, u.Run("import", "--repack", "gateway"))
	assert.Equal(t, string(earlier), FilesOf(t, ".")[local+".tgz"], "A new archive would restart the gateways.")

	Files{local + "/a.js": "var b;"}.Write(t)
	require.NoError(t, u.Run("import", "--repack", "gateway"))
	packed, _, err := archive.Read([]byte(FilesOf(t, ".")[local+".tgz"]), archive.NewBudget())
	require.NoError(t, err)
	assert.Len(t, packed, 1)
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

func TestAnOverlayCanPackItsOwnSubfolder(t *testing.T) {
	const module = "prod/domains/shop/local/lib/util.js"
	u := grownProject(t, Files{"prod/kustomization.yaml": "resources: [../shop]", module: "var a;"})
	require.NoError(t, u.Run("import", "--repack", "prod"))
	assert.Contains(t, u.Out.String(), "to configMapGenerator in prod/kustomization.yaml")
	Files{module: "var b;"}.Write(t)
	require.Error(t, u.Run("lint", "prod"))
	assert.Contains(t, u.Out.String(), "import --repack prod")
}
