// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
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

func TestAnOverlayCanPackItsOwnSubfolder(t *testing.T) {
	const module = "prod/domains/shop/local/lib/util.js"
	u := grownProject(t, Files{"prod/kustomization.yaml": "resources: [../shop]", module: "var a;"})
	require.NoError(t, u.Run("import", "--repack", "prod"))
	assert.Contains(t, u.Out.String(), "to configMapGenerator in prod/kustomization.yaml")
	Files{module: "var b;"}.Write(t)
	require.Error(t, u.Run("lint", "prod"))
	assert.Contains(t, u.Out.String(), "import --repack prod")
}
