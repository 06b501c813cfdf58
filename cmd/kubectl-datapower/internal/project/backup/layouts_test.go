// SPDX-License-Identifier: Apache-2.0

package backup_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	packing "github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func backupOf(t *testing.T, domain string) string {
	inner := Files{"config/" + domain + ".cfg": "statistics"}
	return Files{"export.xml": "<x/>", domain + ".zip": inner.Zip(t)}.Zip(t)
}

func configMapOf(data string) string {
	return "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: c" + fmt.Sprint(len(data)) +
		"}, data: {" + data + "}}\n"
}

func tarOf(t *testing.T, names ...string) string {
	t.Helper()
	var files []packing.File
	for _, name := range names {
		files = append(files, packing.File{Path: name, Data: []byte("statistics")})
	}
	packed, err := packing.Write(files)
	require.NoError(t, err)
	return string(packed)
}

func TestAnArchiveOfFilesNeedsItsDomainIfThereAreSeveral(t *testing.T) {
	u := offline(t, Files{"a.cfg": "statistics", "b.cfg": "statistics", "files.tgz": tarOf(t, "x")})
	require.ErrorContains(t, u.Run("import", "a.cfg", "b.cfg", "files.tgz"), "DOMAIN=files.tgz")
	require.NoError(t, u.Run("import", "a.cfg", "b.cfg", "b=files.tgz"))
	assert.Contains(t, FilesOf(t, "gateway/domains"), "b/local/x")
}

func TestNoDomainIsGuessedSilently(t *testing.T) {
	const s = "statistics"
	for name, c := range map[string]struct {
		input            Files
		args, want, said string
	}{
		"a fragment beside a domain": {
			Files{"config/shop/shop.cfg": s, "local/shop/a": "", "config/web.cfg": s},
			"in", "default/default.cfg shop/shop.cfg shop/local/a", "web.cfg has commands of domain default",
		},
		"system commands": {Files{"web.cfg": "web-mgmt 0 9090"}, "in/web.cfg", "default/default.cfg", "domain default"},
		"a single file":   {Files{"shop.CFG": s}, "in", "shop/shop.cfg", "shop.CFG has commands of domain shop"},
		"files beside their folders": {
			Files{"config/a.cfg": s, "config/b.cfg": s, "local/a/x": "", "local/b/y": "", "local/z": ""},
			"in", "a/a.cfg a/local/x b/b.cfg b/local/y default/default.cfg default/local/z", "domain b",
		},
		"shell variables above a tree": {
			Files{"env.cfg": "# a\nHOST=a", "src/config/auto-startup.cfg": s}, "in", "default/default.cfg", "in/src",
		},
		"a folder of backups": {
			Files{"a.zip": backupOf(t, "a"), "b.zip": backupOf(t, "b"), "c.zip": Files{"x": ""}.Zip(t)},
			"in", "a/a.cfg b/b.cfg", "in/b.zip",
		},
		"a backup beside a tree": {
			Files{"config/auto-startup.cfg": s, "old/a.zip": backupOf(t, "a")},
			"in", "default/default.cfg", "in/old/a.zip",
		},
		"both of them": {
			Files{"config/auto-startup.cfg": s, "a.zip": backupOf(t, "a")},
			"in in/a.zip", "default/default.cfg a/a.cfg", "",
		},
		"a stated folder": {Files{"1.cfg": s, "2.cfg": s, "local/x": ""}, "a=in", "a/a.cfg a/local/x", ""},
		"a ConfigMap with system commands": {
			Files{"a.yaml": configMapOf("web.cfg: web-mgmt 0 9090")},
			"in/a.yaml", "default/default.cfg", "domain default",
		},
		"ConfigMaps with commands and files": {
			Files{"a.yaml": configMapOf("shop.cfg: statistics") + configMapOf("a.xsl: x, b.js: x")},
			"in/a.yaml", "shop/shop.cfg shop/local/a.xsl shop/local/b.js", "shop.cfg has commands of domain shop",
		},
		"a ConfigMap with a start-up file": {
			Files{"a.yaml": configMapOf("auto-startup.cfg: statistics")}, "in/a.yaml", "default/default.cfg", "",
		},
		"an archive that is named after its domain": {
			Files{"a.cfg": s, "b.cfg": s, "b-local.tar.gz": tarOf(t, "x", "run.cfg")},
			"in/b-local.tar.gz in/a.cfg in/b.cfg", "a/a.cfg b/b.cfg b/local/x b/local/run.cfg", "local: of domain b",
		},
		"an archive beside the only domain": {
			Files{"a.cfg": s, "files.tgz": tarOf(t, "local/x")},
			"in in/files.tgz", "a/a.cfg a/local/x", "local: of domain a",
		},
		"an archive of a container's folders": {
			Files{"local.tgz": tarOf(t, "config/auto-startup.cfg", "local/x")}, "in/local.tgz",
			"default/default.cfg default/local/x", "",
		},
		"stated files": {Files{"1.cfg": s, "2.cfg": s}, "a=in/1.cfg b=in/2.cfg", "a/a.cfg b/b.cfg", ""},
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, c.input.Below("in/"))
			require.NoError(t, u.Run(strings.Fields("import "+c.args)...))
			var written []string
			for name := range FilesOf(t, "gateway/domains") {
				if ext := path.Ext(name); ext != ".tgz" && name != "default/rest-mgmt.cfg" {
					written = append(written, name)
				}
			}
			assert.ElementsMatch(t, strings.Fields(c.want), written)
			assert.Contains(t, u.Problem.String(), c.said)
			assert.Contains(t, FilesOf(t, "gateway")["REPORT.md"], c.said)
			assert.Equal(t, c.said == "", strings.HasPrefix(u.Problem.String(), "[1/"), u.Problem.String())
		})
	}
}

func TestAmbiguousInputsAreNamed(t *testing.T) {
	for want, input := range map[string]Files{
		"1.cfg.*2.cfg.*DOMAIN=FOLDER":     {"1.cfg": "statistics", "2.cfg": "statistics"},
		"in/a.*in/b.*DOMAIN=FOLDER":       {"a/1.cfg": "statistics", "b/2.cfg": "statistics"},
		"in/1.zip and in/2.zip both have": {"1.zip": backupOf(t, "a"), "2.zip": backupOf(t, "a")},
		"in/2.zip: .*download":            {"1.zip": backupOf(t, "a"), "2.zip": backupOf(t, "b")[:99]},
	} {
		assert.Regexp(t, want, offline(t, input.Below("in/")).Run("import", "in"))
		assert.NoDirExists(t, "gateway")
	}
}

func TestTheTotalLimitIsCheckedBeforeAnyDomainIsRead(t *testing.T) {
	var large bytes.Buffer
	archive := zip.NewWriter(&large)
	_, err := archive.CreateRaw(&zip.FileHeader{Name: "local/log", Method: zip.Deflate, UncompressedSize64: 230 << 20})
	require.NoError(t, err)
	require.NoError(t, archive.Close())
	top := Files{"export.xml": "<x/>"}
	for i := range 9 {
		top[fmt.Sprint(i, ".zip")] = large.String()
	}
	u := offline(t, Files{"large.zip": top.Zip(t), "a.zip": backupOf(t, "a")})
	assert.ErrorContains(t, u.Run("import", "large.zip", "a.zip"), "2048 MiB for all")
	assert.Empty(t, u.Problem.String())
	assert.NoError(t, u.Run("import", "large.zip", "a.zip", "--domain", "a"))
}
