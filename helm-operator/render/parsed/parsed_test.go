package parsed_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"

	"github.com/datapower-operator/datapower-operator/helm-operator/render/parsed"
)

const repository = "../../.."

// rendersLikeHelm reports whether the parsed templates have rendered the chart. It fails the test if their output is
// not Helm's. It renders twice, because a render must leave nothing behind.
func rendersLikeHelm(t *testing.T, c *chart.Chart, given map[string]any) bool {
	t.Helper()
	values := func() chartutil.Values {
		top, err := chartutil.ToRenderValues(c, given, chartutil.ReleaseOptions{Name: "gw", Namespace: "team"}, nil)
		require.NoError(t, err)
		return top
	}
	templates, err := parsed.New(c)
	if err != nil {
		return false
	}
	for range 2 {
		files, err := templates.Render(values())
		if err != nil {
			return false
		}
		ofHelm, err := engine.Render(c, values())
		require.NoError(t, err)
		require.Equal(t, ofHelm, files)
	}
	return true
}

func TestOurChartsDoNotNeedHelmsEngine(t *testing.T) {
	for name, pattern := range map[string]string{
		"datapowerservice": "test/chart/testdata/values/*.yaml",
		"exposedapi":       "test/exposedapichart/testdata/v1-*.yaml",
	} {
		c, err := loader.Load(filepath.Join(repository, "helm-charts", name))
		require.NoError(t, err)
		files, _ := filepath.Glob(filepath.Join(repository, pattern))
		require.NotEmpty(t, files)
		for _, file := range files {
			values, err := chartutil.ReadValuesFile(file)
			require.NoError(t, err)
			if spec, isResource := values["spec"].(map[string]any); isResource {
				values = spec
			}
			assert.True(t, rendersLikeHelm(t, c, values), file)
		}
	}
}

func chartOf(templates map[string]string) *chart.Chart {
	c := &chart.Chart{
		Metadata: &chart.Metadata{Name: "demo", Version: "1.2.3"},
		Files:    []*chart.File{{Name: "files/a.txt", Data: []byte("text")}},
	}
	for name, text := range templates {
		c.Templates = append(c.Templates, &chart.File{Name: "templates/" + name, Data: []byte(text)})
	}
	return c
}

func TestEachFunctionGivesHelmsResultOrFails(t *testing.T) {
	arguments := []any{
		nil, "", "null", "[", "a: 1", `{"a":1e9}`, "[1]", "<no value>", "two\nlines\n", "\u0085\u007f", 0, 1e21, false,
		[]any{}, []any{nil, "y"}, map[string]any{}, map[string]any{"on": int64(1) << 60},
	}
	for _, call := range []string{
		"toJson $v", "toYaml $v", "fromJson $v", "fromYaml $v", "fromJsonArray $v", `required "missing" $v`,
		`regexMatch $v "a: 1"`, `regexMatch "^a" $v`, "$v",
	} {
		c := chartOf(map[string]string{"a": `{{ $v := .Values.v }}{{ printf "%#v" (` + call + `) }} {{ $v }}`})
		rendered := 0
		for _, argument := range arguments {
			if rendersLikeHelm(t, c, map[string]any{"v": argument}) {
				rendered++
			}
		}
		assert.Positive(t, rendered, call)
	}
}

func TestBuiltInObjectsAndTheOrderOfFilesAreHelms(t *testing.T) {
	const shared = `{{ include "twice" . }} {{ .Values.last }} {{ $_ := set .Values "last" .Template.Name }}`
	assert.True(t, rendersLikeHelm(t, chartOf(map[string]string{
		"_a.tpl": `{{ define "twice" }}a{{ end }}`, "_b.tpl": `{{ define "twice" }}b{{ end }}`,
		"a": shared, "b": shared, "a-folder/c": shared + `{{ define "twice" }}c{{ end }}`,
		"objects": `{{ typeOf . }} {{ toJson . }} {{ (.Files.Glob "files/*").AsConfig }} {{ .Chart.IsRoot }}`,
	}), nil))
}

func TestEverythingElseIsLeftToHelm(t *testing.T) {
	for _, text := range []string{
		`{{ tpl "a" . }}`, `{{ lookup "v1" "Secret" "" "" }}`, `{{ env "HOME" }}`, `{{ expandenv "$HOME" }}`,
		`{{ getHostByName "localhost" }}`, `{{ fail "no" }}`, `{{ .Values.a.b }}`, `{{ if }}`,
		`{{ define "loop" }}{{ include "loop" . }}{{ end }}{{ include "loop" . }}`,
	} {
		assert.False(t, rendersLikeHelm(t, chartOf(map[string]string{"a": text}), nil), text)
	}
	parent := chartOf(nil)
	parent.AddDependency(chartOf(map[string]string{"a": "text"}))
	assert.False(t, rendersLikeHelm(t, parent, nil), "a chart with a subchart")
}
