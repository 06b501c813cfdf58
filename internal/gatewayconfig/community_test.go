// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"archive/zip"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
)

func TestTheCommunityIsOpenOnlyForAnAgentWithoutAnotherUse(t *testing.T) {
	const everyone, loopback = "0.0.0.0/0", "127.0.0.1/32"
	const agent = "config: {port: 1161}"
	const own = "snmp\n  reset\n  community pollers default read-only 10.9.9.9/32\nexit\n"
	const export = `<datapower-configuration><configuration domain="default"><SNMPSettings name="SNMP-Settings">` +
		"<Policies>\n<Community>pollers</Community></Policies></SNMPSettings></configuration></datapower-configuration>"
	const imports = "import-package a\n  source-url local:///a.txt\nexit\nimport-execute a\n"
	const executes, executesOther = "exec local:///a.txt\n", "exec local:///b.cfg\n"
	const secret = "\nextraVolumes: [{name: s, secret: {secretName: s}}]"
	copies := func(name string) string {
		return "\ninitCmds: [cp /mnt/s/" + name + " /opt/ibm/datapower/drouter/local/]"
	}
	zipped := func(text string) string {
		var packed strings.Builder
		writer := zip.NewWriter(&packed)
		file, err := writer.Create("export.xml")
		require.NoError(t, err)
		_, err = file.Write([]byte(text))
		require.NoError(t, err)
		require.NoError(t, writer.Close())
		return packed.String()
	}
	const importsZIP = "import-package a\n  source-url local:///a.zip\nexit\n"
	for name, c := range map[string]struct{ snmp, more, commands, local, zip, hosts, want string }{
		"in a ZIP":              {snmp: agent, commands: importsZIP, zip: zipped(export), want: loopback},
		"a ZIP without one":     {snmp: agent, commands: importsZIP, zip: zipped("<a/>"), want: everyone},
		"a file of a Secret":    {snmp: agent, more: secret + copies("b.cfg"), commands: executesOther, want: loopback},
		"all files of a Secret": {snmp: agent, more: secret + copies("*"), commands: executesOther, want: loopback},
		"a replaced file":       {snmp: agent, more: secret + copies("a.txt"), commands: executes, want: loopback},
		"a Secret with others":  {snmp: agent, more: secret + copies("b.json"), commands: executes, want: everyone},
		"a file of no Secret":   {snmp: agent, more: copies("b.cfg"), commands: executesOther, want: everyone},
		"nothing is copied":     {snmp: agent, more: secret, commands: executesOther, want: everyone},
		"only the agent":        {snmp: agent, want: everyone},
		"the exporter":          {snmp: "exporter: {enabled: true}", want: loopback},
		"the exporter is off":   {snmp: agent + ", exporter: {enabled: false}", want: loopback},
		"the user's community":  {snmp: agent, commands: own, want: loopback},
		"in one line":           {snmp: agent, commands: "snmp; community a default read-only; exit", want: loopback},
		"in an executed file":   {snmp: agent, commands: "exec local:///a.txt\n", local: own, want: loopback},
		"in a package":          {snmp: agent, commands: imports, local: export, want: loopback},
		"in an unused file":     {snmp: agent, local: own, want: everyone},
		"in a comment":          {snmp: agent, commands: "# community a\n", want: everyone},
		"a file executes itself": {snmp: agent, commands: "exec local:///a.txt", local: "exec local:///a.txt",
			want: everyone},
		"the chart value": {snmp: agent, commands: own, hosts: "10.0.0.0/8", want: "10.0.0.0/8"},
	} {
		spec := "snmp: {" + c.snmp + "}\ndomains: [{name: default, dpApp: {config: [commands], local: [files]}}]"
		in := input(t, spec+c.more, keys{"configmap/commands/a.cfg": c.commands, "configmap/files/a.txt": c.local})
		in.Secrets["s"] = map[string][]byte{"b.cfg": nil}
		if c.zip != "" {
			packed, err := archive.Write([]archive.File{{Path: "a.zip", Data: []byte(c.zip)}})
			require.NoError(t, err)
			in.ConfigMaps["files"]["local.tar.gz"] = packed
		}
		in.Settings.SNMPAgent.AllowedHosts = c.hosts
		result := Assemble(in)
		require.NoError(t, result.Findings.Err(), name)
		startup := unpacked(t, result)["startup/default/2-spec.cfg"]
		assert.Contains(t, startup, `community "public" "default" "read-only" "`+c.want+`"`, name)
	}
}

func TestACommunityInASecretOfCertsClosesTheOperatorsCommunity(t *testing.T) {
	const spec = "snmp: {config: {port: 1161}}\n" +
		"domains: [{name: default, dpApp: {config: [commands]}, certs: [{certType: usrcerts, secret: own}]}]"
	result := Assemble(input(t, spec, keys{
		"configmap/commands/a.cfg": "exec cert:///snmp.cfg\n", "secret/own/snmp.cfg": "snmp; community a default; exit",
	}))
	require.NoError(t, result.Findings.Err())
	assert.Contains(t, unpacked(t, result)["startup/default/2-spec.cfg"], `"read-only" "127.0.0.1/32"`)
}
