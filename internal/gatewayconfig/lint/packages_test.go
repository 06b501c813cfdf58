// SPDX-License-Identifier: Apache-2.0

package lint_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
)

func TestTheLinterSeesTheObjectsOfPreparedPackages(t *testing.T) {
	const prepared, service = importpackage.Folder + "/a.xml", "mpgw m\n front-protocol h\nexit\n"
	const handler = `<HTTPSourceProtocolHandler name="h"><LocalPort>8080</LocalPort></HTTPSourceProtocolHandler>`
	const disabledGitOps = "<GitOps><mAdminState>disabled</mAdminState></GitOps>"
	uses := func(class, name string) string { return `<A name="a"><B class="` + class + `">` + name + "</B></A>" }
	for name, c := range map[string]struct{ path, policy, objects, commands, want string }{
		"a handler and its service": {prepared, "", handler, service, ""},
		"no handler":                {prepared, "", "", service, "undefined-object unserved-port"},
		"a second listener":         {prepared, "", handler, "tcpproxy p 0 8080 a 1", "duplicate-port"},
		"a missing file":            {prepared, "", handler + "<A><B>local:///a.js</B></A>", "", "missing-file"},
		"a sequence":                {prepared, "", `<ConfigSequence name="s"/>`, "", ""},
		"a disabled GitOps":         {prepared, "", disabledGitOps, "", "unserved-port"},
		"a built-in SLM action":     {prepared, "", handler + uses("SLMAction", "shape"), "", ""},
		"another SLM action":        {prepared, "", handler + uses("SLMAction", "own"), "", "unresolved-reference"},
		"a key named shape":         {prepared, "", handler + uses("CryptoKey", "shape"), "", "unresolved-reference"},
		"damaged XML":               {prepared, "", "<A>", "", "invalid-file"},
		"a deployment policy":       {prepared, "p", "", "", ""},
		"too many elements":         {prepared, "", strings.Repeat("<a/>", 300_000), "", ""},
		"too many attributes":       {prepared, "", "<a" + strings.Repeat(` b=""`, 300_000) + "/>", "", ""},
		"the user's own package":    {"a.xml", "", "<A>", "", ""},
	} {
		packed, err := archive.Write([]archive.File{{Path: c.path, Data: []byte(exportOf(c.objects))}})
		require.NoError(t, err)
		commands := importpackage.Package{Name: "a", Path: c.path, Policy: c.policy}.Commands() + c.commands
		spec := exposing(8080) + "domains: [{name: shop, dpApp: {config: [c], local: [l]}}]"
		result := gatewayconfig.Assemble(input(t, spec,
			keys{"configmap/c/a": commands, "configmap/l/a.tar.gz": string(packed)}))
		var rules []string
		for _, f := range result.Findings {
			rules = append(rules, f.Rule)
		}
		assert.Equal(t, c.want, strings.Join(rules, " "), name)
		assert.NotEmpty(t, result.Parts, name)
	}
}

func exportOf(objects string) string {
	return "<datapower-configuration><configuration>" + objects + "</configuration></datapower-configuration>"
}
