// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func exportOf(objects string) string {
	return "<datapower-configuration><configuration>" + objects + "</configuration></datapower-configuration>"
}

func TestListenersOfCommands(t *testing.T) {
	for commands, want := range map[string]string{
		"source-ftp-server f\n port 2121\nexit":                                       "0.0.0.0:2121",
		"apic-gw-service\n gateway-peering p\n local-port 3001\nexit":                 "0.0.0.0:3001 0.0.0.0:9443",
		"apic-gw-service\n admin-state disabled\nexit":                                "",
		"xmlfirewall f\n local-address a 81\n remote-address b 82\nexit":              "a:81",
		"tcpproxy p :: 83 backend 84\nxml-mgmt 85":                                    "0.0.0.0:83 0.0.0.0:85",
		"web-mgmt\n port 9191\nexit":                                                  "",
		"ssh 0 22\nno ssh\nno":                                                        "",
		"%if% false\nssh 0 22\n%else%\nweb-mgmt 0\n%endif%":                           "0.0.0.0:9090",
		"source-http h; port 1; exit; source-http h; reset; exit":                     "0.0.0.0:80",
		"web-token-service w\n listen-on a 1 on\n listen-on b 2 on\nexit":             "a:1 b:2",
		"apigw g\n gateway-peering p\nexit\nsql-source s\n port 1\nexit":              "",
		"host-alias a; ip-address 192.0.2.1; exit; ssh a 22":                          "192.0.2.1:22",
		"gateway-peering p; local-port 1; monitor-port 2; no enable-peer-group; exit": "0.0.0.0:1",
	} {
		var listeners Listeners
		listeners.AddCommands(defaultDomain, commands)
		var got []string
		for _, l := range listeners.All() {
			got = append(got, fmt.Sprint(l.Address, ":", l.Port))
		}
		assert.Equal(t, want, strings.Join(got, " "), commands)
	}
}

func TestCommandsAndExportsHaveTheSameListeners(t *testing.T) {
	for _, class := range listenerClasses {
		opener := class.command + " n"
		if class.singleton {
			opener = class.command
		}
		var ofCommands, ofExport Listeners
		ofCommands.AddCommands("shop", block(opener, "admin-state enabled", "local-address a", "port 1"))
		export, err := ParseExport(fmt.Appendf(nil, exportOf(`<%[1]s name="n"><mAdminState>enabled</mAdminState>`+
			`<LocalAddress>a</LocalAddress><LocalPort>1</LocalPort></%[1]s>`), class.name))
		require.NoError(t, err)
		ofExport.AddObject("shop", export.Objects()[0])
		assert.Equal(t, len(class.sockets) > 0, len(ofCommands.All()) > 0, class.name)
		assert.Equal(t, ofCommands.All(), ofExport.All(), class.name)
	}
}

func TestDomainsShareThePortsOfTheGateway(t *testing.T) {
	const spec = "domains: [{name: default, dpApp: {config: [a]}}, {name: shop, dpApp: {config: [b]}}]"
	for _, c := range []struct {
		home, shop string
		clash      bool
	}{
		{"source-http h; port 81; exit", "source-http h; port 81; exit", true},
		{"web-mgmt 0 9090", "xmlfirewall f; local-address a 9090; exit", true},
		{"statistics", "source-http probes; port 7879; exit", true},
		{"host-alias a; ip-address 0.0.0.0; exit; ssh a 80", "source-http h; local-address b; exit", true},
		{"snmp; admin-state enabled; port 80; exit", "source-http h; exit", false},
		{"ssh 0 80", "source-http h; exit; source-http h; port 81; exit", false},
		{"statistics", "apic-gw-service; exit; source-https h; port 9443; exit", false},
	} {
		in := input(t, spec, keys{"configmap/a/a": c.home, "configmap/b/b": c.shop})
		in.Strict = true
		result := Assemble(in)
		if !c.clash {
			assert.Empty(t, result.Findings, c)
		} else if assert.Equal(t, []string{"warning duplicate-port b/b:1"}, places(result), c) {
			assert.False(t, result.Findings[0].Certain, "a certain mistake would block the rollout of one gateway")
		}
	}
}

func TestTheLinterSeesTheObjectsOfPreparedPackages(t *testing.T) {
	const prepared, service = PackageFolder + "/a.xml", "mpgw m\n front-protocol h\nexit\n"
	const handler = `<HTTPSourceProtocolHandler name="h"><LocalPort>8080</LocalPort></HTTPSourceProtocolHandler>`
	for name, c := range map[string]struct{ path, policy, objects, commands, want string }{
		"a handler and its service": {prepared, "", handler, service, ""},
		"no handler":                {prepared, "", "", service, "undefined-object unserved-port"},
		"a second listener":         {prepared, "", handler, "tcpproxy p 0 8080 a 1", "duplicate-port"},
		"a missing file":            {prepared, "", handler + "<A><B>local:///a.js</B></A>", "", "missing-file"},
		"damaged XML":               {prepared, "", "<A>", "", "invalid-file"},
		"a deployment policy":       {prepared, "p", "", "", ""},
		"too many elements":         {prepared, "", strings.Repeat("<a/>", 300_000), "", ""},
		"too many attributes":       {prepared, "", "<a" + strings.Repeat(` b=""`, 300_000) + "/>", "", ""},
		"the user's own package":    {"a.xml", "", "<A>", "", ""},
	} {
		archive, err := WriteArchive([]File{{Path: c.path, Data: []byte(exportOf(c.objects))}})
		require.NoError(t, err)
		commands := Package{Name: "a", Path: c.path, Policy: c.policy}.Commands() + c.commands
		result := Assemble(input(t, exposing(8080)+"domains: [{name: shop, dpApp: {config: [c], local: [l]}}]",
			keys{"configmap/c/a": commands, "configmap/l/a.tar.gz": string(archive)}))
		var rules []string
		for _, finding := range result.Findings {
			rules = append(rules, finding.Rule)
		}
		assert.Equal(t, c.want, strings.Join(rules, " "), name)
		assert.NotEmpty(t, result.Parts, name)
	}
}

func TestSpecificAdviceKeepsTheMessageThatRolloutsRecord(t *testing.T) {
	for commands, advice := range map[string]string{
		"key k local:///a.pem": "put it into a Secret", "x local:///a.keytab": "put it into a Secret",
		"exec config:///shop/shop.cfg": "dpApp.config of domain shop",
		"x local:///large.bin":         "too large for a ConfigMap, put it into your own image",
	} {
		const spec = "domains: [{name: default, dpApp: {config: [c]}}, {name: shop}]"
		findings := Assemble(input(t, spec, keys{"configmap/c/a": commands})).Findings
		require.Len(t, findings, 1)
		assert.Contains(t, findings[0].String(), advice)
		assert.Regexp(t, `^no input has the file "\S+": add it to dpApp.\w+ of domain default, or correct the URL$`,
			findings[0].Message)
	}
}

func TestListsOfEndpointsCountTowardsTheLimitOfListeners(t *testing.T) {
	var listeners Listeners
	for i := range maxListeners/2 + 1 {
		listeners.AddCommands("shop", block(fmt.Sprint("web-token-service w", i), "listen-on a 1", "listen-on a 2"))
	}
	count := len(listeners.All())
	assert.Equal(t, maxListeners, count)
}
