// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"reflect"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart/loader"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/uuid"
	fakediscovery "k8s.io/client-go/discovery/fake"
	clienttesting "k8s.io/client-go/testing"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	ctrlconfig "sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/watch"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

var (
	demoKind     = schema.GroupVersionKind{Group: "example.test", Version: "v1", Kind: "Demo"}
	serviceKind  = corev1.SchemeGroupVersion.WithKind("Service")
	workloadKind = appsv1.SchemeGroupVersion.WithKind("Deployment")
	// demoKey names the custom resource and both of its objects.
	demoKey = types.NamespacedName{Namespace: "shop", Name: "demo"}
)

const demoTemplate = `
{apiVersion: v1, kind: Service, metadata: {name: demo}, spec: {externalName: {{ .Values.host }} }}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: demo}, spec: {replicas: {{ .Values.replicas }} }}
`

// fixture runs [Reconciler.Reconcile] for one custom resource against a fake API server.
type fixture struct {
	t        *testing.T
	server   *fakeServer
	rollout  *fakeRollout
	recorder *events.FakeRecorder
	engine   *Reconciler
	// These are the results of Validate, ValidateRecorded, Values and Fallbacks.
	invalid, forged, valuesErr error
	fallbacks                  []kind.Fallback
}

// runInstalled runs a subtest on a simulated clock. The resource is installed with the host "old" and one replica.
func runInstalled(t *testing.T, name string, test func(*testing.T, *fixture)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			scheme, cr := runtime.NewScheme(), demo("old", 1)
			require.NoError(t, errors.Join(corev1.AddToScheme(scheme), appsv1.AddToScheme(scheme)))
			cr.SetUID("demo")
			cr.SetGeneration(1)
			stored := fake.NewClientBuilder().WithScheme(scheme).WithObjects(cr).WithStatusSubresource(cr).Build()
			f := &fixture{
				t: t, server: &fakeServer{Client: stored, faults: map[string]error{}},
				rollout: &fakeRollout{}, recorder: events.NewFakeRecorder(100),
			}
			f.restart()
			f.reconcile()
			require.Subset(t, f.server.requests, []string{"write Service", "write Deployment"})
			f.requireIdle()
			f.takeEvents()
			test(t, f)
		})
	})
}

func newObject(kind schema.GroupVersionKind, spec map[string]any) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	u.SetGroupVersionKind(kind)
	u.SetNamespace(demoKey.Namespace)
	u.SetName(demoKey.Name)
	return u
}

func demo(host string, replicas int64) *unstructured.Unstructured {
	return newObject(demoKind, map[string]any{"host": host, "replicas": replicas})
}

// restart replaces the reconciler with one that has nothing in memory.
func (f *fixture) restart() { f.start(fakeKind{f: f}) }

func (f *fixture) start(added kind.Kind) {
	served := &fakediscovery.FakeDiscovery{Fake: &clienttesting.Fake{}}
	secret := corev1.SchemeGroupVersion.WithKind("Secret")
	for _, kind := range []schema.GroupVersionKind{demoKind, serviceKind, workloadKind, secret} {
		served.Resources = append(served.Resources, &metav1.APIResourceList{
			GroupVersion: kind.GroupVersion().String(), APIResources: []metav1.APIResource{{Kind: kind.Kind}},
		})
	}
	c := &watch.Controller{Kind: added, Watch: config.Watch{
		GroupVersionKind: demoKind, Selector: labels.Everything(),
		Kinds: []schema.GroupVersionKind{serviceKind, workloadKind},
		ChartFiles: []*loader.BufferedFile{
			{Name: "Chart.yaml", Data: []byte("{apiVersion: v2, name: demo, version: 1.0.0}")},
			{Name: "templates/all.yaml", Data: []byte(demoTemplate)},
		},
	}}
	mgr, capabilities := fakeManager{f: f}, discovery.NewCapabilities(served)
	engine, err := newReconciler(mgr, c, capabilities)
	require.NoError(f.t, err)
	f.engine, c.Reconciler = engine, engine
	require.NoError(f.t, watch.AddToManager(mgr, capabilities, []*watch.Controller{c}))
}

