// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// site is a process of the operator with some chart values.
type site struct {
	*namespace
	config *config.Service
}

func (n *namespace) startWith(chartValues string) site {
	loaded, err := config.LoadWith("../../watches.yaml", func(string) string { return "" },
		config.ChartValues{config.ServiceValuesKey: chartValues})
	require.NoError(n, err)
	n.chart, err = render.LoadFiles(loaded.Service.ChartFiles)
	require.NoError(n, err)
	n.kind = n.newKind(n.api, loaded.Service)
	return site{namespace: n, config: loaded.Service}
}

func (s site) render(cr *unstructured.Unstructured, operator map[string]any) []*unstructured.Unstructured {
	merged, err := s.config.Overrides.Merge(cr.Object["spec"].(map[string]any), map[string]any{
		kind.ValuesKey: operator,
	})
	require.NoError(s, err)
	result, err := s.chart.Render(render.Request{
		Name: "gw", Namespace: "prod", Values: merged,
		Capabilities: &chartutil.Capabilities{
			KubeVersion: chartutil.KubeVersion{Version: "v1.37.0"},
			APIVersions: chartutil.VersionSet{"autoscaling.k8s.io/v1/VerticalPodAutoscaler"},
		},
	})
	require.NoError(s, err)
	return result.Objects
}

// deploy records the present spec, and returns the staged objects.
func (s site) deploy() []*unstructured.Unstructured {
	run := s.begin()
	defer run.Finish()
	operator, err := run.Values(s.Context())
	require.NoError(s, err)
	require.NoError(s, run.Write(s.Context(), exists))
	staged, commit, err := run.Stage(s.Context(), s.staging(), s.render(s.cr, operator))
	require.NoError(s, err)
	require.NoError(s, commit(s.Context()))
	return staged
}

// fallBack records the best fallback, and returns the staged objects.
func (s site) fallBack() []*unstructured.Unstructured {
	fallbacks, err := s.begin().Fallbacks(s.Context(), s.staging())
	require.NoError(s, err)
	require.NotEmpty(s, fallbacks)
	best := fallbacks[0]
	operator, err := best.Run.Values(s.Context())
	require.NoError(s, err)
	staged, commit, err := best.Run.Stage(s.Context(), s.staging(), s.render(best.Resource, operator))
	require.NoError(s, err)
	require.NoError(s, commit(s.Context()))
	return staged
}

func (n *namespace) storedRecord() rolloutrecord.Record {
	record, err := rolloutrecord.ReadRecord(n.Context(), n.api, client.ObjectKeyFromObject(n.cr), "")
	require.NoError(n, err)
	return record
}

// specOfKind returns the spec of the first object of a kind, or nil.
func specOfKind(objects []*unstructured.Unstructured, kind string) map[string]any {
	i := slices.IndexFunc(objects, func(u *unstructured.Unstructured) bool { return u.GetKind() == kind })
	if i < 0 {
		return nil
	}
	return objects[i].Object["spec"].(map[string]any)
}

func TestAFallbackOperatesTheRecordedPodsWhateverTheChartValuesSayAboutThePod(t *testing.T) {
	const (
		volume  = "extraVolumes: [{name: logs, emptyDir: {}}]\n"
		mount   = "extraVolumeMounts: [{name: logs, mountPath: /data/log}]\n"
		shipper = "extraInitContainers: [{name: shipper, image: shipper, restartPolicy: Always, " +
			"volumeMounts: [{name: logs, mountPath: /logs}]}]\n"
		claim = "storage: [{type: persistent, path: /data, size: 1Gi}]\n"
		hpa   = "podAutoScaling: {method: HPA, hpa: {maxReplicas: 3}}\n"
		vpa   = "podAutoScaling: {method: VPA, vpa: {maxAllowedMemory: 16Gi}}\n"
	)
	for name, c := range map[string]struct{ spec, before, after string }{
		"a mount below the storage":     {spec: claim, after: volume + mount + shipper},
		"a mount of a replaced volume":  {spec: "extraVolumes: [{name: own, emptyDir: {}}]", after: volume + shipper},
		"a removed volume":              {spec: mount, before: volume},
		"a removed volume of a sidecar": {spec: shipper + hpa, before: volume},
		"storage above a mount":         {spec: volume + mount, after: claim},
		"removed storage":               {before: claim},
		"another order of the pods":     {after: "podManagementPolicy: OrderedReady"},
		"a removed channel":             {after: "catalogue: {channels: {10.6-lts: null}}"},
		"a minimum above the maximum": {
			spec: hpa, after: "podAutoScaling: {method: HPA, hpa: {minReplicas: 4, maxReplicas: 200}}",
		},
		"a limit below a request": {
			spec:  vpa + "resources: {requests: {memory: 6Gi, ephemeral-storage: 2Gi}}",
			after: "resources: {limits: {memory: 5Gi, ephemeral-storage: 1Gi}}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNamespace(t)
			n.specify([]string{"admin"}, []string{"shop"}, c.spec)
			deployed := n.startWith(c.before).deploy()
			recorded := n.storedRecord().Desired

			n.specify([]string{"admin"}, []string{"shop"}, c.spec, "replicas: 2")
			operated := n.startWith(c.after).fallBack()

			want := specOfKind(deployed, "StatefulSet")
			if want["replicas"] != nil { // An autoscaler owns the field otherwise.
				want["replicas"] = int64(2)
			}
			assert.Equal(t, want, specOfKind(operated, "StatefulSet"))
			for _, kind := range []string{"HorizontalPodAutoscaler", "VerticalPodAutoscaler"} {
				assert.Equal(t, specOfKind(deployed, kind), specOfKind(operated, kind), kind)
			}
			wantSpec := service(t, string(recorded.Spec)).Object["spec"].(map[string]any)
			wantSpec["replicas"] = 2.0
			gotSpec := n.storedRecord().Desired.Spec
			assert.Equal(t, wantSpec, service(t, string(gotSpec)).Object["spec"], "the recorded spec")
		})
	}
}

func TestAFallbackRendersAlthoughAChartValueContradictsTheSpec(t *testing.T) {
	annotation := func(key string) string {
		return "commonMetadata: {annotations: {" + key + ": " + strings.Repeat("a", 9000) + "}}"
	}
	for name, c := range map[string]struct{ spec, before, after string }{
		"a budget above the replicas": {spec: "replicas: 2", after: "podDisruptionBudget: {minAvailable: 2}"},
		"no target for the autoscaler": {
			spec:  "podAutoScaling: {method: HPA, hpa: {maxReplicas: 3}}",
			after: "defaults: {podAutoScaling: {targetCPUUtilizationPercentage: 0}}",
		},
		"a node port without its type": {
			spec:   "expose: {ports: [{name: web, port: 80, nodePort: 30080}]}",
			before: "expose: {type: NodePort, ports: [{name: web, port: 80}]}",
		},
		"too many annotations": {spec: annotation("own"), after: annotation("site")},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNamespace(t)
			n.specify([]string{"admin"}, []string{"shop"}, c.spec)
			deployed := n.startWith(c.before).deploy()
			operated := n.startWith(c.after).fallBack()
			assert.Equal(t, specOfKind(deployed, "StatefulSet"), specOfKind(operated, "StatefulSet"))
		})
	}
}
