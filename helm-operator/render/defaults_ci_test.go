// SPDX-License-Identifier: Apache-2.0

//go:build slow

package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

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
			ofHelm, err := helmTemplate(t, path, values)
			require.NoError(t, err)
			want, err := render.Parse(ofHelm)
			require.NoError(t, err)
			require.Len(t, want, 1)
			got, err := chart.Render(request(values))
			require.NoError(t, err)
			assert.Equal(t, want, got.Objects, "%v", values)
		}
	}
}
