package render_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

var cluster = chartutil.KubeVersion{Version: "v1.31.2", Major: "1", Minor: "31"}

func request(values map[string]any) render.Request {
	c := chartutil.DefaultCapabilities.Copy()
	c.KubeVersion = cluster
	c.APIVersions = append(c.APIVersions, "policy/v1/PodDisruptionBudget")
	return render.Request{Name: "gw", Namespace: "prod", Values: runtime.DeepCopyJSON(values), Capabilities: c}
}

// The comparison with Helm is useful only if the chart uses many features of Helm.
func TestTheOracleChartUsesWhatHelmOffers(t *testing.T) {
	got, err := load(t, "testdata/oracle").Render(request(nil))
	require.NoError(t, err)
	var kinds []string
	for _, u := range got.Objects {
		kinds = append(kinds, u.GetKind())
	}
	assert.Equal(t, []string{"ConfigMap", "PersistentVolumeClaim", "Service", "Deployment", "Unheard"}, kinds, "in install order, without tests")
	assert.Equal(t, "Thank you for installing gw.", strings.TrimSpace(got.Notes), "notes of subcharts are left out")
	data := got.Objects[0].Object["data"].(map[string]any)
	assert.Equal(t, "10Gi", data["imported"])
	assert.Equal(t, "{}", data["found"], "lookup finds nothing without a cluster")
	assert.Equal(t, "HELLO", data["inline"])
}

func TestAChartThatRendersNothingHasNoObjects(t *testing.T) {
	got, err := load(t, write(t, map[string]string{"templates/a.yaml": "\n  \n", "templates/_b.tpl": "kind: B", "templates/MORE-NOTES.txt": "x"})).Render(request(nil))
	require.NoError(t, err)
	assert.Empty(t, got)
}

func TestFaultsOfTemplatesAreReportedWithTheirFile(t *testing.T) {
	for name, template := range map[string]string{
		"a template that does not parse":      "{{ if }}",
		"an unknown function":                 "{{ nosuch }}",
		"a missing helper":                    `{{ include "nosuch" . }}`,
		"output that is no YAML":              "kind: [\n",
		"a field of something that is no map": "x: {{ .Values.a.b }}",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := load(t, write(t, map[string]string{"templates/bad.yaml": template})).Render(request(map[string]any{"a": "scalar"}))
			require.ErrorContains(t, err, "demo/templates/bad.yaml")
			assert.NotErrorIs(t, err, render.ErrRefused, "the chart is broken; it does not refuse")
		})
	}
}

func TestARefusalConsistsOfTheWordsOfTheChartsAuthor(t *testing.T) {
	const words = `"spec.version: unknown channel; known are 10.5 and 10.6"`
	for name, files := range map[string]map[string]string{
		"fail":     {"templates/a.yaml": "{{ fail " + words + " }}"},
		"required": {"templates/a.yaml": "x: {{ required " + words + " .Values.version }}"},
		"fail within helpers": {
			"templates/_a.tpl": `{{ define "inner" }}{{ fail ` + words + ` }}{{ end }}`,
			"templates/b.yaml": `{{ define "outer" }}{{ include "inner" . }}{{ end }}x: {{ include "outer" . | quote }}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := load(t, write(t, files)).Render(request(nil))
			require.ErrorIs(t, err, render.ErrRefused)
			assert.EqualError(t, err, "chart refuses the values: spec.version: unknown channel; known are 10.5 and 10.6")
		})
	}
}

func TestTheDigestOfARequestChangesWithWhatTemplatesSee(t *testing.T) {
	c := load(t, write(t, map[string]string{"templates/a.yaml": "kind: A"}))
	digest := func(c *render.Chart, change func(*render.Request)) string {
		r := request(map[string]any{"a": "b", "n": int64(1)})
		change(&r)
		d, err := c.DigestOf(r)
		require.NoError(t, err)
		return d
	}
	same := func(*render.Request) {}
	base := digest(c, same)
	assert.Regexp(t, "^[0-9a-f]{32}$", base)
	assert.Equal(t, base, digest(c, func(r *render.Request) {
		last := len(r.Capabilities.APIVersions) - 1
		r.Capabilities.APIVersions[0], r.Capabilities.APIVersions[last] = r.Capabilities.APIVersions[last], r.Capabilities.APIVersions[0]
	}), "the order of API versions does not matter")
	for name, change := range map[string]func(*render.Request){
		"a value":                func(r *render.Request) { r.Values["a"] = "c" },
		"an added value":         func(r *render.Request) { r.Values["c"] = "" },
		"the Kubernetes version": func(r *render.Request) { r.Capabilities.KubeVersion.Version = "v1.32.0" },
		"a served kind":          func(r *render.Request) { r.Capabilities.APIVersions = append(r.Capabilities.APIVersions, "a/v1/B") },
	} {
		assert.NotEqual(t, base, digest(c, change), name)
	}
	assert.NotEqual(t, base, digest(load(t, write(t, map[string]string{"templates/a.yaml": "kind: B"})), same), "the chart")
}

func TestAManifestIsReadIntoItsObjectsInOrder(t *testing.T) {
	got, err := render.Parse(`---
# Source: demo/templates/a.yaml
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
number: 12345678901
fraction: 1.5
---
# only a comment
---

---
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Service, metadata: {name: b}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: c}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: d}
`)
	require.NoError(t, err)
	var names []string
	for _, u := range got {
		names = append(names, u.GetKind()+" "+u.GetName())
	}
	assert.Equal(t, []string{"ConfigMap a", "Service b", "ServiceAccount c", "Deployment d"}, names)
	assert.Equal(t, int64(12345678901), got[0].Object["number"], "whole numbers stay whole")
	assert.InDelta(t, 1.5, got[0].Object["fraction"], 0)
}

func TestAManifestWithoutObjectsIsEmptyAndABrokenOneAnError(t *testing.T) {
	for _, manifest := range []string{"", "---\n", "# nothing\n", "---\n---\n"} {
		got, err := render.Parse(manifest)
		require.NoError(t, err)
		assert.Empty(t, got)
	}
	for _, manifest := range []string{"kind: [", "just words", "- a\n- b\n"} {
		_, err := render.Parse(manifest)
		assert.ErrorContains(t, err, "parse manifest", manifest)
	}
}

func TestAReleaseHasTheNameOfItsResourceAsFarAsHelmAcceptsIt(t *testing.T) {
	short := strings.Repeat("a", 53)
	assert.Equal(t, short, render.ReleaseName(short))
	// ODA Canvas creates such names.
	long := "ctk-productcatalogmanagement-productcatalogmanagement-v4"
	assert.Equal(t, "ctk-productcatalogmanagement-productcatalogm-6026fc7b", render.ReleaseName(long))
	assert.NotEqual(t, render.ReleaseName(long), render.ReleaseName(long[:len(long)-1]+"5"), "the end of a long name counts, too")
	for _, name := range []string{long, strings.Repeat("a.", 40) + "a", strings.Repeat("a-", 40) + "a", strings.Repeat("a", 43) + "." + strings.Repeat("b", 40)} {
		assert.NoError(t, chartutil.ValidateReleaseName(render.ReleaseName(name)), name)
	}
}
