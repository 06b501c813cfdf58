// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package guides tests that the row of kubectl get, the conditions, the plugin and the alerts give one answer to a
// person on call. It is below the plugin's folder, because only there can a test run the plugin without a cluster.
package guides

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// These objects are a healthy service with three gateways.
const (
	healthyService = `
metadata: {namespace: prod, name: gw, uid: service, generation: 1}
spec: {license: {accept: true, license: L-TEN, use: production}, version: 10.6-lts, replicas: 3}
status: {observedGeneration: 1, conditions: [{type: Deployed, status: "True", observedGeneration: 1}]}`
	healthySet = `
metadata:
  {namespace: prod, name: gw, uid: set, generation: 1, labels: {app.kubernetes.io/version: 10.6.0.1},
   ownerReferences: [{kind: DataPowerService, name: gw, uid: service, controller: true}]}
spec: {replicas: 3, updateStrategy: {type: RollingUpdate}, selector: {matchLabels: {datapower.ibm.com/service: gw}}}
status: {observedGeneration: 1, currentRevision: gw-old, updateRevision: gw-old}`
	healthyPod = `
metadata:
  {namespace: prod, name: gw-%d, labels: {datapower.ibm.com/service: gw, controller-revision-hash: gw-old},
   ownerReferences: [{kind: StatefulSet, name: gw, uid: set, controller: true}]}
status:
  {phase: Running, conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: datapower, ready: true}]}`
	healthyMonitor = `
metadata: {namespace: prod, name: gw}
spec: {monitorGatewayPeering: true}
status: {phase: Running, conditions: [{type: PeeringHealthy, status: "True", reason: Healthy}]}`
	catalogue = `
catalogue:
  channels: {10.6-lts: {version: %s}}
  versions: {10.6.0.1: {licenses: [L-TEN]}, 11.0.0.3: {licenses: [L-ELEVEN]}}
  licenses: {L-TEN: {uses: [production]}, L-ELEVEN: {uses: [production]}}`
)

// world has the objects of one service as Kubernetes, the chart engine and the sidecar would have written them.
type world struct {
	t       *testing.T
	service *v1beta3.DataPowerService
	set     *appsv1.StatefulSet // The StatefulSet is nil during hibernation.
	pods    []*corev1.Pod
	monitor *v1beta2.DataPowerMonitor
	others  []client.Object
	record  rolloutrecord.Record
	// channel is the version of the channel 10.6-lts.
	channel string
	// series are the metrics that do not follow from these objects.
	series []string
	// reported has the fields of the status, and events has the reasons of the last Warning events.
	reported map[string]any
	events   []string
}

func newWorld(t *testing.T) *world {
	w := &world{t: t, channel: "10.6.0.1", pods: make([]*corev1.Pod, 3)}
	w.merge(&w.service, healthyService)
	w.merge(&w.set, healthySet)
	w.merge(&w.monitor, healthyMonitor)
	for i := range w.pods {
		w.merge(&w.pods[i], fmt.Sprintf(healthyPod, i))
	}
	w.report()
	return w
}

// merge puts fields in YAML over an object.
func (w *world) merge(object any, fields string) {
	require.NoError(w.t, yaml.Unmarshal([]byte(fields), object), fields)
}

// countPods does the work of the StatefulSet controller.
func (w *world) countPods() {
	s := &w.set.Status
	s.Replicas, s.ReadyReplicas, s.UpdatedReplicas = 0, 0, 0
	for _, pod := range w.pods {
		s.Replicas++
		if isReady, _ := gatewaypod.Ready(pod); isReady {
			s.ReadyReplicas++
		}
		if pod.Labels[appsv1.StatefulSetRevisionLabel] == s.UpdateRevision && pod.DeletionTimestamp == nil {
			s.UpdatedReplicas++
		}
	}
}

// cluster returns a client for the objects. The client trims unstructured objects, as the operator's cache does.
func (w *world) cluster() client.Client {
	hashKey := &corev1.Secret{Namespace: "prod", Name: "gw-hash-key"}
	objects := append(slices.Clone(w.others), w.service, w.monitor, hashKey)
	if w.set != nil {
		w.countPods()
		objects = append(objects, w.set)
	}
	for _, pod := range w.pods {
		objects = append(objects, pod)
	}
	scheme, err := cli.Scheme()
	require.NoError(w.t, err)
	always := func(value string) client.IndexerFunc { return func(client.Object) []string { return []string{value} } }
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).WithReturnManagedFields().
		WithIndex(&corev1.Event{}, "involvedObject.uid", always("set")).
		WithIndex(&corev1.Event{}, "reason", always("FailedCreate")).
		WithInterceptorFuncs(interceptor.Funcs{Get: getTrimmed}).Build()
}

func getTrimmed(
	ctx context.Context, c client.WithWatch, key client.ObjectKey, into client.Object, _ ...client.GetOption,
) error {
	err := c.Get(ctx, key, into)
	if _, isUnstructured := into.(*unstructured.Unstructured); isUnstructured && err == nil {
		_, err = status.Slim(into)
	}
	return err
}

// report lets the operator compute the status, and stores the status in the service.
func (w *world) report() {
	known, err := config.ParseCatalogue(fmt.Appendf(nil, catalogue, w.channel))
	require.NoError(w.t, err)
	cluster := w.cluster()
	reporter := &status.Reporter{
		Cached: cluster, Live: cluster, Catalogue: known, Clock: plugintest.Clock,
		Record: func(metav1.Object) rolloutrecord.Record { return w.record },
	}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(w.service)
	require.NoError(w.t, err)
	report, err := reporter.Report(w.t.Context(), &unstructured.Unstructured{Object: fields}, w)
	require.NoError(w.t, err)
	require.NoError(w.t, json.Unmarshal(plugintest.MustJSON(w.t, report.Fields), &w.service.Status))
	for _, conditionType := range reporter.ConditionTypes() {
		meta.RemoveStatusCondition(&w.service.Status.Conditions, conditionType)
	}
	w.service.Status.Conditions = append(w.service.Status.Conditions, report.Conditions...)
	w.reported, w.events = report.Fields, nil
	for _, event := range report.Events {
		if event.Type == corev1.EventTypeWarning {
			w.events = append(w.events, event.Reason)
		}
	}
}

// The next methods give the reporter what the chart engine knows.

func (w *world) Conditions() []metav1.Condition                { return w.service.Status.Conditions }
func (w *world) Outdated(schema.GroupKind, metav1.Object) bool { return false }
func (w *world) Warnings() []string                            { return nil }
func (w *world) Refused() []apply.Ref                          { return nil }
func (w *world) UID(schema.GroupKind, string) types.UID        { return "" }

func (w *world) Listed(kind schema.GroupKind) (schema.GroupVersionKind, bool) {
	return kind.WithVersion(v1beta2.GroupVersion.Version), kind.Group == v1beta2.GroupVersion.Group
}

// ago returns a time in YAML.
func ago(d time.Duration) string { return `"` + plugintest.Before(d).UTC().Format(time.RFC3339) + `"` }
