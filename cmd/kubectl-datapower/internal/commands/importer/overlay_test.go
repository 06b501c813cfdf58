// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestNoFileInTheFolderLocalOfAnOverlayIsSilentlyLeftOut(t *testing.T) {
	const base = "resources: [../shop]\n"
	const listsOne = base + "configMapGenerator: [{name: more, files: [domains/shop/local/a.js]}]"
	u := offline(t, Files{"dev/domains/shop/local/a.js": "var a;", "dev/domains/shop/local/b.js": "var b;"})
	require.NoError(t, u.Run("init", "shop", "--namespace=team", "--accept-license=L-PYHE-KX6R8F"))
	lintWith := func(kustomization string) string {
		require.NoError(t, os.WriteFile("dev/kustomization.yaml", []byte(kustomization), 0o600))
		require.Error(t, u.Run("lint", "--strict", "dev"))
		return u.Out.String()
	}

	assert.Contains(t, lintWith(listsOne), `add the line "- domains/shop/local/b.js"`)
	assert.Contains(t, lintWith(base), "this folder is not packed")
	require.NoError(t, u.Run("import", "--repack", "dev"))
	assert.Contains(t, lintWith(base), "namespace: 'team', files: [domains/shop/local.tgz]")
}

func TestADeclaredDomainKeepsTheFolderThatItsCommandsName(t *testing.T) {
	u := offline(t, Files{
		"in/config/auto-startup.cfg": "domain app\nexit\n",
		"in/config/app.cfg":          "action a\n gatewayscript-location local:///app/a.js\nexit\n",
		"in/local/app/a.js":          "var a;",
		"in/local/b.js":              "var b;",
	})
	require.NoError(t, u.Run("import", "in", "--name=gw"))
	assert.FileExists(t, "gw/domains/app/local/app/a.js")
	assert.FileExists(t, "gw/domains/app/local/b.js")
}
