// SPDX-License-Identifier: Apache-2.0

//go:build slow

package importer_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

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
	first["local.tar.gz"] = first["local.tgz"] // This is the key of the archive.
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
	assert.Equal(t, first["local.tgz"], FilesOf(t, "again")["domains/shop/local.tgz"])
	assert.Equal(t, map[string]int{"orders": 8080}, handlerPorts(startWithoutLint(t, "again").Domain("Shop")))
	require.Error(t, u.Run("lint", "again"))
	assert.Contains(t, u.Out.String(), "[removed-value]", "the marker survives the way through a gateway")
	assert.Contains(t, FilesOf(t, "again")["REPORT.md"], "`source-http orders: 8080`")
}
