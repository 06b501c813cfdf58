// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/places"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// fixture runs a [Stager] against a fake API server. It plays the reconciler, the sidecar and the StatefulSet
// controller. Each revision has the name of its image.
type fixture struct {
	t        *testing.T
	server   client.Client
	stager   *Stager
	services fakeServices
	objects  fakeObjects
	cluster  fakeCluster
	in       kind.Staging
	// targetPort is what the chart renders, and service is the client Service as it was staged last.
	targetPort int32
	service    corev1.Service
}

// newFixture returns a gated service whose two pods run the stable revision "old", and listen on port 8080.
func newFixture(t *testing.T) *fixture {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, errors.Join(corev1.AddToScheme(scheme), appsv1.AddToScheme(scheme), v1beta1.AddToScheme(scheme)))
	f := &fixture{t: t, server: fake.NewClientBuilder().WithScheme(scheme).Build(), targetPort: 8080}
	f.services = fakeServices{
		gate: &v1beta3.RolloutGate{}, ports: lint.Ports{Open: []int32{8080}, IsComplete: true},
	}
	f.cluster.key = "key"
	f.in = kind.Staging{
		Resource: f.parse(`{apiVersion: datapower.ibm.com/v1beta3, kind: DataPowerService,
			metadata: {namespace: shop, name: gw, uid: gw}, spec: {replicas: 2}}`),
		Cluster: &f.cluster, Objects: &f.objects, Deployed: true, Exists: func() error { return nil },
		Unedited: func(schema.GroupKind, metav1.Object) bool { return !f.objects.isEdited },
	}
	f.restart()
	f.deploy("old")
	f.startPod("gw-0", "old", corev1.ConditionTrue)
	f.startPod("gw-1", "old", corev1.ConditionTrue)
	f.advance()
	require.Equal(t, "old", f.plan().Stable)
	return f
}

func (f *fixture) parse(text string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	require.NoError(f.t, yaml.Unmarshal([]byte(text), u))
	return u
}

// restart replaces the stager with one that knows only the stored record.
func (f *fixture) restart() {
	f.stager = &Stager{
		Places: places.New(f.server, unlimited),
		Cached: f.server, Live: f.server, Writer: f.server, Services: &f.services, Cache: &Cache{},
	}
	require.NoError(f.t, f.stager.Load(f.t.Context(), f.in))
}

