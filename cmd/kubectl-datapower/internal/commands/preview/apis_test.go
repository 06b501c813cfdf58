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

// apiAt returns the manifest of an API with the Service of plainAPI. fields begin with its path.
func apiAt(name, fields string) string {
	edits := strings.NewReplacer("{name: orders}", "{name: "+name+"}", "/orders,", fields+",",
		", segment: coreFunction", "")
	return edits.Replace(plainAPI) + "---\n"
}

func usersRoute(match string) string {
	return "{apiVersion: networking.istio.io/v1, kind: VirtualService, metadata: {name: own},\n" +
		"  spec: {hosts: ['*'], gateways: [component-gateway], http: [{match: [" + match + "]}]}}\n"
}

func TestRenderMasksOnlyASharedPath(t *testing.T) {
	site := apiAt("site", "/") + apiAt("admin", "/admin, segment: managementFunction")
	for match, isMasked := range map[string]bool{"{uri: {prefix: /admin/a}}": true, "{method: {exact: PUT}}": false} {
		u := offline(t, Files{"a.yaml": site + usersRoute(match)})
		require.NoError(t, u.Run("lint", "--strict", "a.yaml"))
		require.NoError(t, u.Run("render", "--local", "-f", "a.yaml"))
		assert.Equal(t, isMasked, strings.Contains(u.Out.String(), "rewrite: /.not-published"), match)
		assert.Equal(t, !isMasked, strings.Contains(u.Out.String(), "spellings-of:/admin"), match)
		assert.NotContains(t, u.Problem.String(), "Warning")
		assert.Regexp(t, "/admin gets no route. .* To publish the API", u.Problem.String())
	}
}

func TestRenderAndLintReportAClosedRoot(t *testing.T) {
	var long string
	for i := range 30 {
		fields := fmt.Sprintf("/tmf-api/partyRoleManagement%d/v4, segment: securityFunction", i)
		long += apiAt(fmt.Sprint("roles", i), fields)
	}
	const edited = `{apiVersion: networking.istio.io/v1, kind: VirtualService, metadata: {name: site, ownerReferences: [
  {apiVersion: oda.tmforum.org/v1, kind: ExposedAPI, name: site, controller: true}]},
  spec: {hosts: ['*'], gateways: [component-gateway], http: [{match: [{uri: {prefix: /}}], rewrite: {uri: /app/},
    route: [{destination: {host: orders, port: {number: 8080}}}]}]}}`
	paused := apiAt("site, annotations: {datapower.ibm.com/pause: 'true'}", "/")
	for cause, site := range map[string]string{
		"1,024 bytes":       apiAt("site", "/") + long,
		"rewrites the path": paused + apiAt("admin", "/tmf-api/admin, segment: securityFunction") + edited,
	} {
		u := offline(t, Files{"site.yaml": site, "other.yaml": usersRoute("{uri: {prefix: /tmf-api}}")})
		warning := "The API is closed.* the path /tmf-api/.*/own .*" + cause + ".* a port of its own"
		require.NoError(t, u.Run("lint", "--strict", "site.yaml"), cause)
		require.Error(t, u.Run("lint", "--strict", "site.yaml", "other.yaml"), cause)
		assert.Regexp(t, "site.yaml:.*"+warning, u.Out.String())
		require.NoError(t, u.Run("render", "--local", "-f", "site.yaml", "-f", "other.yaml"))
		assert.Regexp(t, "Warning: ExposedAPI .*/site: "+warning, u.Problem.String())
	}
}
