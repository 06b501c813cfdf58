//go:build slow

package delivery_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/manifests"
	"github.com/datapower-operator/datapower-operator/webhooks/install"
)

const chartFolder = repository + "/config/chart"

// renderChart renders config/chart for a namespace, with values as YAML. The notes and the test are not among the objects.
func renderChart(t *testing.T, namespace, values string) ([]*unstructured.Unstructured, error) {
	t.Helper()
	chart, err := loader.LoadDir(chartFolder)
	require.NoError(t, err)
	given := map[string]any{}
	require.NoError(t, yaml.Unmarshal([]byte(values), &given))
	all, err := chartutil.ToRenderValues(chart, given, chartutil.ReleaseOptions{Name: "any-name", Namespace: namespace}, nil)
	if err != nil {
		return nil, err
	}
	files, err := engine.Render(chart, all)
	if err != nil {
		return nil, err
	}
	const templates = "datapower-operator/templates/"
	return env.Objects(t, files[templates+"operator.yaml"]+"\n---\n"+files[templates+"settings.yaml"]+"\n---\n"+
		files[templates+"chart-values.yaml"]), nil
}

// comparable are the objects as text, without what depends on the way of installation.
func comparable(t *testing.T, all []*unstructured.Unstructured) []string {
	t.Helper()
	var kept []*unstructured.Unstructured
	for _, object := range all {
		if object.GetKind() == "Namespace" {
			continue // `helm install --create-namespace` creates it
		}
		unstructured.RemoveNestedField(object.Object, "metadata", "labels", "app.kubernetes.io/managed-by")
		unstructured.RemoveNestedField(object.Object, "metadata", "labels", "app.kubernetes.io/part-of")
		unstructured.RemoveNestedField(object.Object, "metadata", "annotations", "helm.sh/resource-policy")
		for _, field := range []string{"labels", "annotations"} {
			if left, _, _ := unstructured.NestedMap(object.Object, "metadata", field); len(left) == 0 {
				unstructured.RemoveNestedField(object.Object, "metadata", field)
			}
		}
		kept = append(kept, object)
	}
	return manifests.Lines(t, kept)
}

func TestTheChartInstallsWhatTheManifestsDo(t *testing.T) {
	for values, overlays := range map[string][]string{
		"":                                    {"default", "crd"},
		"prometheus: {enabled: true}":         {"default", "crd", "prometheus"},
		"watchNamespaces: [datapower-system]": {"install-modes/own-namespace", "crd"},
		"watchNamespaces: [team-a, team-b]":   {"install-modes/namespaces", "crd"},
	} {
		t.Run(values, func(t *testing.T) {
			var want []*unstructured.Unstructured
			for _, overlay := range overlays {
				want = append(want, manifests.Built(t, overlay)...)
			}
			got, err := renderChart(t, system, values)
			require.NoError(t, err)
			assert.ElementsMatch(t, comparable(t, want), comparable(t, got))
		})
	}
}

func TestAClaimForArchivesIsMountedByChartAndManifests(t *testing.T) {
	config, err := filepath.Abs(filepath.Join(repository, "config"))
	require.NoError(t, err)
	folder := t.TempDir()
	up, err := filepath.Rel(folder, config)
	require.NoError(t, err)
	down, err := filepath.Rel(config, folder)
	require.NoError(t, err)
	text := fmt.Sprintf("resources: [%[1]s/default]\ncomponents: [%[1]s/archives-claim]\n", up)
	require.NoError(t, os.WriteFile(filepath.Join(folder, "kustomization.yaml"), []byte(text), 0o600))
	got, err := renderChart(t, system, "mustGather: {claim: datapower-operator-archives}")
	require.NoError(t, err)
	assert.Equal(t, deployment(t, manifests.Built(t, down)).Spec, deployment(t, got).Spec)
}

func TestTheChartInstallsIntoAnyNamespace(t *testing.T) {
	all, err := renderChart(t, "gateways-operator", "prometheus: {enabled: true}")
	require.NoError(t, err)
	assert.NotContains(t, strings.Join(manifests.Lines(t, all), ""), system)
}

