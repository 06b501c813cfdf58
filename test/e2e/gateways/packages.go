// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"encoding/base64"
	"fmt"
	"net/http"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
)

// packageFormat has the form of the packages that kubectl datapower import writes: details, objects and no files.
const packageFormat = `<datapower-configuration version="3">
<export-details><domain>orders</domain><firmware-version>IDG.10.0.4.0</firmware-version></export-details>
<configuration domain="orders">%s</configuration>
<files></files>
</datapower-configuration>`

const packagedPolicy = `<ConfigDeploymentPolicy name="ports"><mAdminState>enabled</mAdminState><ModifiedConfig>
<Match>*/*/*?Name=moved&amp;Property=LocalPort</Match><Type>change</Type><Property/><Value>8083</Value>
</ModifiedConfig></ConfigDeploymentPolicy>`

// packagedService takes a name and a port. Its script is among the domain's files and not in the package.
const packagedService = `<Matching name=%[1]q><MatchRules><Type>url</Type><Url>*</Url></MatchRules></Matching>
<StylePolicyAction name="%[1]s-skip"><Type>setvar</Type><Input>INPUT</Input>
  <Variable>var://service/mpgw/skip-backside</Variable><Value>1</Value></StylePolicyAction>
<StylePolicyAction name=%[1]q><Type>gatewayscript</Type><Input>INPUT</Input>
  <GatewayScriptLocation>local:///orders.js</GatewayScriptLocation><Output>OUTPUT</Output></StylePolicyAction>
<StylePolicyRule name=%[1]q><Direction>request-rule</Direction><Actions class="StylePolicyAction">%[1]s-skip</Actions>
  <Actions class="StylePolicyAction">%[1]s</Actions></StylePolicyRule>
<StylePolicy name=%[1]q><PolicyMaps><Match class="Matching">%[1]s</Match>
  <Rule class="StylePolicyRule">%[1]s</Rule></PolicyMaps></StylePolicy>
<HTTPSourceProtocolHandler name=%[1]q><LocalAddress>0.0.0.0</LocalAddress><LocalPort>%[2]d</LocalPort>
  <AllowedFeatures><HTTP-1.1>on</HTTP-1.1><GET>on</GET></AllowedFeatures></HTTPSourceProtocolHandler>
<MultiProtocolGateway name=%[1]q><FrontProtocol class="HTTPSourceProtocolHandler">%[1]s</FrontProtocol>
  <XMLManager class="XMLManager">default</XMLManager><RequestType>json</RequestType><ResponseType>json</ResponseType>
  <StylePolicy class="StylePolicy">%[1]s</StylePolicy><Type>dynamic-backend</Type>
  <ForcePolicyExec>on</ForcePolicyExec></MultiProtocolGateway>`

const packagedResponse = `{"hello": "orders"}`

// packagedDomain returns the commands and the files of a domain whose objects are all in packages.
func packagedDomain() (commands string, files []archive.File) {
	for _, export := range []struct{ name, policy, objects string }{
		{"plain", "", fmt.Sprintf(packagedService, "plain", 8081)},
		{"policies", "", packagedPolicy},
		{"moved", "ports", fmt.Sprintf(packagedService, "moved", 8082)},
	} {
		path := importpackage.Folder + "/" + export.name + ".xml"
		commands += importpackage.Package{Name: export.name, Path: path, Policy: export.policy}.Commands()
		files = append(files, archive.File{Path: path, Data: fmt.Appendf(nil, packageFormat, export.objects)})
	}
	script := "session.output.write(" + packagedResponse + ");\n"
	return commands, append(files, archive.File{Path: "orders.js", Data: []byte(script)})
}

func packages(r *Run) {
	const pod = "shop-0"
	const configMap = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\nbinaryData: {%s: %q}\n"
	commands, files := packagedDomain()
	packed, err := archive.Write(files)
	require.NoError(r, err)
	r.Apply(fmt.Sprintf(configMap, "orders", "orders.cfg", base64.StdEncoding.EncodeToString([]byte(commands))))
	r.Apply(fmt.Sprintf(configMap, "packages", "local.tar.gz", base64.StdEncoding.EncodeToString(packed)))
	r.createShop("replicas: 1", noDrain, `domains:
- {name: default, dpApp: {config: [management]}}
- {name: orders, dpApp: {config: [orders], local: [packages]}}`)
	r.Becomes("pod/"+pod, podReady, "True")
	serves := func(port int) func() {
		return func() {
			status, body := r.Fetch(pod, port, "/")
			assert.Equal(r, http.StatusOK, status)
			assert.JSONEq(r, packagedResponse, body)
		}
	}
	r.Check("the service of a package in local: responds as soon as the pod is Ready", serves(8081))
	r.Check("a deployment policy from an earlier package changes the port of a service", serves(8083))
	r.Check("the objects of the packages are up", func() {
		r.objectsAreUp(pod, "orders", "ImportPackage/plain", "MultiProtocolGateway/plain", "MultiProtocolGateway/moved")
	})
	r.checkCommands(pod)
}
