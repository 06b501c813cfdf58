// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"encoding/base64"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/diff"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/plugintest"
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

func TestEachFormOfAnExportGivesTheSameService(t *testing.T) {
	objects := serviceXML("orders", 8080)
	tree := Files{
		"export.xml": exportOf("shop", objects, Files{"local:///a.js": ""}), "local/a.js": "a", "dp-aux/x": "",
	}
	single := exportOf("shop", objects, Files{"local:///a.js": "a"})
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(single)
	require.NoError(t, err)
	inputs := Files{
		"orders.zip": tree.Zip(t), "orders.xml": single, "wide/orders.xcfg": wide,
		"windows/orders.XML": "\ufeff" + strings.ReplaceAll(single, "\n", "\r\n"),
	}
	u := offline(t, inputs.With(tree.Below("orders/")).With(Files{"renamed/orders/export.xml": single}))
	require.NoError(t, u.Run("import", "orders"))
	written, gateway := FilesOf(t, "gateway"), startImport(t, u, "gateway")
	assert.Equal(t, map[string]int{"orders": 8080}, handlerPorts(gateway.Domain("shop")))
	assert.Empty(t, gateway.Unchecked)
	assert.Equal(t, "a", written["domains/shop/local/a.js"])
	assert.Regexp(t, "Unproven: .*\n\n- `local:///imported-objects/orders.xml`", written["REPORT.md"])
	assert.Contains(t, written["REPORT.md"], "`source-http orders: 8080`")
	for input := range inputs.With(Files{"orders/export.xml": "", "renamed/orders": ""}) {
		require.NoError(t, u.Run("import", input, "-o", "of/"+input))
		assert.Equal(t, written, FilesOf(t, "of/"+input), input)
	}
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
	assert.NotContains(t, written, "domains/default/local/older.zip")
	for _, item := range []string{
		"local:///imported-objects/all.xml: SQLDataSource orders: Password", "local:///login.js: line 2",
		"local:///older.xml", "local:///older.zip", "ethernet eth0", "gateway-user-deployer/password",
		"gateway-default-local-certs/k.bin", "gateway-default-certs/c.pem", "gateway-default-keys-password/password",
	} {
		assert.Contains(t, written["REPORT.md"], "`"+item+"`")
	}
	alias := startImport(t, u, "gateway").Domain("default").Object(simulated.ClassPasswordAlias, "db")
	assert.Equal(t, "new-value", alias.Text("Password"), "the package does not replace the alias of the spec")
	assert.Regexp(t, `"imported-objects/all.xml" lacks secret values.*\[removed-value\]`, u.Out.String())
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

func TestADeploymentPolicyIsApplied(t *testing.T) {
	u := offline(t, Files{
		"a.xml": exportOf("shop", serviceXML("orders", 8080)+policyXML("test", 8081), nil),
		"b.xml": exportOf("shop", policyXML("prod", 8082), nil),
	})
	for port, args := range map[int]string{
		8081: "a.xml", 8080: "a.xml --deployment-policy none", 8082: "a.xml b.xml --deployment-policy prod",
	} {
		folder := fmt.Sprint(port)
		require.NoError(t, u.Run(strings.Fields("import -o "+folder+" "+args)...))
		assert.Equal(t, map[string]int{"orders": port}, handlerPorts(startImport(t, u, folder).Domain("shop")))
	}
	assert.ErrorContains(t, u.Run("import", "a.xml", "b.xml"), "several deployment policies (prod, test)")
	assert.ErrorContains(t, u.Run("import", "a.xml", "--deployment-policy", "prod"), `"prod" applies to no export`)
	assert.NoDirExists(t, "gateway")
}

func TestAnUnusableExportIsRefusedWithItsReason(t *testing.T) {
	good := exportOf("shop", serviceXML("a", 1), Files{"local:///a": "a"})
	const other = `<configuration domain="other"><A name="a"/></configuration>`
	with := func(section string) string { return strings.Replace(good, "<files>", section+"<files>", 1) }
	for want, input := range map[string]string{
		"objects of several domains":         with(other),
		"back up in the ZIP format":          with("<domains><domain>" + other + "</domain></domains>"),
		"not a gateway's export":             "<project/>",
		"ends too early":                     good[:150],
		"a second document":                  good + good,
		"not valid base64":                   strings.Replace(good, "YQ==", "?", 1),
		"line 3: the XML is not well-formed": exportOf("shop", "<A><Password>a&hush</Password></A>", nil),
		"in 64 levels":                       exportOf("shop", strings.Repeat("<a>", 99), nil),
		"has no objects":                     exportOf("shop", "", nil),
		"does not name its domain":           exportOf("", serviceXML("a", 1), nil),
		"not the name of a domain":           exportOf("../a", serviceXML("a", 1), nil),
		"leads out of its folder":            exportOf("shop", "", Files{"local:///../a": "a"}),
		"this is a pattern":                  exportOf("shop", policyXML("p", 1)+`<Pattern name="p"/>`, nil),
	} {
		err := offline(t, Files{"a.xml": input}).Run("import", "a.xml")
		require.ErrorContains(t, err, want)
		assert.ErrorContains(t, err, "a.xml: ")
		assert.NotContains(t, err.Error(), "hush")
		assert.NoDirExists(t, "gateway")
	}
}

func TestADomainWithAPackageIsExportedAndImportedAgain(t *testing.T) {
	objects := serviceXML("orders", 8080) + `<SQLDataSource name="s"><Password>hush</Password></SQLDataSource>`
	u := offline(t, Files{"orders.xml": exportOf("Shop", objects, nil)})
	require.NoError(t, u.Run("import", "orders.xml"))
	first := FilesOf(t, "gateway/domains/shop")
	manifests := ""
	for name, key := range map[string]string{"commands": "Shop.cfg", "files": "local.tar.gz"} {
		manifests += fmt.Sprintf("---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, binaryData: {%s: %q}}\n",
			name, key, base64.StdEncoding.EncodeToString([]byte(first[key])))
	}
	running := newExporter(t, manifests+managedService+"- {name: Shop, dpApp: {config: [commands], local: [files]}}",
		gatewayconfig.Objects{"gw-admin": {"password": []byte("helloworld")}})
	running.send(http.MethodPost, "actionqueue/Shop", `{"SaveConfig":0}`)
	exported, told, err := running.export()
	require.NoError(t, err, told)
	assert.NotContains(t, exported, "source-http", "the objects stay in the package")

	Files{"exported.yaml": exported}.Write(t)
	require.NoError(t, u.Run("import", "exported.yaml", "-o", "again"))
	assert.Equal(t, first["local.tar.gz"], FilesOf(t, "again")["domains/shop/local.tar.gz"])
	assert.Equal(t, map[string]int{"orders": 8080}, handlerPorts(startImport(t, u, "again").Domain("Shop")))
	assert.Contains(t, FilesOf(t, "again")["REPORT.md"], "`source-http orders: 8080`")
}