// record stages a revision and saves the record. It returns the StatefulSet without writing it.
func (f *fixture) record(image string) *unstructured.Unstructured {
	f.in.Inputs = fmt.Sprint(image, f.targetPort)
	rendered := []*unstructured.Unstructured{
		f.parse(fmt.Sprintf(`{apiVersion: v1, kind: Service, metadata: {name: gw},
			spec: {selector: {app: gw}, ports: [{name: web, port: 80, targetPort: %d}]}}`, f.targetPort)),
		f.parse(fmt.Sprintf(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: gw}, spec: {replicas: 2,
			updateStrategy: {type: OnDelete}, template: {spec: {containers: [{image: %s}]}}}}`, image)),
	}
	service, err := f.services.Effective(f.in.Resource)
	require.NoError(f.t, err)
	deployment := Deployment{Service: service, Rendered: rendered, Assembly: assembly.Result{Ports: f.services.ports}}
	staged, err := f.stager.Stage(f.t.Context(), f.in, deployment)
	require.NoError(f.t, err)
	require.NoError(f.t, f.stager.Save(f.t.Context(), f.in, staged.Record, noExtras))
	require.NoError(f.t, runtime.DefaultUnstructuredConverter.FromUnstructured(staged.Objects[0].Object, &f.service))
	return staged.Objects[1]
}

func (f *fixture) deploy(image string) {
	f.write(f.record(image))
	f.in.DeployedInputs = f.in.Inputs
}

// write stores a StatefulSet that Kubernetes has observed. The current revision is always "old".
func (f *fixture) write(workload *unstructured.Unstructured) {
	set := &appsv1.StatefulSet{}
	require.NoError(f.t, runtime.DefaultUnstructuredConverter.FromUnstructured(workload.Object, set))
	set.Status.CurrentRevision, set.Status.UpdateRevision = "old", set.Spec.Template.Spec.Containers[0].Image
	set.OwnerReferences = []metav1.OwnerReference{apply.OwnerOf(f.in.Resource).Reference()}
	set.UID, f.objects.uid = "set", "set"
	f.put(set)
}

// put creates or replaces an object, including its status.
func (f *fixture) put(object client.Object) {
	object.SetNamespace("shop")
	object.SetResourceVersion("")
	require.NoError(f.t, client.IgnoreNotFound(f.server.Delete(f.t.Context(), object)))
	require.NoError(f.t, f.server.Create(f.t.Context(), object))
}

func (f *fixture) set() *appsv1.StatefulSet {
	set := &appsv1.StatefulSet{}
	require.NoError(f.t, f.server.Get(f.t.Context(), client.ObjectKeyFromObject(f.in.Resource), set))
	return set
}

func (f *fixture) editSet(change func(*appsv1.StatefulSet)) {
	set := f.set()
	change(set)
	f.put(set)
}

func (f *fixture) plan() rolloutstate.Plan { return rolloutstate.PlanOf(f.set()) }

func (f *fixture) startPod(name, revision string, ready corev1.ConditionStatus) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name}}
	pod.Labels = map[string]string{datapower.ServiceLabel: "gw", appsv1.ControllerRevisionHashLabelKey: revision}
	pod.Status.Phase = corev1.PodRunning
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}
	f.put(pod)
}

// advance carries out the next step, and returns it.
func (f *fixture) advance() kind.Step {
	step, record, err := f.stager.NextStep(f.t.Context(), f.in)
	require.NoError(f.t, err)
	if record != nil {
		require.NoError(f.t, f.stager.Save(f.t.Context(), f.in, *record, noExtras))
	}
	if step.Workload != nil {
		f.write(step.Workload)
	}
	return step
}

// startCanary deploys the candidate "new", and advances until one pod waits for its verdict.
func (f *fixture) startCanary() {
	f.deploy("new")
	f.advance()
	f.startPod("gw-1", "new", corev1.ConditionFalse)
	f.advance()
}

// conclude stores a verdict on a DataPowerRollout. number is its position in the history.
func (f *fixture) conclude(revision, number string, verdict rolloutstate.Verdict) {
	encoded, err := json.Marshal(verdict)
	require.NoError(f.t, err)
	f.put(&v1beta1.DataPowerRollout{ObjectMeta: metav1.ObjectMeta{
		Name: revision, OwnerReferences: []metav1.OwnerReference{apply.OwnerOf(f.in.Resource).Reference()},
		Annotations: map[string]string{
			datapower.RevisionAnnotation: number, datapower.VerdictAnnotation: string(encoded),
		},
	}})
}

func (f *fixture) passCanary() {
	f.startCanary()
	f.conclude("new", "2", rolloutstate.Verdict{Passed: true})
}

func (f *fixture) rejectCanary() {
	f.startCanary()
	f.conclude("new", "2", rolloutstate.Reject(f.services.gate, datapower.ReasonObjectsDown, "a handler is down"))
}

type fakeServices struct {
	Services
	gate  *v1beta3.RolloutGate
	ports lint.Ports
}

func (s *fakeServices) Effective(*unstructured.Unstructured) (*v1beta3.DataPowerService, error) {
	service := &v1beta3.DataPowerService{}
	service.Name, service.Spec.RolloutGate = "gw", s.gate
	return service, nil
}

// fakeCluster has only the hash key of the service.
type fakeCluster struct {
	kind.Cluster
	key string
}

func (c *fakeCluster) Content(context.Context, kind.Reference, string) (*kind.Content, error) {
	return &kind.Content{Hash: c.key}, nil
}

var noExtras = Extras{
	Checkpoint:  func(bool) json.RawMessage { return nil },
	AddMetadata: func(metav1.Object) error { return nil },
}

// fakeObjects is what the reconciler knows about the StatefulSet.
type fakeObjects struct {
	kind.View
	uid                  types.UID
	isOutdated, isEdited bool
}

func (o *fakeObjects) UID(schema.GroupKind, string) types.UID { return o.uid }

func (o *fakeObjects) Conditions() []metav1.Condition { return nil }

func (o *fakeObjects) Outdated(schema.GroupKind, metav1.Object) bool { return o.isOutdated }

var unlimited = &config.Service{Values: map[string]any{"siteChanges": map[string]any{"maxConcurrent": "100%"}}}

func (*fakeServices) IsLicensed(*v1beta3.DataPowerServiceSpec, string) bool { return true }
