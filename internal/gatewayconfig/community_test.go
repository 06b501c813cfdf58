// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheCommunityIsOpenOnlyForAnAgentWithoutAnotherUse(t *testing.T) {
	const everyone, loopback = "0.0.0.0/0", "127.0.0.1/32"
	const agent = "config: {port: 1161}"
	const own = "snmp\n  reset\n  community pollers default read-only 10.9.9.9/32\nexit\n"
	const export = `<datapower-configuration><configuration domain="default"><SNMPSettings name="SNMP-Settings">` +
		"<Policies>\n<Community>pollers</Community></Policies></SNMPSettings></configuration></datapower-configuration>"
	const imports = "import-package a\n  source-url local:///a.txt\nexit\nimport-execute a\n"
	for name, c := range map[string]struct{ snmp, commands, local, hosts, want string }{
		"only the agent":       {snmp: agent, want: everyone},
		"the exporter":         {snmp: "exporter: {enabled: true}", want: loopback},
		"the exporter is off":  {snmp: agent + ", exporter: {enabled: false}", want: loopback},
		"the user's community": {snmp: agent, commands: own, want: loopback},
		"in one line":          {snmp: agent, commands: "snmp; community a default read-only; exit", want: loopback},
		"in an executed file":  {snmp: agent, commands: "exec local:///a.txt\n", local: own, want: loopback},
		"in a package":         {snmp: agent, commands: imports, local: export, want: loopback},
		"in an unused file":    {snmp: agent, local: own, want: everyone},
		"in a comment":         {snmp: agent, commands: "# community a\n", want: everyone},
		"a file executes itself": {snmp: agent, commands: "exec local:///a.txt", local: "exec local:///a.txt",
			want: everyone},
		"the chart value": {snmp: agent, commands: own, hosts: "10.0.0.0/8", want: "10.0.0.0/8"},
	} {
		spec := "snmp: {" + c.snmp + "}\ndomains: [{name: default, dpApp: {config: [commands], local: [files]}}]"
		in := input(t, spec, keys{"configmap/commands/a.cfg": c.commands, "configmap/files/a.txt": c.local})
		in.Settings.SNMPAgent.AllowedHosts = c.hosts
		result := Assemble(in)
		require.NoError(t, result.Findings.Err(), name)
		startup := unpacked(t, result)["startup/default/2-spec.cfg"]
		assert.Contains(t, startup, `community "public" "default" "read-only" "`+c.want+`"`, name)
	}
}
