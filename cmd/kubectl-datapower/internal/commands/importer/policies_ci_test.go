// SPDX-License-Identifier: Apache-2.0

//go:build slow

package importer_test

import (
	"fmt"
	"testing"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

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
