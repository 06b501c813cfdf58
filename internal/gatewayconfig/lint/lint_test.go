// SPDX-License-Identifier: Apache-2.0

package lint_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

func TestLint(t *testing.T) {
	in := input(t, "domains: [{name: shop, certs: [{certType: usrcerts, secret: s}], dpApp: {config: [c], local: [l]}}]",
		keys{"configmap/l/a.js": "a", "secret/s/a.pem": "a", "secret/s/empty.pem": ""})
	for _, c := range []struct{ file, findings string }{
		{"\nsummary \"open", "error unclosed-quote c/a:2"},
		{"\n", "warning invalid-file c/a:0"},
		{`# "open`, ""},
		{"x local:///a.js cert:///a.pem store:///b.xsl local:///folder local:///*.js", ""},
		{"x local:///b.js", "error missing-file c/a:1"},
		{"x sharedcert:///a.pem", "error missing-file c/a:1"},
		{"x cert:///empty.pem", "error invalid-value s/empty.pem:0"},
		{"exec config:///b.cfg", "warning missing-file c/a:1"},
		{"%if% isfile config:///b.cfg\nexec config:///b.cfg\n%endif%", ""},
		{"mpgw m\n front-protocol h\nexit\nsource-http h\nexit", "error undefined-object c/a:2"},
		{"source-mq h\nexit\nmpgw m\n front-protocol h\n xml-manager default\nexit", ""},
		{"mpgw m\n stylepolicy p\n admin-state disabled\nexit", ""},
		{"crypto\n ssl-server s\n  idcred i\n exit\nexit", "error undefined-object c/a:3"},
		{"crypto\n key k x\n certificate c x\n idcred i k c\n ssl-server s\n  idcred i\n exit\nexit", ""},
		{"source-http a; port 443; exit\nsource-https b; local-address x; exit", "warning duplicate-port c/a:2"},
		{"source-http a; local-address x; exit\nsource-http b; local-address y; exit", ""},
		{"source-http a; exit\nsource-http a; port 81; exit\nsource-http b; exit", ""},
		{"gateway-peering p\n local-port 1\nexit", "warning peering-address c/a:1"},
	} {
		in.ConfigMaps["c"] = map[string][]byte{"a": []byte(c.file)}
		in.Strict = true
		assert.Equal(t, c.findings, strings.Join(places(gatewayconfig.Assemble(in)), ", "), c.file)
		in.Strict = false
		assert.Equal(t, strings.ReplaceAll(c.findings, "error", "warning"),
			strings.Join(places(gatewayconfig.Assemble(in)), ", "), c.file)
	}
}

func TestMissingFilesMayComeFromElsewhere(t *testing.T) {
	for _, spec := range []string{"image: own", "initCmds: [./fetch]", volumes} {
		in := input(t, configSpec+spec, keys{"configmap/c/a": "x local:///a.js"})
		in.Strict = true
		assert.Equal(t, []string{"warning missing-file c/a:1"}, places(gatewayconfig.Assemble(in)), spec)
	}
}

func TestSpecificAdviceKeepsTheRuleAndTheSubject(t *testing.T) {
	for commands, advice := range map[string]string{
		"key k local:///a.pem": "put it into a Secret", "x local:///a.keytab": "put it into a Secret",
		"exec config:///shop/shop.cfg": "dpApp.config of domain shop",
		"x local:///large.bin":         "too large for a ConfigMap, put it into your own image",
		"exec local:///secret.cfg":     "let initCmds copy it from a Secret",
	} {
		const spec = "domains: [{name: default, dpApp: {config: [c]}}, {name: shop}]"
		findings := gatewayconfig.Assemble(input(t, spec, keys{"configmap/c/a": commands})).Findings
		require.Len(t, findings, 1)
		assert.Contains(t, findings[0].String(), advice)
		assert.Equal(t, finding.MissingFile, findings[0].Rule)
		url := commands[strings.LastIndex(commands, " ")+1:]
		assert.Equal(t, finding.Subject{Domain: "default", Name: url}, findings[0].Subject)
	}
}
