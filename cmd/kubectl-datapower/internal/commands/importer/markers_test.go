// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/diff"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// randomKey is no real credential.
const randomKey = "Zq81vTx0Lm4p"

func withLocalFile(name, content string) Files {
	return Files{"in/shop.cfg": "statistics", "in/local/" + name: content}
}

func utf16(ascii string) string {
	return "\xff\xfe" + strings.Join(strings.Split(ascii, ""), "\x00") + "\x00"
}

func assertNoFileHas(t *testing.T, folder, secret string) {
	t.Helper()
	for name, text := range FilesOf(t, folder) {
		for inner, data := range diff.Unpacked(map[string][]byte{name: []byte(text)}) {
			assert.NotContains(t, string(data), secret, inner)
		}
	}
}

func TestARemovedValueReachesNoFileAndFailsLint(t *testing.T) {
	const parameter = "action a\n  parameter apiKey " + randomKey + "\nexit\n"
	const script = "var backend = {password: '" + randomKey + "'};"
	const stylesheet = `<xsl:stylesheet xmlns:xsl="http://www.w3.org/1999/XSL/Transform">` +
		`<xsl:variable name="url">ftp://a:` + randomKey + "@b</xsl:variable></xsl:stylesheet>"
	inExport := func(markup string) Files { return Files{"in/a.xml": exportOf("shop", markup, nil)} }
	for name, input := range map[string]Files{
		"a parameter":         {"in/shop.cfg": parameter},
		"a header":            {"in/shop.cfg": "otel-exporter a\n  header api-key " + randomKey + "\nexit\n"},
		"an unknown command":  {"in/shop.cfg": "later a\n  send \"Bearer " + randomKey + "\" on\nexit\n"},
		"an executed file":    {"in/shop.cfg": "exec local:///a.cfg\n", "in/local/a.cfg": parameter},
		"a property":          inExport(`<AMQPBroker name="a"><Pwd>` + randomKey + "</Pwd></AMQPBroker>"),
		"an unknown property": inExport(`<Later name="a"><Send>Bearer ` + randomKey + "</Send></Later>"),
		"an exporter's header": inExport(`<OpenTelemetryExporter name="a"><Header><headerName>api-key</headerName>` +
			"<headerValue>" + randomKey + "</headerValue></Header></OpenTelemetryExporter>"),
		"a script":                       withLocalFile("a.js", script),
		"a copy of a script":             withLocalFile("A.JS.old", script),
		"a script in UTF-16":             withLocalFile("a.js", utf16(script)),
		"a stylesheet":                   withLocalFile("a.xsl", stylesheet),
		"a stylesheet named like data":   withLocalFile("a.xml", stylesheet),
		"a query":                        withLocalFile("a.xq", `let $password := "`+randomKey+`" return 1`),
		"JSON":                           withLocalFile("a.json", `{"user": "shop", "password": "`+randomKey+`"}`),
		"JSON in UTF-16":                 withLocalFile("a.json", utf16(`{"password": "`+randomKey+`"}`)),
		"XML":                            withLocalFile("a.xml", "<a><password>"+randomKey+"</password></a>"),
		"properties":                     withLocalFile("a.properties", "url=b\r\nclient_secret="+randomKey+"\r\n"),
		"YAML":                           withLocalFile("a.yaml", "backend:\n  api-key: "+randomKey+"\n"),
		"a table in UTF-16":              withLocalFile("a.csv", utf16("user;password\r\nshop;"+randomKey)),
		"a connection string":            withLocalFile("a.json", `{"db": "Name=a;AccountKey=+/`+randomKey+`=="}`),
		"properties named like commands": withLocalFile("a.cfg", "db.password="+randomKey+"\n"),
		"a file without an extension":    withLocalFile("login", "https://shop:"+randomKey+"@orders/"),
		"an AAA file": withLocalFile("a.xml", `<AAAInfo xmlns="http://www.datapower.com/AAAInfo"><Authenticate>`+
			"<Password>"+randomKey+"</Password></Authenticate></AAAInfo>"),
		"a damaged export":       withLocalFile("a.xml", "<datapower-configuration><Password>"+randomKey+"</Password>"),
		"a key store":            withLocalFile("a.p12", randomKey),
		"a key in settings":      withLocalFile("a.txt", "a=b\n-----BEGIN RSA PRIVATE KEY-----\n"+randomKey),
		"a script in an archive": withLocalFile("a.jar", Files{"a.js": "password = '" + randomKey + "'"}.Zip(t)),
		"data in an archive":     withLocalFile("a.jar", Files{"a.properties": "password=" + randomKey}.Zip(t)),
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, input)
			require.NoError(t, u.Run("import", "in"))
			assertNoFileHas(t, "gateway", randomKey)
			require.ErrorIs(t, u.Run("lint", "gateway"), lint.ErrFindings)
			assert.Regexp(t, `gateway/domains/shop/\S+:\d+: error: .*\[removed-value\]\n`, u.Out.String())
			assert.Contains(t, u.Out.String(), "Errors: 1")
			assert.NotContains(t, u.Out.String(), "[file-syntax]", "a marker has one finding")
			assert.NotContains(t, u.Out.String(), "[private-key]", "a marker has one finding")
			assert.NoError(t, u.Run("import", "--repack", "gateway"))
		})
	}
}

