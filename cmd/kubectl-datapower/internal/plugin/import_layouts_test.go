// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"archive/zip"
	"bytes"
	"fmt"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
)

func backupOf(t *testing.T, domain string) string {
	inner := files{"config/" + domain + ".cfg": "statistics"}
	return files{"export.xml": "<x/>", domain + ".zip": inner.zip(t)}.zip(t)
}

func TestNoDomainIsGuessedSilently(t *testing.T) {
	const s = "statistics"
	for name, c := range map[string]struct {
		input            files
		args, want, said string
	}{
		"a fragment beside a domain": {
			files{"config/shop/shop.cfg": s, "local/shop/a": "", "config/web.cfg": s},
			"in", "default/default.cfg shop/shop.cfg shop/local/a", "web.cfg has commands of domain default",
		},
		"system commands": {files{"web.cfg": "web-mgmt 0 9090"}, "in/web.cfg", "default/default.cfg", "domain default"},
		"a single file":   {files{"shop.CFG": s}, "in", "shop/shop.cfg", "shop.CFG has commands of domain shop"},
		"files beside their folders": {
			files{"config/a.cfg": s, "config/b.cfg": s, "local/a/x": "", "local/b/y": "", "local/z": ""},
			"in", "a/a.cfg a/local/x b/b.cfg b/local/y default/default.cfg default/local/z", "domain b",
		},
		"shell variables above a tree": {
			files{"env.cfg": "# a\nHOST=a", "src/config/auto-startup.cfg": s}, "in", "default/default.cfg", "in/src",
		},
		"a folder of backups": {
			files{"a.zip": backupOf(t, "a"), "b.zip": backupOf(t, "b"), "c.zip": files{"x": ""}.zip(t)},
			"in", "a/a.cfg b/b.cfg", "in/b.zip",
		},
		"a backup beside a tree": {
			files{"config/auto-startup.cfg": s, "old/a.zip": backupOf(t, "a")},
			"in", "default/default.cfg", "in/old/a.zip",
		},
		"both of them": {
			files{"config/auto-startup.cfg": s, "a.zip": backupOf(t, "a")},
			"in in/a.zip", "default/default.cfg a/a.cfg", "",
		},
		"a stated folder": {files{"1.cfg": s, "2.cfg": s, "local/x": ""}, "a=in", "a/a.cfg a/local/x", ""},
		"stated files":    {files{"1.cfg": s, "2.cfg": s}, "a=in/1.cfg b=in/2.cfg", "a/a.cfg b/b.cfg", ""},
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, c.input.below("in/"))
			require.NoError(t, u.run(strings.Fields("import "+c.args)...))
			var written []string
			for name := range filesOf(t, "gateway/domains") {
				if path.Ext(name) != ".gz" {
					written = append(written, name)
				}
			}
			assert.ElementsMatch(t, strings.Fields(c.want), written)
			assert.Contains(t, u.problem.String(), c.said)
			assert.Contains(t, filesOf(t, "gateway")["REPORT.md"], c.said)
			assert.Equal(t, c.said == "", strings.HasPrefix(u.problem.String(), "[1/"), u.problem.String())
		})
	}
}

func TestAmbiguousInputsAreNamed(t *testing.T) {
	for want, input := range map[string]files{
		"1.cfg.*2.cfg.*DOMAIN=FOLDER":     {"1.cfg": "statistics", "2.cfg": "statistics"},
		"in/a.*in/b.*DOMAIN=FOLDER":       {"a/1.cfg": "statistics", "b/2.cfg": "statistics"},
		"in/1.zip and in/2.zip both have": {"1.zip": backupOf(t, "a"), "2.zip": backupOf(t, "a")},
		"in/2.zip: .*download":            {"1.zip": backupOf(t, "a"), "2.zip": backupOf(t, "b")[:99]},
	} {
		assert.Regexp(t, want, offline(t, input.below("in/")).run("import", "in"))
		assert.NoDirExists(t, "gateway")
	}
}

