// SPDX-License-Identifier: Apache-2.0

package lint_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func exposing(port int) string {
	return fmt.Sprintf("expose: {ports: [{name: a, port: 1, targetPort: %d}, {name: b, port: %[1]d}]}\n", port)
}

func unservedPorts(r gatewayconfig.Result) (messages []string) {
	for _, f := range r.Findings {
		if f.Rule == finding.UnservedPort {
			messages = append(messages, string(f.Severity)+" "+f.String())
		}
	}
	return messages
}

func TestAnExposedPortNeedsAListener(t *testing.T) {
	const handler = "source-http a\n port 8080\nexit\n"
	const sequence = "config-sequence s\n location\n  directory local:///\n exit\n"
	for _, c := range []struct {
		port     int
		file     string
		unserved bool
	}{
		{8080, handler, false},
		{8008, handler, true},
		{80, handler, true},
		{8080, "", true},
		{8080, "# port 8080", true},
		{80, "source-http a; exit", false},
		{443, "source-https a; exit", false},
		{8080, handler + "source-http a; admin-state disabled; exit", true},
		{8080, handler + "source-http a; admin-state disabled; exit\nsource-http a; admin-state enabled; exit", false},
		{8080, "source-http a; po 8080; exit", false},
		{8080, "xmlfirewall f\n local-address 0.0.0.0 8080\nexit", false},
		{8080, "xmlfirewall f\n local-address 0.0.0.0 8080\n admin-state disabled\nexit", true},
		{8080, "xmlfirewall f\n remote-address backend 8080\nexit", true},
		{8080, "tcpproxy p 0.0.0.0 8080 backend 80", false},
		{21, "source-ftp-server f\nexit", false},
		{8080, "source-ftp-server f\nexit", true},
		{9090, "", false},
		{5554, "", false},
		{7879, "", false},
		{9443, "apic-gw-service\n admin-state enabled\nexit", false},
		{9443, "apic-gw-service\n local-port 3000\nexit\nlogging target t\n admin-state disabled\nexit", false},
		{9443, "apic-gw-service\n admin-state disabled\nexit", true},
		{8080, "gateway-peering-manager\n apic-gw-service p\nexit", true},
		{8080, "apic-gw-service\nexit\ngateway-peering-manager\n no apic-gw-service\nexit", false},
		{8080, "apic-gw-service\nexit\n%if% isfile local:///a\napic-gw-service\n admin-state disabled\nexit", false},
		{8080, shapes.BuiltInObjects, true},
		{9443, shapes.BuiltInObjects, true},
		{8080, shapes.BuiltInObjects + "apic-gw-service; admin-state enabled; exit", false},
		{8080, shapes.BuiltInObjects + "gitops; admin-state enabled; exit", false},
		{8080, shapes.BuiltInObjects + "later-class a\n port 8080\nexit", false},
		{8080, "gitops\n type https\nexit", false},
		{8080, sequence + "exit", false},
		{8080, sequence + " admin-state disabled\nexit", true},
		{8080, sequence + "exit\nlater-class a\n admin-state disabled\nexit", false},
		{8080, sequence + "exit\nno config-sequence s", true},
		{8080, "exec local:///more.cfg", false},
		{8080, "include-config i\n config-url http://example.test/a.cfg\nexit", false},
		{8080, "import-package p\n source-url local:///a.zip\nexit", false},
		{8080, "domain d\n config-mode import\nexit", false},
		{8080, "exec config:///auto-user.cfg", true},
	} {
		in := input(t, configSpec+exposing(c.port), keys{"configmap/c/a": c.file})
		in.Strict = true
		var want []string
		if c.unserved {
			want = []string{fmt.Sprintf("warning DataPowerService gw: spec.expose sends clients to port %d, but no "+
				"command opens that port: add a handler with this port, or correct targetPort", c.port)}
		}
		assert.Equal(t, want, unservedPorts(gatewayconfig.Assemble(in)), "port %d with %q", c.port, c.file)
	}
}

func TestAListenerMayComeFromElsewhere(t *testing.T) {
	for spec, port := range map[string]int{
		"image: own": 8080, "initCmds: [fetch]": 8080, volumes: 8080, "extraExe: [c]": 8080,
		"domains: [{name: shop, dpApp: {config: [absent]}}]":                            8080,
		"domains: [{name: a, dpApp: {config: [c]}}, {name: b, dpApp: {config: [off]}}]": 8081,
		"healthCheck: {probe: {port: 8080}}":                                            8080,
		"snmp: {exporter: {enabled: true}}":                                             63512,
		"snmp: {exporter: {enabled: true, port: 9116}}":                                 9116,
		"peering: [{name: p, domain: default, port: 16380}]":                            16380,
	} {
		in := input(t, exposing(port)+spec, keys{
			"configmap/c/a":   "source-http a; port 8081; exit",
			"configmap/off/a": "source-http a; admin-state disabled; exit",
		})
		in.Offline = true
		assert.Empty(t, unservedPorts(gatewayconfig.Assemble(in)), spec)
	}
	assert.Len(t, unservedPorts(gatewayconfig.Assemble(input(t, exposing(8080), nil))), 1, "a service without domains")
}

func TestExposedPortsDoNotChangeTheRevision(t *testing.T) {
	files := keys{"configmap/c/a": "source-http a; port 8080; exit"}
	plain := gatewayconfig.Assemble(input(t, configSpec, files))
	require.NotEmpty(t, plain.Parts)
	for _, port := range []int{8080, 8008} {
		assert.Equal(t, plain.Parts, gatewayconfig.Assemble(input(t, configSpec+exposing(port), files)).Parts)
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
		result := gatewayconfig.Assemble(in)
		if !c.clash {
			assert.Empty(t, places(result), "%+v", c)
		} else if assert.Equal(t, []string{"warning duplicate-port b/b:1"}, places(result), c) {
			assert.False(t, result.Findings[0].Certain, "a certain mistake would block the rollout of one gateway")
		}
	}
}

func TestOnlyATCPPortOfASidecarCountsAsServed(t *testing.T) {
	for fields, unserved := range map[string]int{
		"restartPolicy: Always, ports: [{containerPort: 2020}]":                0,
		"restartPolicy: Always, ports: [{containerPort: 2020, protocol: UDP}]": 1,
		"ports: [{containerPort: 2020}]":                                       1,
	} {
		in := input(t, exposing(2020)+"extraInitContainers: [{name: a, image: a, "+fields+"}]", keys{})
		assert.Len(t, unservedPorts(gatewayconfig.Assemble(in)), unserved, fields)
	}
}

func TestAListenerOnThePortOfASidecarIsADuplicate(t *testing.T) {
	const sidecar = "extraInitContainers: [{name: a, image: a, restartPolicy: Always, ports: [{containerPort: 8080}]}]"
	in := input(t, configSpec+sidecar, keys{
		"configmap/c/a": "source-http a; port 8080; exit; mpgw a; front-protocol a; exit",
	})
	assert.Equal(t, []string{"warning duplicate-port c/a:1"}, places(gatewayconfig.Assemble(in)))
}