func TestARemovalThatEmptiesNoValuePassesLint(t *testing.T) {
	for name, input := range map[string]Files{
		"a comment":       {"in/shop.cfg": "# the password is " + randomKey + "\nstatistics\n"},
		"a final comment": {"in/shop.cfg": "source-http a\n  port 8080 # token: " + randomKey + "\nexit\n"},
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, input)
			require.NoError(t, u.Run("import", "in"))
			assertNoFileHas(t, "gateway", randomKey)
			assert.NoError(t, u.Run("lint", "gateway"), u.Out.String())
		})
	}
}

func TestTheReportNamesTheOriginalOfAStubAndASuspectedFileStays(t *testing.T) {
	const suspected = "password = 'changed at run time'"
	u := offline(t, Files{
		"shop.cfg": "statistics",
		"orders.xml": exportOf("shop", "", Files{
			"local:///a.js": "\npassword = '" + randomKey + "'", "local:///b.js": suspected,
		}),
	})
	require.NoError(t, u.Run("import", "shop.cfg", "orders.xml"))
	written := FilesOf(t, "gateway")
	assert.Regexp(t, "Replaced by markers.*\n\n- `local:///a.js in orders.xml: line 2`\n", written["REPORT.md"])
	assert.Contains(t, u.Problem.String(), "1 file may still contain a password.")
	assert.Regexp(t, "may contain a password:\n\n- `local:///b.js: line 1`\n", written["REPORT.md"])
	assert.Contains(t, written["domains/shop/local/a.js"], "\nthrow ")
	assert.Equal(t, suspected, written["domains/shop/local/b.js"])
}

func TestADataFileWithoutALiteralCredentialStays(t *testing.T) {
	files := Files{
		"schema.json":  `{"properties": {"password": {"type": "string", "minLength": 12}}}`,
		"a.properties": "password=${DB_PASSWORD}\nlabel.password=Password\ntoken.url=https://login/v2/token\n",
		"a.xml":        `<Password Type="PasswordText"/>`,
	}
	input := files.Below("local/")
	input["shop.cfg"] = "statistics"
	written := imported(t, input)
	for name, text := range files {
		assert.Equal(t, text, written["domains/shop/local/"+name])
	}
}

func TestTheMarkerOfAnAAAEntryFromAnEarlierImportOnlyWarns(t *testing.T) {
	const stored = `<AAAInfo xmlns="http://www.datapower.com/AAAInfo">` +
		"<?value-removed an Authenticate entry with a password?></AAAInfo>"
	u := offline(t, withLocalFile("a.xml", stored))
	require.NoError(t, u.Run("import", "in"))
	require.NoError(t, u.Run("lint", "gateway"))
	assert.Regexp(t, `a.xml:1: warning: .* lacks the logins .*\[removed-value\]`, u.Out.String())
}