func TestEachValueOfTheChartHasItsEffect(t *testing.T) {
	const (
		deployment  = "Deployment/datapower-operator"
		chartValues = "ConfigMap/datapower-operator-chart-values"
		template    = "{.spec.template."
		container   = template + "spec.containers[1]."
	)
	for name, c := range map[string]struct{ values, object, path, want string }{
		"a mirrored image":        {"image: {repository: registry:5000/dp, tag: next}", deployment, container + "image}", "registry:5000/dp:next"},
		"an image by digest":      {"image: {tag: next, digest: 'sha256:0'}", deployment, container + "image}", "datapower-operator@sha256:0"},
		"the pull policy":         {"image: {pullPolicy: Always}", deployment, container + "imagePullPolicy}", "Always"},
		"pull Secrets":            {"image: {pullSecrets: [a, b]}", deployment, template + "spec.imagePullSecrets[*].name}", "a b"},
		"replicas":                {"replicas: 3", deployment, "{.spec.replicas}", "3"},
		"one resource of several": {"resources: {sidecar: {limits: {memory: 1Gi}}}", deployment, container + "resources.limits['cpu', 'memory']}", "2 1Gi"},
		"a node selector":         {"nodeSelector: {disk: fast}", deployment, template + "spec.nodeSelector.disk}", "fast"},
		"tolerations":             {"tolerations: [{key: infra}]", deployment, template + "spec.tolerations[*].key}", "infra"},
		"another affinity":        {"affinity: {nodeAffinity: {}}", deployment, template + "spec.affinity}", `{"nodeAffinity":{}}`},
		"other spread constraints": {"topologySpreadConstraints: [{topologyKey: rack}]", deployment,
			template + "spec.topologySpreadConstraints[*].topologyKey}", "rack"},
		"a priority class":           {"priorityClassName: platform", deployment, template + "spec.priorityClassName}", "platform"},
		"labels of pods":             {"podLabels: {team: platform}", deployment, template + "metadata.labels.team}", "platform"},
		"annotations of pods":        {"podAnnotations: {team: platform}", deployment, template + "metadata.annotations.team}", "platform"},
		"labels of objects":          {"labels: {release: prometheus}", "CustomResourceDefinition/" + install.CRDName, "{.metadata.labels.release}", "prometheus"},
		"annotations of objects":     {"annotations: {team: platform}", "Service/datapower-operator", "{.metadata.annotations.team}", "platform"},
		"authorities":                {"trustedAuthorities: company", deployment, template + "spec.volumes[*].configMap.name}", "company"},
		"a proxy":                    {"settings: {HTTPS_PROXY: 'http://proxy:8080'}", "ConfigMap/datapower-operator-settings", "{.data.HTTPS_PROXY}", "http://proxy:8080"},
		"settings restart the pods":  {"settings: {A: 1}", deployment, template + "metadata.annotations.checksum/settings}", fmt.Sprintf("%x", sha256.Sum256([]byte(`{"A":1}`)))},
		"CRDs outlive the release":   {"", "CustomResourceDefinition/" + install.CRDName, `{.metadata.annotations.helm\.sh/resource-policy}`, "keep"},
		"no CRDs":                    {"crds: {enabled: false}", "CustomResourceDefinition/" + install.CRDName, "", ""},
		"no shared roles":            {"crds: {enabled: false}", "ClusterRole/datapower-operator-edit", "", ""},
		"no network policies":        {"networkPolicy: {enabled: false}", "NetworkPolicy/datapower-operator", "", ""},
		"no monitors and alerts":     {"", "ServiceMonitor/datapower-operator", "", ""},
		"the chart is part of other": {"global: {region: eu}", deployment, "{.spec.replicas}", "2"},

		"no chart values": {"", chartValues, "", ""},
		"chart values": {"chartValues: {datapowerservice: {securityContext: {runAsUser: 1000650000}}}", chartValues,
			`{.data.datapowerservice\.yaml}`, "securityContext:\n  runAsUser: 1000650000"},
		"a stored copy of all chart values": {"chartValues: {datapowerservice: {operator: {hold: false}}}", chartValues,
			"{.metadata.name}", "datapower-operator-chart-values"},
		"chart values from a file": {"chartValues: {exposedapi: 'port: 80 # ours'}", chartValues, `{.data.exposedapi\.yaml}`, "port: 80 # ours"},
		"restricted egress": {"networkPolicy: {egress: [{ports: [{port: 2040}]}]}", "NetworkPolicy/datapower-operator",
			"{.spec.egress[*].to} {.spec.egress[*].ports[*].port}", `[{"namespaceSelector":{}}] 53 53 2040`},
	} {
		t.Run(name, func(t *testing.T) {
			all, err := renderChart(t, system, c.values)
			require.NoError(t, err)
			at := slices.IndexFunc(all, func(o *unstructured.Unstructured) bool { return o.GetKind()+"/"+o.GetName() == c.object })
			if c.path == "" {
				assert.Negative(t, at, "there must be no %s", c.object)
				return
			}
			require.GreaterOrEqual(t, at, 0, "there is no %s", c.object)
			assert.Equal(t, c.want, env.Field(all[at], c.path))
		})
	}
}

func TestAMisspeltValueOfTheChartIsRefused(t *testing.T) {
	for _, values := range []string{
		"replica: 3", "image: {name: dp}", "watchNamespaces: team-a",
		"chartValues: {registries: {}}", "chartValues: {datapowerservice: {registrys: {}}}",
	} {
		_, err := renderChart(t, system, values)
		assert.ErrorContains(t, err, "don't meet the specifications of the schema", values)
	}
}
