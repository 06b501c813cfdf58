// SPDX-License-Identifier: Apache-2.0

package listener

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
)

func exportOf(objects string) string {
	return "<datapower-configuration><configuration>" + objects + "</configuration></datapower-configuration>"
}

func TestListenersOfCommands(t *testing.T) {
	for commands, want := range map[string]string{
		"source-ftp-server f\n port 2121\nexit":                                       "0.0.0.0:2121",
		"apic-gw-service\n gateway-peering p\n local-port 3001\nexit":                 "0.0.0.0:3001 0.0.0.0:9443",
		"gateway-peering-manager\n apic-gw-service limits\nexit":                      "",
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
		listeners.AddCommands(command.DefaultDomain, commands)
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
		ofCommands.AddCommands("shop", command.Block(opener, "admin-state enabled", "local-address a", "port 1"))
		export, err := importpackage.ParseExport(fmt.Appendf(nil, exportOf(`<%[1]s name="n">`+
			`<mAdminState>enabled</mAdminState><LocalAddress>a</LocalAddress><LocalPort>1</LocalPort></%[1]s>`),
			class.name))
		require.NoError(t, err)
		ofExport.AddObject("shop", export.Objects()[0])
		assert.Equal(t, len(class.sockets) > 0, len(ofCommands.All()) > 0, class.name)
		assert.Equal(t, ofCommands.All(), ofExport.All(), class.name)
	}
}

func TestListsOfEndpointsCountTowardsTheLimitOfListeners(t *testing.T) {
	var listeners Listeners
	for i := range maxListeners/2 + 1 {
		listeners.AddCommands("shop",
			command.Block(fmt.Sprint("web-token-service w", i), "listen-on a 1", "listen-on a 2"))
	}
	count := len(listeners.All())
	assert.Equal(t, maxListeners, count)
}
