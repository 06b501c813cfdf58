// SPDX-License-Identifier: Apache-2.0

package fieldclass_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/service/fieldclass"
)

const service = `
license: {accept: true, license: L-EYGU-PVGRBC, use: nonproduction}
version: 10.6-lts
peering: [{name: sessions, domain: default}]
`

// operations has changes of each setting of the class Operation.
var operations = map[string][]string{
	"replicas": {"replicas: 0", "replicas: 3"},
	// The method VPA is missing, because it does change the template. See the last test.
	"podAutoScaling":          {"podAutoScaling: {method: HPA, hpa: {minReplicas: 2, maxReplicas: 4}}"},
	"commonMetadata":          {"commonMetadata: {labels: {team: a}, annotations: {contact: b}}"},
	"defaults.monitor":        {"defaults: {monitor: {monitorGatewayPeering: true, lifecycleDebounceMs: 1000}}"},
	"defaults.podAutoScaling": {"defaults: {podAutoScaling: {targetCPUUtilizationPercentage: 50}}"},
	"defaults.updateStrategy": {"defaults: {updateStrategy: {rolloutHistoryLimit: 3}}"},
	"networkPolicy":           {"networkPolicy: {mode: Restricted}", "networkPolicy: {mode: AllowAll}"},
	"podDisruptionBudget":     {"podDisruptionBudget: {enabled: false}"},
	"siteChanges":             {"siteChanges: {maxConcurrent: 0}"},
	"verticalPodAutoscaler":   {"verticalPodAutoscaler: {updateMode: Initial}"},
}

func podTemplate(t *testing.T, change string) map[string]any {
	t.Helper()
	chart, err := render.Load(chartFolder)
	require.NoError(t, err)
	capabilities := chartutil.DefaultCapabilities.Copy()
	capabilities.KubeVersion = chartutil.KubeVersion{Version: "v1.34.0", Major: "1", Minor: "34"}
	capabilities.APIVersions = slices.Concat(capabilities.APIVersions,
		chartutil.VersionSet{"autoscaling.k8s.io/v1/VerticalPodAutoscaler"})
	rendered, err := chart.Render(render.Request{
		Name: "gw", Namespace: "gateways", Values: parse(t, service+change), Capabilities: capabilities,
	})
	require.NoError(t, err, change)
	isSet := func(o *unstructured.Unstructured) bool { return o.GetKind() == "StatefulSet" }
	at := slices.IndexFunc(rendered.Objects, isSet)
	require.GreaterOrEqual(t, at, 0, "the chart renders no StatefulSet")
	template, found, err := unstructured.NestedMap(rendered.Objects[at].Object, "spec", "template")
	require.True(t, found, err)
	return template
}

func TestNoOperationChangesThePodTemplate(t *testing.T) {
	classes := maps.Clone(fieldclass.Spec)
	maps.Copy(classes, fieldclass.ChartValues)
	before := podTemplate(t, "")
	for setting, class := range classes {
		if class != fieldclass.Operation {
			continue
		}
		assert.NotEmpty(t, operations[setting], "add a change of %s to operations", setting)
		for _, change := range operations[setting] {
			assert.Equal(t, before, podTemplate(t, change), change)
		}
	}
}

// A gateway with vertical autoscaling reads its number of threads from its own CPU limit. So this one operation needs
// a new pod template.
func TestVerticalAutoscalingChangesOnlyTheNumberOfThreads(t *testing.T) {
	withoutThreads := func(template map[string]any) map[string]any {
		gateway := template["spec"].(map[string]any)["containers"].([]any)[0].(map[string]any)
		gateway["env"] = slices.DeleteFunc(gateway["env"].([]any), func(variable any) bool {
			return variable.(map[string]any)["name"] == "DATAPOWER_WORKER_THREADS"
		})
		return template
	}
	assert.Equal(t, withoutThreads(podTemplate(t, "")),
		withoutThreads(podTemplate(t, "podAutoScaling: {method: VPA, vpa: {maxAllowedCPU: '8'}}")))
}
