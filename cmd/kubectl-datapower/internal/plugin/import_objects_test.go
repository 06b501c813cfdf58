// SPDX-License-Identifier: Apache-2.0

package plugin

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

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/diff"
)

// exportOf returns an export in the XML format. embedded has files by their URL.
func exportOf(domain, objects string, embedded files) string {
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
func (u *terminal) startImport(t *testing.T, folder string) *simulated.Config {
	t.Helper()
	require.NoError(t, u.run("lint", folder), u.out.String())
	_, started := assembled(t, secretsOf(filesOf(t, folder)["create-secrets.sh"]), folder)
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
	tree := files{
		"export.xml": exportOf("shop", objects, files{"local:///a.js": ""}), "local/a.js": "a", "dp-aux/x": "",
	}
	single := exportOf("shop", objects, files{"local:///a.js": "a"})
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(single)
	require.NoError(t, err)
	inputs := files{
		"orders.zip": tree.zip(t), "orders.xml": single, "wide/orders.xcfg": wide,
		"windows/orders.XML": "\ufeff" + strings.ReplaceAll(single, "\n", "\r\n"),
	}
	u := offline(t, inputs.with(tree.below("orders/")).with(files{"renamed/orders/export.xml": single}))
	require.NoError(t, u.run("import", "orders"))
	written, gateway := filesOf(t, "gateway"), u.startImport(t, "gateway")
	assert.Equal(t, map[string]int{"orders": 8080}, handlerPorts(gateway.Domain("shop")))
	assert.Empty(t, gateway.Unchecked)
	assert.Equal(t, "a", written["domains/shop/local/a.js"])
	assert.Regexp(t, "Unproven: .*\n\n- `local:///imported-objects/orders.xml`", written["REPORT.md"])
	assert.Contains(t, written["REPORT.md"], "`source-http orders: 8080`")
	for input := range inputs.with(files{"orders/export.xml": "", "renamed/orders": ""}) {
		require.NoError(t, u.run("import", input, "-o", "of/"+input))
		assert.Equal(t, written, filesOf(t, "of/"+input), input)
	}
}

const secretObjects = `<PasswordAlias name="db"><EncryptedPassword>hush</EncryptedPassword></PasswordAlias>
<CryptoKey name="k"><Filename>local:///k.bin</Filename><Alias class="PasswordAlias">keys</Alias></CryptoKey>
<CryptoCertificate name="c"><Filename>cert:///c.pem</Filename></CryptoCertificate>
<SQLDataSource name="orders"><Password><![CDATA[hush]]></Password></SQLDataSource>
<User name="deployer"><HashedPassword>hush</HashedPassword><AccessLevel>privileged</AccessLevel></User>
<EthernetInterface name="eth0"/>`

func TestAnExportKeepsNoSecret(t *testing.T) {
	older := exportOf("default", secretObjects, files{"config:///a.cfg": "password hush", "cert:///k": "hush"})
	u := offline(t, files{"all.xml": exportOf("default", secretObjects, files{
		"local:///k.bin": "hush", "cert:///c.pem": "hush", "local:///login.js": "\npassword = 'visible'",
		"local:///older.xml": older, "local:///older.zip": files{"export.xml": older}.zip(t),
	})})
	require.NoError(t, u.run("import", "all.xml"))
	written := filesOf(t, "gateway")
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
	alias := u.startImport(t, "gateway").Domain("default").Object(simulated.ClassPasswordAlias, "db")
	assert.Equal(t, "new-value", alias.Text("Password"), "the package does not replace the alias of the spec")
	assert.Regexp(t, `"imported-objects/all.xml" lacks secret values.*\[removed-value\]`, u.out.String())
}

func TestExportsAreLoadedAfterTheBackupOfTheirDomain(t *testing.T) {
	saved := files{"config/shop.cfg": simulated.WebService("old", 8000) + "%if% isfile local:///no\n", "local/a": "1"}
	unsaved := files{"export.xml": exportOf("new", serviceXML("new", 8003)+policyXML("p", 1), nil)}
	u := offline(t, files{
		"backup.zip":   files{"export.xml": "<x/>", "shop.zip": saved.zip(t), "new.zip": unsaved.zip(t)}.zip(t),
		"a/orders.xml": exportOf("shop", serviceXML("orders", 8001), files{"local:///a": "2"}),
		"b/orders.xml": exportOf("test", serviceXML("orders", 8002), nil),
	})
	require.NoError(t, u.run("import", "a/orders.xml", "backup.zip", "shop=b/orders.xml"))
	written, gateway := filesOf(t, "gateway"), u.startImport(t, "gateway")
	assert.Equal(t, map[string]int{"old": 8000, "orders": 8002}, handlerPorts(gateway.Domain("shop")))
	assert.Equal(t, map[string]int{"new": 8003}, handlerPorts(gateway.Domain("new")))
	assert.Equal(t, "2", written["domains/shop/local/a"])
	assert.Contains(t, written["domains/shop/local/imported-objects/orders-2.xml"], `domain="shop"`)
	assert.Contains(t, written["REPORT.md"],
		":\n\n- `HTTPSourceProtocolHandler orders: from b/orders.xml`\n- `local:///a: from a/orders.xml`\n\n")
	assert.NotContains(t, written["REPORT.md"], "8001")
}

func TestADeploymentPolicyIsApplied(t *testing.T) {
	u := offline(t, files{
		"a.xml": exportOf("shop", serviceXML("orders", 8080)+policyXML("test", 8081), nil),
		"b.xml": exportOf("shop", policyXML("prod", 8082), nil),
	})
	for port, args := range map[int]string{
		8081: "a.xml", 8080: "a.xml --deployment-policy none", 8082: "a.xml b.xml --deployment-policy prod",
	} {
		folder := fmt.Sprint(port)
		require.NoError(t, u.run(strings.Fields("import -o "+folder+" "+args)...))
		assert.Equal(t, map[string]int{"orders": port}, handlerPorts(u.startImport(t, folder).Domain("shop")))
	}
	assert.ErrorContains(t, u.run("import", "a.xml", "b.xml"), "several deployment policies (prod, test)")
	assert.ErrorContains(t, u.run("import", "a.xml", "--deployment-policy", "prod"), `"prod" applies to no export`)
	assert.NoDirExists(t, "gateway")
}

func TestAnUnusableExportIsRefusedWithItsReason(t *testing.T) {
	good := exportOf("shop", serviceXML("a", 1), files{"local:///a": "a"})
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
		"leads out of its folder":            exportOf("shop", "", files{"local:///../a": "a"}),
		"this is a pattern":                  exportOf("shop", policyXML("p", 1)+`<Pattern name="p"/>`, nil),
	} {
		err := offline(t, files{"a.xml": input}).run("import", "a.xml")
		require.ErrorContains(t, err, want)
		assert.ErrorContains(t, err, "a.xml: ")
		assert.NotContains(t, err.Error(), "hush")
		assert.NoDirExists(t, "gateway")
	}
}

func TestADomainWithAPackageIsExportedAndImportedAgain(t *testing.T) {
	objects := serviceXML("orders", 8080) + `<SQLDataSource name="s"><Password>hush</Password></SQLDataSource>`
	u := offline(t, files{"orders.xml": exportOf("Shop", objects, nil)})
	require.NoError(t, u.run("import", "orders.xml"))
	first := filesOf(t, "gateway/domains/shop")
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

	files{"exported.yaml": exported}.write(t)
	require.NoError(t, u.run("import", "exported.yaml", "-o", "again"))
	assert.Equal(t, first["local.tar.gz"], filesOf(t, "again")["domains/shop/local.tar.gz"])
	assert.Equal(t, map[string]int{"orders": 8080}, handlerPorts(u.startImport(t, "again").Domain("Shop")))
	assert.Contains(t, filesOf(t, "again")["REPORT.md"], "`source-http orders: 8080`")
}
