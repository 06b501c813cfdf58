// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/plugintest"
)

// assertOnlySecretsAreRemoved imports the inputs. Each "hush" must be removed and reported, and each "keep" must stay.
func assertOnlySecretsAreRemoved(t *testing.T, inputs Files) {
	t.Helper()
	args, before, after := []string{"import"}, "", ""
	for name, text := range inputs {
		args, before = append(args, "shop="+name), before+text
	}
	require.NoError(t, offline(t, inputs).Run(args...))
	for name, text := range FilesOf(t, "gateway") {
		if !strings.HasSuffix(name, ".gz") && strings.HasPrefix(name, "domains/") {
			after += text
		}
	}
	report := FilesOf(t, "gateway")["REPORT.md"]
	assert.NotContains(t, after+report, "hush", before)
	assert.Equal(t, strings.Count(before, "keep"), strings.Count(after, "keep"), before)
	assert.Equal(t, strings.Contains(before, "hush"), strings.Contains(report, "Left out: secret values"), before)
}

func TestADeploymentPolicyKeepsNoSecret(t *testing.T) {
	for _, c := range []struct{ match, property, value, variable string }{
		{"Name=keep&Property=Password", "", "hush", "keep"},
		{"Name=keep", "Password", "hush", "keep"},
		{"Property=Password&Value=hush", "", "hush", "keep"},
		{"Property=Password", "", "${keep}", "hush"},
		{"Property=HeaderTagValue", "", "Basic ${keep}", "hush"},
		{"Property=BackendUrl", "", "ftp://u:${keep}@a", "hush"},
		{"Property=BackendUrl&Value=keep", "", "ftp://${keep}/a", "keep"},
		{"Property=PasswordAlias&Value=keep", "", "${keep}", "keep"},
	} {
		assertOnlySecretsAreRemoved(t, Files{"a.cfg": fmt.Sprintf(
			"deployment-policy p\n modify \"*/*/*?%s\" change %q %q\nexit\n"+
				"deployment-policy-variables v\n variable keep %s\nexit\n", c.match, c.property, c.value, c.variable)})
		policy := fmt.Sprintf(`<ConfigDeploymentPolicy name="p"><ModifiedConfig><Match><![CDATA[*/*/*?%s]]></Match>
<Property>%s</Property><Value>%s</Value></ModifiedConfig></ConfigDeploymentPolicy>`, c.match, c.property, c.value)
		variables := fmt.Sprintf(`<DeploymentPolicyParametersBinding name="v"><DeploymentPolicyParameter>
<ParameterName>keep</ParameterName><ParameterValue>%s</ParameterValue>
</DeploymentPolicyParameter></DeploymentPolicyParametersBinding>`, c.variable)
		assertOnlySecretsAreRemoved(t, Files{"a.xml": exportOf("shop", variables+policy, nil)})
		assertOnlySecretsAreRemoved(t,
			Files{"a.xml": exportOf("shop", variables, nil), "b.xml": exportOf("shop", policy, nil)})
	}
}

func TestCommandsAndExportsLoseTheSameHeaderValues(t *testing.T) {
	for header, value := range map[string]string{
		"X-API-Key": "hush", "X-Login": "Basic hush", "Accept": "keep", "WWW-Authenticate": "Basic realm=keep",
		"Authorization": "Bearer $1",
	} {
		for command, properties := range map[string]string{
			"inject back %s %q":           "<HeaderTag>%s</HeaderTag><HeaderTagValue>%s</HeaderTagValue>",
			"header-rewrite %s .* %q off": "<Header>%s</Header><InputReplaceRegexp>%s</InputReplaceRegexp>",
		} {
			assertOnlySecretsAreRemoved(t, Files{"a.cfg": fmt.Sprintf("mpgw m\n "+command+"\nexit\n", header, value)})
			object := fmt.Sprintf(`<A name="a"><B>`+properties+"</B></A>", header, value)
			assertOnlySecretsAreRemoved(t, Files{"a.xml": exportOf("shop", object, nil)})
		}
	}
}