// tryReconcile returns the requeue time. Afterwards, the server lists only the requests of this reconcile.
func (f *fixture) tryReconcile() (time.Duration, error) {
	f.server.requests, f.rollout.deployments = nil, 0
	result, err := f.engine.Reconcile(f.t.Context(), reconcile.Request{NamespacedName: demoKey})
	return result.RequeueAfter, err
}

func (f *fixture) reconcile() time.Duration {
	f.t.Helper()
	requeue, err := f.tryReconcile()
	require.NoError(f.t, err)
	return requeue
}

// requireIdle requires that a further reconcile neither deploys the chart nor applies an object.
func (f *fixture) requireIdle() {
	f.t.Helper()
	f.reconcile()
	require.Zero(f.t, f.rollout.deployments)
	require.Empty(f.t, f.server.requests)
}

func (f *fixture) get(kind schema.GroupVersionKind) *unstructured.Unstructured {
	f.t.Helper()
	u := newObject(kind, nil)
	require.NoError(f.t, f.server.Get(f.t.Context(), demoKey, u))
	return u
}

func specOf(u *unstructured.Unstructured) map[string]any {
	spec, _ := u.Object["spec"].(map[string]any)
	return spec
}

// edit changes one field of a spec, as a user does.
func (f *fixture) edit(kind schema.GroupVersionKind, field string, value any) {
	u := f.get(kind)
	specOf(u)[field] = value
	u.SetGeneration(u.GetGeneration() + 1)
	require.NoError(f.t, f.server.Update(f.t.Context(), u))
}

func (f *fixture) annotate(key string) {
	cr := f.get(demoKind)
	cr.SetAnnotations(map[string]string{key: "true"})
	require.NoError(f.t, f.server.Update(f.t.Context(), cr))
}

func (f *fixture) host() any     { return specOf(f.get(serviceKind))["externalName"] }
func (f *fixture) replicas() any { return specOf(f.get(workloadKind))["replicas"] }

// condition returns a stored condition as "status/reason".
func (f *fixture) condition(name string) string {
	f.t.Helper()
	found := meta.FindStatusCondition(f.engine.statusWriter.Read(f.get(demoKind)).Conditions, name)
	require.NotNil(f.t, found, name)
	return string(found.Status) + "/" + found.Reason
}

func (f *fixture) takeEvents() (all []string) {
	for len(f.recorder.Events) > 0 {
		all = append(all, <-f.recorder.Events)
	}
	return all
}

// fakeKind returns what the test has set in the fixture.
type fakeKind struct {
	kind.Plain
	f *fixture
}

func (k fakeKind) Validate(*unstructured.Unstructured) error { return k.f.invalid }
func (k fakeKind) ValidateRecorded(map[string]any) error     { return k.f.forged }
func (fakeKind) HasFallbacks() bool                          { return true }

func (k fakeKind) Begin(*unstructured.Unstructured, kind.Cluster) kind.Run {
	return fakeRun{k.f.rollout, k.f}
}

type fakeRun struct {
	*fakeRollout
	f *fixture
}

func (r fakeRun) Values(context.Context) (map[string]any, error)           { return nil, r.f.valuesErr }
func (r fakeRun) Repair(context.Context, map[string]any) (kind.Run, error) { return r, nil }

func (r fakeRun) Fallbacks(context.Context, kind.Staging) ([]kind.Fallback, error) {
	return r.f.fallbacks, nil
}

// fakeRollout deploys the rendered objects unchanged, and returns the step that the test sets.
type fakeRollout struct {
	kind.PlainRun
	step    kind.Step
	stepErr error
	isStale bool
	// deployments counts the calls of Stage, and staging is the last argument of NextStep.
	deployments int
	staging     kind.Staging
}

func (r *fakeRollout) IsRecorded(context.Context, kind.Staging) (bool, error) {
	return !r.isStale, nil
}

func (r *fakeRollout) Stage(
	_ context.Context, _ kind.Staging, rendered []*unstructured.Unstructured,
) ([]*unstructured.Unstructured, func(context.Context) error, error) {
	r.deployments++
	return rendered, nil, nil
}

func (r *fakeRollout) NextStep(_ context.Context, in kind.Staging) (kind.Step, error) {
	r.staging = in
	return r.step, r.stepErr
}

