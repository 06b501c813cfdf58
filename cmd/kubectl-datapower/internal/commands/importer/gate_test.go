// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// inEachForm returns inputs that define an object in the start-up file, in an executed file, and in an export.
func inEachForm(domain, commands, markup string) map[string]Files {
	start := "in/" + domain + ".cfg"
	return map[string]Files{
		"commands":      {start: commands},
		"executed file": {start: "exec local:///more.cfg\n", "in/local/more.cfg": commands},
		"export":        {"in/a.xml": exportOf(domain, markup, nil)},
	}
}

func TestAnImportHasTheGateAndAnExtraPodUnlessAnObjectForbidsThatPod(t *testing.T) {
	const off, offInXML = "  admin-state disabled\n", "<mAdminState>disabled</mAdminState>"
	for _, c := range []struct {
		commands, markup string
		hasExtraPod      bool
	}{
		{"source-http h\n  port 8080\nexit\n", serviceXML("h", 8080), true},
		{"source-kafka h\n  summary a\nexit\n", `<KafkaSourceProtocolHandler name="h"/>`, false},
		{
			"source-kafka h\n" + off + "exit\n",
			`<KafkaSourceProtocolHandler name="h">` + offInXML + "</KafkaSourceProtocolHandler>", true,
		},
		{
			"gateway-peering h\n  local-port 16380\nexit\n",
			`<GatewayPeering name="h"><LocalPort>16380</LocalPort></GatewayPeering>`, false,
		},
		{
			"gateway-peering h\n  local-port 16380\n" + off + "exit\n",
			`<GatewayPeering name="h"><LocalPort>16380</LocalPort>` + offInXML + "</GatewayPeering>", true,
		},
	} {
		for form, input := range inEachForm("shop", c.commands, c.markup) {
			require.NoError(t, offline(t, input).Run("import", "in"))
			written := FilesOf(t, "gateway")
			service, _ := assembled(t, secretsOf(written["create-secrets.sh"]), "gateway")
			assert.Equal(t, &v1beta3.RolloutGate{}, service.Spec.RolloutGate)
			assert.Equal(t, c.hasExtraPod, rolloutstate.AsksForSurge(&service.Spec), "%s: %s", form, c.commands)
			if !c.hasExtraPod {
				assert.Regexp(t, "no extra pod.*\n\n- `.* h of domain shop`\n", written["REPORT.md"])
			}
		}
	}
}

func TestRESTManagementIsAddedIfNoInputEnablesIt(t *testing.T) {
	for _, input := range []Files{
		{"in/shop.cfg": "statistics"}, {"in/default.cfg": "rest-mgmt\n  admin-state disabled\nexit\n"},
		{"in/a.xml": exportOf("default",
			`<RestMgmtInterface name="a"><mAdminState>disabled</mAdminState></RestMgmtInterface>`, nil)},
	} {
		u := offline(t, input)
		require.NoError(t, u.Run("import", "in"))
		assert.Contains(t, FilesOf(t, "gateway")["REPORT.md"],
			"`domains/default/rest-mgmt.cfg` enables REST management")
		var states []string
		for management := range startImport(t, u, "gateway").Domain("default").All("RestMgmtInterface") {
			states = append(states, management.Text("mAdminState"))
		}
		assert.Contains(t, states, "enabled", input)
		assert.NotContains(t, u.Out.String(), ".cfg", "lint has no finding about the commands")
	}
}

func TestAnInterfaceOfTheInputsStaysAsItIs(t *testing.T) {
	const enabled = "<mAdminState>enabled</mAdminState>"
	for _, c := range []struct{ commands, markup, note string }{
		{
			"rest-mgmt\n  admin-state enabled\nexit\n",
			`<RestMgmtInterface name="a">` + enabled + "</RestMgmtInterface>", "",
		},
		{
			"rest-mgmt 0.0.0.0 6000\n",
			`<RestMgmtInterface name="a">` + enabled + "<LocalPort>6000</LocalPort></RestMgmtInterface>",
			"rest-mgmt: 0.0.0.0 6000",
		},
		{"source-http h\n  port 5554\nexit\n", serviceXML("h", 5554), "source-http h uses the port 5554"},
	} {
		for form, input := range inEachForm("default", c.commands, c.markup) {
			require.NoError(t, offline(t, input).Run("import", "in"))
			written := FilesOf(t, "gateway")
			assert.NotContains(t, written, "domains/default/rest-mgmt.cfg", "%s: %s", form, c.commands)
			if c.note == "" {
				assert.NotContains(t, written["REPORT.md"], "REST management")
			} else {
				assert.Contains(t, written["REPORT.md"], "and port 5554:\n\n- `"+c.note+"`\n")
			}
		}
	}
}