func TestTheTotalLimitIsCheckedBeforeAnyDomainIsRead(t *testing.T) {
	var large bytes.Buffer
	archive := zip.NewWriter(&large)
	_, err := archive.CreateRaw(&zip.FileHeader{Name: "local/log", Method: zip.Deflate, UncompressedSize64: 230 << 20})
	require.NoError(t, err)
	require.NoError(t, archive.Close())
	top := files{"export.xml": "<x/>"}
	for i := range 9 {
		top[fmt.Sprint(i, ".zip")] = large.String()
	}
	u := offline(t, files{"large.zip": top.zip(t), "a.zip": backupOf(t, "a")})
	assert.ErrorContains(t, u.run("import", "large.zip", "a.zip"), "2048 MiB for all")
	assert.Empty(t, u.problem.String())
	assert.NoError(t, u.run("import", "large.zip", "a.zip", "--domain", "a"))
}

func TestTheDefaultsOfAContainerNeedNoNote(t *testing.T) {
	u := offline(t, files{
		"config/auto-startup.cfg": "rbm\n au-method local\nexit\ndns\n admin-state enabled\nexit\n" +
			"host-alias backend\n ip-address 192.0.2.1\nexit\nweb-mgmt eth0_ipv4_1 9090\n" +
			"include-config shop\n config-url config:///shop/shop.cfg\nexit\nexec local://shop/shop.cfg\n",
		"config/default.cfg":   "top; configure terminal; suppress-warnings; exec config:///auto-user.cfg",
		"config/shop/shop.cfg": simulated.WebService("orders", 8080),
	}.below("in/"))
	require.NoError(t, u.run("import", "in"))
	assert.NotRegexp(t, "Check|Left out|Missing", filesOf(t, "gateway")["REPORT.md"])
	assert.NotContains(t, handlerPorts(u.startImport(t, "gateway").Domain("default")), "orders")
	assert.NotContains(t, u.out.String(), "missing-file")
}

func TestTheReportNamesPortsThatWillClashInAPod(t *testing.T) {
	u := offline(t, files{
		"in/config/autoconfig.cfg": "host-alias public\n ip-address 192.0.2.1\nexit\n",
		"in/config/a/a.cfg":        "xmlfirewall f\n local-address public 8443\nexit\n",
		"in/config/b/b.cfg":        "source-http h\n local-address 192.0.2.2\n port 8443\nexit\n",
	})
	require.NoError(t, u.run("import", "in"))
	report := filesOf(t, "gateway")["REPORT.md"]
	assert.Contains(t, report, "`xmlfirewall f: 192.0.2.1 (host-alias public)`")
	assert.Contains(t, report, "`source-http h, and xmlfirewall f of domain a: 8443`")
}

func TestKeysOfLocalComeFromSecrets(t *testing.T) {
	u := offline(t, files{
		"in/shop.cfg": "crypto\n key a local:///keys/a.key\n sskey b local:///b.bin\nexit\n" +
			"crypto\n kerberos-keytab c\n  filename local:///c\n exit\nexit\n",
		"in/local/keys/a.key": "hush", "in/local/b.bin": "hush", "in/local/c": "hush",
	})
	require.NoError(t, u.run("import", "in"))
	assert.NoDirExists(t, "gateway/domains/shop/local")
	gateway := u.startImport(t, "gateway")
	for _, name := range []string{"keys/a.key", "b.bin", "c"} {
		content, _ := gateway.File("shop", "cert:///local/"+name)
		assert.Equal(t, "new-value", string(content), name)
	}
}

func TestAMistakeInValuesNamesTheirFile(t *testing.T) {
	for _, values := range []string{"imagePullPolicy: always", "a: [", "- a"} {
		err := offline(t, files{"a.cfg": "", "prod.yaml": values}).run("lint", "a.cfg", "--values", "prod.yaml")
		require.ErrorContains(t, err, "--values prod.yaml: ")
		assert.NotContains(t, err.Error(), "datapowerservice.yaml")
	}
}
