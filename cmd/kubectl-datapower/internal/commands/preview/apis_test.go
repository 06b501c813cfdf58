// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAClosedAPIIsRenderedAlsoInAShorterRouteAndLintWarns(t *testing.T) {
	closed := strings.NewReplacer("{name: orders}", "{name: keys}", "/orders,", "/orders/keys, template: x,")
	u := offline(t, Files{"a.yaml": plainAPI + "---\n" + closed.Replace(plainAPI)})
	require.NoError(t, u.Run("render", "--local", "-f", "a.yaml"))
	assert.Equal(t, 3, strings.Count(u.Out.String(), "status: 503"), "its own rule, the copy and the spellings")
	require.NoError(t, u.Run("lint", "a.yaml"))
	assert.Contains(t, u.Out.String(), "The API is closed")
	require.Error(t, u.Run("lint", "--strict", "a.yaml"))
}

func TestRenderAndLintReportAClosedRoot(t *testing.T) {
	api := func(name, fields string) string {
		edits := strings.NewReplacer("{name: orders}", "{name: "+name+"}", "/orders,", fields+",",
			", segment: coreFunction", "")
		return edits.Replace(plainAPI) + "---\n"
	}
	site := api("site", "/") + api("admin", "/tmf-api, segment: managementFunction")
	var apis, matches string
	for i := range 30 {
		path := fmt.Sprintf("/tmf-api/productCatalogManagement%d/v4", i)
		apis += api(fmt.Sprint("catalog", i), path)
		matches += "{uri: {prefix: " + path + "}}, "
	}
	route := "{apiVersion: networking.istio.io/v1, kind: VirtualService, metadata: {name: own},\n" +
		"  spec: {hosts: ['*'], gateways: [component-gateway], http: [{match: [" + matches + "]}]}}"
	for _, others := range []string{apis, route} {
		u := offline(t, Files{"site.yaml": site, "others.yaml": others})
		require.NoError(t, u.Run("lint", "--strict", "site.yaml"))
		require.Error(t, u.Run("lint", "--strict", "site.yaml", "others.yaml"))
		assert.Regexp(t, "site.yaml:.*The API is closed.* the path /tmf-api ", u.Out.String())
		require.NoError(t, u.Run("render", "--local", "-f", "site.yaml", "-f", "others.yaml"))
		assert.Regexp(t, "Warning: ExposedAPI .*/site: The API is closed.* the path /tmf-api ", u.Problem.String())
	}
}

func TestRenderAndLintNameTheRouteThatRemovesARefusal(t *testing.T) {
	site := strings.NewReplacer("{name: orders}", "{name: site}", "/orders,", "/,").Replace(plainAPI)
	admin := strings.NewReplacer("/orders,", "/orders, segment: managementFunction,", ", segment: coreFunction", "")
	u := offline(t, Files{"a.yaml": site + "---\n" + admin.Replace(plainAPI) + "---\n" +
		"{apiVersion: networking.istio.io/v1, kind: VirtualService, metadata: {name: own},\n" +
		"  spec: {hosts: ['*'], gateways: [component-gateway], http: [{match: [{method: {exact: PUT}}]}]}}"})
	const warning = "refuses only the literal path, .* VirtualService .*/own"
	require.Error(t, u.Run("lint", "--strict", "a.yaml"))
	assert.Regexp(t, warning, u.Out.String())
	require.NoError(t, u.Run("render", "--local", "-f", "a.yaml"))
	assert.Regexp(t, warning, u.Problem.String())
	assert.Regexp(t, "/orders gets no route. .* To publish the API", u.Problem.String())
}