// fakeServer adds dry runs, UIDs and generations to the fake client.
type fakeServer struct {
	client.Client
	// requests has entries such as "check Service" for a dry run, and "write Service". faults has their errors.
	requests []string
	faults   map[string]error
}

func (s *fakeServer) request(name string) error {
	s.requests = append(s.requests, name)
	return s.faults[name]
}

// Patch imitates a server-side apply. Of an existing object, it changes only the top-level fields of the spec.
func (s *fakeServer) Patch(ctx context.Context, into client.Object, p client.Patch, opts ...client.PatchOption) error {
	desired := &unstructured.Unstructured{}
	data, err := p.Data(into)
	if err = errors.Join(err, desired.UnmarshalJSON(data)); err != nil {
		return err
	}
	verb, store := "write ", s.Client
	if slices.Contains(opts, client.PatchOption(client.DryRunAll)) {
		verb, store = "check ", client.NewDryRunClient(s.Client)
	}
	if err := s.request(verb + desired.GetKind()); err != nil {
		return err
	}
	result, err := createOrUpdate(ctx, store, desired)
	if err != nil {
		return err
	}
	data, err = result.MarshalJSON()
	return errors.Join(err, json.Unmarshal(data, into))
}

func createOrUpdate(
	ctx context.Context, store client.Client, desired *unstructured.Unstructured,
) (*unstructured.Unstructured, error) {
	live := desired.DeepCopy()
	if err := store.Get(ctx, client.ObjectKeyFromObject(desired), live); err != nil {
		desired.SetResourceVersion("")
		desired.SetUID(uuid.NewUUID())
		desired.SetGeneration(1)
		return desired, errors.Join(client.IgnoreNotFound(err), store.Create(ctx, desired))
	}
	result := live.DeepCopy()
	if maps.Copy(specOf(result), specOf(desired)); reflect.DeepEqual(live, result) {
		return live, nil
	}
	result.SetGeneration(live.GetGeneration() + 1)
	return result, store.Update(ctx, result)
}

// fakeManager sets up the watches, but never starts a controller.
type fakeManager struct {
	manager.Manager
	f *fixture
}

func (m fakeManager) GetClient() client.Client       { return m.f.server }
func (m fakeManager) GetAPIReader() client.Reader    { return m.f.server }
func (m fakeManager) GetCache() cache.Cache          { return fakeCache{Reader: m.f.server} }
func (m fakeManager) GetScheme() *runtime.Scheme     { return m.f.server.Scheme() }
func (m fakeManager) GetRESTMapper() meta.RESTMapper { return m.f.server.RESTMapper() }
func (fakeManager) GetLogger() logr.Logger           { return logr.Discard() }

func (m fakeManager) GetEventRecorder(string) recorder.EventRecorder { return m.f.recorder }

func (fakeManager) GetControllerOptions() ctrlconfig.Controller {
	return ctrlconfig.Controller{SkipNameValidation: new(true)}
}

func (m fakeManager) Add(r manager.Runnable) error {
	if _, isController := r.(reconcile.Reconciler); isController {
		return nil
	}
	ctx, cancel := context.WithCancel(m.f.t.Context())
	cancel() // The discovery loop returns after its first round.
	return r.Start(ctx)
}

// fakeCache never lags, and sends no events.
type fakeCache struct {
	client.Reader
	cache.Informers
}

// List ignores the selectors, because all objects belong to the one custom resource.
func (c fakeCache) List(ctx context.Context, list client.ObjectList, _ ...client.ListOption) error {
	return c.Reader.List(ctx, list)
}

func (fakeCache) GetInformer(context.Context, client.Object, ...cache.InformerGetOption) (cache.Informer, error) {
	return syncedInformer{}, nil
}

type syncedInformer struct{ cache.Informer }

func (syncedInformer) HasSynced() bool { return true }

func (syncedInformer) AddIndexers(toolscache.Indexers) error { return nil }

func (syncedInformer) AddEventHandler(
	toolscache.ResourceEventHandler,
) (toolscache.ResourceEventHandlerRegistration, error) {
	return nil, nil
}
