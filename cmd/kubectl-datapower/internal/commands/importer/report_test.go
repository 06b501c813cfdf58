// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestTheDefaultsOfAContainerNeedNoNote(t *testing.T) {
	u := offline(t, Files{
		"config/auto-startup.cfg": "rbm\n au-method local\nexit\ndns\n admin-state enabled\nexit\n" +
			"host-alias backend\n ip-address 192.0.2.1\nexit\nweb-mgmt eth0_ipv4_1 9090\nrest-mgmt 0.0.0.0 5554\n" +
			"include-config shop\n config-url config:///shop/shop.cfg\nexit\nexec local://shop/shop.cfg\n",
		"config/default.cfg":   "top; configure terminal; suppress-warnings; exec config:///auto-user.cfg",
		"config/shop/shop.cfg": simulated.WebService("orders", 8080),
	}.Below("in/"))
	require.NoError(t, u.Run("import", "in"))
	assert.NotRegexp(t, "Check|Left out|Missing", FilesOf(t, "gateway")["REPORT.md"])
	assert.NotContains(t, handlerPorts(startImport(t, u, "gateway").Domain("default")), "orders")
	assert.NotContains(t, u.Out.String(), "missing-file")
}

func TestTheReportNamesPortsThatWillClashInAPod(t *testing.T) {
	u := offline(t, Files{
		"in/config/autoconfig.cfg": "host-alias public\n ip-address 192.0.2.1\nexit\n",
		"in/config/a/a.cfg":        "xmlfirewall f\n local-address public 8443\nexit\n",
		"in/config/b/b.cfg":        "source-http h\n local-address 192.0.2.2\n port 8443\nexit\n",
	})
	require.NoError(t, u.Run("import", "in"))
	report := FilesOf(t, "gateway")["REPORT.md"]
	assert.Contains(t, report, "`xmlfirewall f: 192.0.2.1 (host-alias public)`")
	assert.Contains(t, report, "`source-http h, and xmlfirewall f of domain a: 8443`")
}

func TestKeysOfLocalComeFromSecrets(t *testing.T) {
	u := offline(t, Files{
		"in/shop.cfg": "crypto\n key a local:///keys/a.key\n sskey b local:///b.bin\nexit\n" +
			"crypto\n kerberos-keytab c\n  filename local:///c\n exit\nexit\n",
		"in/local/keys/a.key": "hush", "in/local/b.bin": "hush", "in/local/c": "hush",
	})
	require.NoError(t, u.Run("import", "in"))
	assert.NoDirExists(t, "gateway/domains/shop/local")
	gateway := startImport(t, u, "gateway")
	for _, name := range []string{"keys/a.key", "b.bin", "c"} {
		content, _ := gateway.File("shop", "cert:///local/"+name)
		assert.Equal(t, "new-value", string(content), name)
	}
}

func TestTheReportNamesTheProtectionsThatTheServiceLacks(t *testing.T) {
	u := offline(t, Files{"shop.cfg": "statistics"})
	require.NoError(t, u.Run("import", "shop.cfg", "--name=channel"))
	require.NoError(t, u.Run("import", "shop.cfg", "--name=exact", "--version=10.6.0.11"))
	channel, exact := FilesOf(t, "channel"), FilesOf(t, "exact")
	for _, field := range []string{"requests", "replicas: 3", "topologySpreadConstraints"} {
		assert.NotContains(t, channel["datapowerservice.yaml"], field)
		assert.Contains(t, channel["REPORT.md"], field)
	}
	assert.Contains(t, channel["REPORT.md"], "| an exact version |")
	assert.NotContains(t, exact["REPORT.md"], "| an exact version |")
}
