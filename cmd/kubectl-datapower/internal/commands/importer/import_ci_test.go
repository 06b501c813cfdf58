// SPDX-License-Identifier: Apache-2.0

//go:build slow

package importer_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestEachFormOfABackupGivesTheSameBytes(t *testing.T) {
	top := appliance(t)
	u := offline(t, Files{
		"backup.zip": top.Zip(t), "Backup (1).ZIP": appliance(t).Zip(t), "windows.zip": top.Below(`backup\`).Zip(t),
		"mac.zip": top.Below("backup/").With(Files{"__MACOSX/backup/._export.xml": "x", ".DS_Store": "x"}).Zip(t),
	}.With(top.Below("unpacked/")).With(FilesOf(t, "testdata/backup").Below("twice/")))
	require.NoError(t, u.Run("import", "backup.zip"))
	origin := regexp.MustCompile("(local:///\\S+) in [^`]+")
	written := func(folder string) Files { // The report names the input that has the original of a marker.
		files := FilesOf(t, folder)
		files["REPORT.md"] = origin.ReplaceAllString(files["REPORT.md"], "$1")
		return files
	}
	for _, input := range []string{"Backup (1).ZIP", "windows.zip", "mac.zip", "unpacked", "twice"} {
		require.NoError(t, u.Run("import", input, "-o", "of "+input))
		assert.Equal(t, written("gateway"), written("of "+input), input)
	}
}

func TestLaterFirmwareGetsALaterChannel(t *testing.T) {
	for firmware, isDefault := range map[string]bool{
		"XI52.7.2.0.1": true, "IDG.10.6.0.99": true, "IDG.10.6.4.0": false,
	} {
		u := offline(t, Files{
			"in/config/a.cfg": "",
			"in/export.xml": `<x><firmware-version>` + firmware +
				`</firmware-version><configuration domain="a"/></x>`,
		})
		require.NoError(t, u.Run("import", "in"))
		assert.Equal(t, isDefault,
			strings.Contains(FilesOf(t, "gateway")["datapowerservice.yaml"], "version: 10.6-lts"), firmware)
		assert.NoError(t, u.Run("lint", "gateway"), u.Out.String())
	}
}

func TestEditedFilesArePackedAgain(t *testing.T) {
	u := offline(t, Files{"in/shop.cfg": "statistics", "in/local/a.js": "old"})
	require.NoError(t, u.Run("import", "in"))
	Files{"gateway/domains/shop/local/a.js": "new"}.Write(t)
	require.ErrorIs(t, u.Run("lint", "gateway"), lint.ErrFindings)
	assert.Contains(t, u.Out.String(), "import --repack gateway")
	Files{"prod/kustomization.yaml": "resources: [../gateway]"}.Write(t)
	require.ErrorIs(t, u.Run("lint", "prod"), lint.ErrFindings, "an overlay would apply the old files too")
	require.NoError(t, u.Run("import", "--repack", "gateway"))
	require.NoError(t, u.Run("lint", "gateway"))
	_, started := assembled(t, secretsOf(FilesOf(t, "gateway")["create-secrets.sh"]), "gateway")
	assert.Equal(t, "new", string(started[simulated.FileAt("shop", "local:///a.js")]))
}

func TestADomainKeepsSettingsThatTheSpecLacks(t *testing.T) {
	for setting, kept := range map[string]bool{
		`file-permissions "Display"`: true, `file-monitoring "Audit+Log"`: true, "config-mode import": true,
		`file-monitoring ""`: false, "config-mode local": false,
	} {
		u := offline(t,
			Files{"in/config/auto-startup.cfg": "domain a\n  " + setting + "\nexit\n", "in/config/a/a.cfg": ""})
		require.NoError(t, u.Run("import", "in"))
		assert.Equal(t, kept, strings.Contains(FilesOf(t, "gateway")["domains/default/default.cfg"], "\n  "+setting),
			setting)
		assert.NoError(t, u.Run("lint", "gateway"), u.Out.String())
	}
}
