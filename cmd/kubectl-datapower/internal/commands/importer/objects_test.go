// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/diff"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// exportOf returns an export in the XML format. embedded has files by their URL.
func exportOf(domain, objects string, embedded Files) string {
	var listed strings.Builder
	for _, url := range slices.Sorted(maps.Keys(embedded)) {
		fmt.Fprintf(&listed, "<file name=%q>%s</file>", url, base64.StdEncoding.EncodeToString([]byte(embedded[url])))
	}
	return fmt.Sprintf("<datapower-configuration version=\"3\">\n<configuration domain=%q>\n%s\n</configuration>\n"+
		"<files>%s</files>\n</datapower-configuration>\n", domain, objects, &listed)
}

func serviceXML(name string, port int) string {
	return fmt.Sprintf(`<HTTPSourceProtocolHandler name=%[1]q><LocalPort>%[2]d</LocalPort></HTTPSourceProtocolHandler>
<MultiProtocolGateway name=%[1]q><FrontProtocol class="HTTPSourceProtocolHandler">%[1]s</FrontProtocol>
</MultiProtocolGateway>`, name, port)
}

func policyXML(name string, port int) string {
	return fmt.Sprintf(`<ConfigDeploymentPolicy name=%q><ModifiedConfig><Match>*/*/*?Property=LocalPort</Match>
<Type>change</Type><Property/><Value>%d</Value></ModifiedConfig></ConfigDeploymentPolicy>`, name, port)
}

// startImport lints an imported folder, and loads it into the simulator. All objects must come up.
func startImport(t *testing.T, u *Terminal, folder string) *simulated.Config {
	t.Helper()
	require.NoError(t, u.Run("lint", folder), u.Out.String())
	return startWithoutLint(t, folder)
}

func startWithoutLint(t *testing.T, folder string) *simulated.Config {
	t.Helper()
	_, started := assembled(t, secretsOf(FilesOf(t, folder)["create-secrets.sh"]), folder)
	gateway := simulated.Load(started)
	require.Empty(t, gateway.Errors)
	require.Empty(t, gateway.Down())
	return gateway
}

func handlerPorts(domain *simulated.Domain) map[string]int {
	ports := map[string]int{}
	for handler := range domain.All(simulated.ClassHTTPHandler) {
		ports[handler.Name] = handler.Number(simulated.LocalPort)
	}
	return ports
}

const secretObjects = `<PasswordAlias name="db"><EncryptedPassword>hush</EncryptedPassword></PasswordAlias>
<CryptoKey name="k"><Filename>local:///k.bin</Filename><Alias class="PasswordAlias">keys</Alias></CryptoKey>
<CryptoCertificate name="c"><Filename>cert:///c.pem</Filename></CryptoCertificate>
<SQLDataSource name="orders"><Password><![CDATA[hush]]></Password></SQLDataSource>
<User name="deployer"><HashedPassword>hush</HashedPassword><AccessLevel>privileged</AccessLevel></User>
<EthernetInterface name="eth0"/>`

func TestAnExportKeepsNoSecret(t *testing.T) {
	older := exportOf("default", secretObjects, Files{"config:///a.cfg": "password hush", "cert:///k": "hush"})
	u := offline(t, Files{"all.xml": exportOf("default", secretObjects, Files{
		"local:///k.bin": "hush", "cert:///c.pem": "hush", "local:///login.js": "\npassword = 'visible'",
		"local:///older.xml": older, "local:///older.zip": Files{"export.xml": older}.Zip(t),
	})})
	require.NoError(t, u.Run("import", "all.xml"))
	written := FilesOf(t, "gateway")
	for name, text := range written {
		for inner, data := range diff.Unpacked(map[string][]byte{name: []byte(text)}) {
			assert.NotRegexp(t, "hush|aHVza", string(data), inner)
		}
	}
	assert.Contains(t, written["domains/default/local/older.zip"], "<?value-removed the whole file")
	for _, item := range []string{
		"local:///imported-objects/all.xml: SQLDataSource orders: Password", "local:///login.js: line 2",
		"local:///older.xml", "local:///older.zip in all.xml", "ethernet eth0", "gateway-user-deployer/password",
		"gateway-default-local-certs/k.bin", "gateway-default-certs/c.pem", "gateway-default-keys-password/password",
	} {
		assert.Contains(t, written["REPORT.md"], "`"+item+"`")
	}
	alias := startWithoutLint(t, "gateway").Domain("default").Object(simulated.ClassPasswordAlias, "db")
	assert.Equal(t, "new-value", alias.Text("Password"), "the package does not replace the alias of the spec")
	require.Error(t, u.Run("lint", "gateway"))
	assert.Regexp(t, `imported-objects/all.xml:\d+: error: .*"orders: Password".*\[removed-value\]`, u.Out.String())
}

func TestExportsAreLoadedAfterTheBackupOfTheirDomain(t *testing.T) {
	saved := Files{"config/shop.cfg": simulated.WebService("old", 8000) + "%if% isfile local:///no\n", "local/a": "1"}
	unsaved := Files{"export.xml": exportOf("new", serviceXML("new", 8003)+policyXML("p", 1), nil)}
	u := offline(t, Files{
		"backup.zip":   Files{"export.xml": "<x/>", "shop.zip": saved.Zip(t), "new.zip": unsaved.Zip(t)}.Zip(t),
		"a/orders.xml": exportOf("shop", serviceXML("orders", 8001), Files{"local:///a": "2"}),
		"b/orders.xml": exportOf("test", serviceXML("orders", 8002), nil),
	})
	require.NoError(t, u.Run("import", "a/orders.xml", "backup.zip", "shop=b/orders.xml"))
	written, gateway := FilesOf(t, "gateway"), startImport(t, u, "gateway")
	assert.Equal(t, map[string]int{"old": 8000, "orders": 8002}, handlerPorts(gateway.Domain("shop")))
	assert.Equal(t, map[string]int{"new": 8003}, handlerPorts(gateway.Domain("new")))
	assert.Equal(t, "2", written["domains/shop/local/a"])
	assert.Contains(t, written["domains/shop/local/imported-objects/orders-2.xml"], `domain="shop"`)
	assert.Contains(t, written["REPORT.md"],
		":\n\n- `HTTPSourceProtocolHandler orders: from b/orders.xml`\n- `local:///a: from a/orders.xml`\n\n")
	assert.NotContains(t, written["REPORT.md"], "8001")
}
