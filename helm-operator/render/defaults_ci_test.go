// SPDX-License-Identifier: Apache-2.0

//go:build slow

package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// renderedByLibrary merges and renders with the linked version of Helm. The downloaded program may be older, and the
// versions treat a null over a null differently.
func renderedByLibrary(t *testing.T, path string, values map[string]any) string {
	t.Helper()
	chart, err := loader.Load(path)
	require.NoError(t, err)
	merged, err := chartutil.ToRenderValues(chart, runtime.DeepCopyJSON(values), chartutil.ReleaseOptions{}, nil)
	require.NoError(t, err)
	files, err := engine.Render(chart, merged)
	require.NoError(t, err)
	return files[chart.Name()+"/templates/a.yaml"]
}

func TestDefaultsAreMergedAsByHelmAndNoRenderChangesThem(t *testing.T) {
	path := write(t, map[string]string{
		"values.schema.json": `{"type": "object"}`,
		"values.yaml":        "{a: null, b: {c: 1, d: null, e: {}}, kept: {list: [{f: 1}], empty: [], none: null}}",
		"templates/a.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, values: {{ toJson .Values }} }" +
			`{{ $_ := set (first .Values.kept.list) "f" "changed" }}{{ $_ = unset .Values.kept "empty" }}`,
	})
	chart := load(t, path)
	givens := []any{nil, "text", []any{}, map[string]any{}, map[string]any{"c": nil, "d": nil, "e": "text", "g": nil}}
	for _, key := range []string{"a", "b", "unknown"} {
		for _, given := range givens {
			values := map[string]any{key: given}
			want, err := render.Parse(renderedByLibrary(t, path, values))
			require.NoError(t, err)
			require.Len(t, want, 1)
			got, err := chart.Render(request(values))
			require.NoError(t, err)
			assert.Equal(t, want, got.Objects, "%v", values)
		}
	}
}
