// SPDX-License-Identifier: Apache-2.0

package chartcheck_test

import (
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/cmd/internal/chartcheck"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// specsWithOptionalKinds has a spec for each chart. Together, the specs ask for each optional kind.
var specsWithOptionalKinds = map[string]string{
	"exposedapi": `{implementation: orders, path: /metrics, port: 8080, apiType: prometheus, segment: coreFunction}`,
	"datapowerservice": `
license: {accept: true, license: L-PYHE-KX6R8F, use: developers-limited}
version: 10.6-lts
podAutoScaling: {method: VPA, vpa: {maxAllowedCPU: 8}}
expose:
  ports:
    - {name: http, port: 80, route: {parentRefs: [{name: public}]}}
    - {name: tls, port: 443, route: {parentRefs: [{name: public}], hostnames: [a.example.com], passthrough: true}}`,
}

const statefulSet = "apps/v1/StatefulSet"

// optionalKinds returns what the plugin assumes in addition to Helm's capabilities.
func optionalKinds(t *testing.T) []string {
	t.Helper()
	assumed := chartcheck.AssumedCapabilities().APIVersions
	kinds := slices.DeleteFunc(assumed, chartutil.DefaultCapabilities.APIVersions.Has)
	require.NotEmpty(t, kinds)
	return kinds
}

// renderWith renders a chart for the capabilities that Helm has without a cluster, and for further kinds.
func renderWith(t *testing.T, chartName, spec string, kinds ...string) (render.Result, error) {
	t.Helper()
	loaded, err := render.Load(env.File(t, "helm-charts/"+chartName))
	require.NoError(t, err)
	request := render.Request{Name: "shop", Namespace: "default", Capabilities: chartcheck.AssumedCapabilities()}
	request.Capabilities.APIVersions = slices.Concat(chartutil.DefaultCapabilities.APIVersions, kinds)
	require.NoError(t, yaml.Unmarshal([]byte(spec), &request.Values))
	return loaded.Render(request)
}

func TestHelmWithoutAClusterRendersTheSameObjectsAsThePlugin(t *testing.T) {
	for chartName, spec := range specsWithOptionalKinds {
		byPlugin, err := renderWith(t, chartName, spec, optionalKinds(t)...)
		require.NoError(t, err)
		byHelm, err := renderWith(t, chartName, spec)
		require.NoError(t, err)
		assert.Equal(t, byPlugin.Objects, byHelm.Objects, chartName)
	}
}

func TestNoKindIsAssumedInAClusterOrBesideANamedKind(t *testing.T) {
	optional := optionalKinds(t)
	for _, served := range append([]string{statefulSet}, optional...) {
		var rendered []string
		for chartName, spec := range specsWithOptionalKinds {
			result, err := renderWith(t, chartName, spec, served)
			require.NoError(t, err)
			for _, object := range result.Objects {
				rendered = append(rendered, path.Join(object.GetAPIVersion(), object.GetKind()))
			}
		}
		for _, kind := range optional {
			assert.Equal(t, kind == served, slices.Contains(rendered, kind), "%s with only %s", kind, served)
		}
	}
}

func TestOnlyHelmWithoutAClusterExplainsItsValues(t *testing.T) {
	const explanation = "The values of this chart are the content of spec"
	callers := map[string][]string{"helm": nil, "operator": {statefulSet}, "plugin": optionalKinds(t)}
	for chartName := range specsWithOptionalKinds {
		for caller, kinds := range callers {
			_, err := renderWith(t, chartName, "{}", kinds...)
			require.Error(t, err)
			assert.Equal(t, caller == "helm", strings.Contains(err.Error(), explanation), "%s: %v", caller, err)
		}
	}
}
