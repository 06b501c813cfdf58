// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/rest"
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

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

var (
	resourceKind = v1beta3.GroupVersion.WithKind("DataPowerService")
	setKind      = appsv1.SchemeGroupVersion.WithKind("StatefulSet")
	claimKind    = corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim")
	secretKind   = corev1.SchemeGroupVersion.WithKind("Secret")
	// dependentKinds are the kinds that a service of these tests can own.
	dependentKinds = []schema.GroupVersionKind{
		setKind, claimKind, secretKind, datapowerservice.MonitorKind, datapowerservice.BudgetKind,
		corev1.SchemeGroupVersion.WithKind("ConfigMap"), corev1.SchemeGroupVersion.WithKind("Service"),
		corev1.SchemeGroupVersion.WithKind("ServiceAccount"),
	}
)

// apiServer adds UIDs, generations and server-side apply to the fake client, and counts the operator's requests. Its
// embedded client serves the cache, the user and Kubernetes' controllers.
type apiServer struct {
	client.Client
	requests, writes int
	// admit sees each patch of the operator first, and may refuse the patch.
	admit func(client.Object) error
	// unlisted is a kind that the operator's cache cannot list.
	unlisted string
}

func newAPIServer(t *testing.T) *apiServer {
	known := runtime.NewScheme()
	groups := runtime.NewSchemeBuilder(
		corev1.AddToScheme, appsv1.AddToScheme, policyv1.AddToScheme, v1beta1.AddToScheme, v1beta2.AddToScheme)
	require.NoError(t, groups.AddToScheme(known))
	resource := &unstructured.Unstructured{}
	resource.SetGroupVersionKind(resourceKind)
	tracker := clienttesting.NewObjectTracker(known, serializer.NewCodecFactory(known).UniversalDecoder())
	builder := fake.NewClientBuilder().WithScheme(known).WithObjectTracker(tracker).WithStatusSubresource(resource)
	return &apiServer{Client: builder.WithGlobalResourceVersionCounter().Build()}
}

func (s *apiServer) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	s.requests++
	return s.Client.Get(ctx, key, o)
}

func (s *apiServer) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	s.requests++
	return s.cache().List(ctx, list, options...)
}

func (s *apiServer) Create(ctx context.Context, o client.Object, options ...client.CreateOption) error {
	s.requests++
	s.writes++
	o.SetUID(uuid.NewUUID())
	return s.Client.Create(ctx, o, options...)
}

func (s *apiServer) Delete(ctx context.Context, o client.Object, options ...client.DeleteOption) error {
	s.requests++
	s.writes++
	return s.Client.Delete(ctx, o, options...)
}

func (s *apiServer) Patch(ctx context.Context, into client.Object, p client.Patch, opts ...client.PatchOption) error {
	s.requests++
	if s.admit != nil {
		if err := s.admit(into); err != nil {
			return err
		}
	}
	store := client.NewDryRunClient(s.Client)
	if !slices.Contains(opts, client.PatchOption(client.DryRunAll)) {
		store = s.Client
		s.writes++
	}
	if p.Type() != types.ApplyPatchType {
		return store.Patch(ctx, into, p)
	}
	desired := &unstructured.Unstructured{}
	data, err := p.Data(into)
	if err = errors.Join(err, desired.UnmarshalJSON(data)); err != nil {
		return err
	}
	if err := replace(ctx, store, desired); err != nil {
		return err
	}
	data, err = desired.MarshalJSON()
	return errors.Join(err, json.Unmarshal(data, into))
}

// replace imitates the apply of the only field manager of an object. It leaves the result in desired.
func replace(ctx context.Context, store client.Client, desired *unstructured.Unstructured) error {
	live := desired.DeepCopy()
	if err := store.Get(ctx, client.ObjectKeyFromObject(desired), live); err != nil {
		desired.SetResourceVersion("")
		desired.SetUID(uuid.NewUUID())
		desired.SetGeneration(1)
		return errors.Join(client.IgnoreNotFound(err), store.Create(ctx, desired))
	}
	if !reflect.DeepEqual(templateNames(live), templateNames(desired)) {
		return apierrors.NewBadRequest("the claim templates of a StatefulSet cannot change")
	}
	if desired.GetResourceVersion() == "" {
		desired.SetResourceVersion(live.GetResourceVersion())
	}
	desired.SetUID(live.GetUID())
	desired.SetGeneration(live.GetGeneration() + 1)
	return store.Update(ctx, desired)
}

func templateNames(set *unstructured.Unstructured) (names []string) {
	templates, _, _ := unstructured.NestedSlice(set.Object, "spec", "volumeClaimTemplates")
	for _, template := range templates {
		name, _, _ := unstructured.NestedString(template.(map[string]any), "metadata", "name")
		names = append(names, name)
	}
	return names
}

// RoundTrip serves the discovery.
func (*apiServer) RoundTrip(request *http.Request) (*http.Response, error) {
	groups := &metav1.APIGroupList{}
	documents := map[string]any{
		"/version": version.Info{Major: "1", Minor: "36", GitVersion: "v1.36.0"},
		"/api":     metav1.APIVersions{Versions: []string{"v1"}}, "/apis": groups,
	}
	for _, served := range append([]schema.GroupVersionKind{resourceKind}, dependentKinds...) {
		groupVersion, path := served.GroupVersion().String(), "/api/v1"
		if served.Group != "" {
			path = "/apis/" + groupVersion
			versions := []metav1.GroupVersionForDiscovery{{GroupVersion: groupVersion, Version: served.Version}}
			groups.Groups = append(groups.Groups, metav1.APIGroup{Name: served.Group, Versions: versions})
		}
		list, _ := documents[path].(metav1.APIResourceList)
		list.GroupVersion = groupVersion
		list.APIResources = append(list.APIResources, metav1.APIResource{Kind: served.Kind})
		documents[path] = list
	}
	response := httptest.NewRecorder()
	response.Header().Set("Content-Type", "application/json")
	err := json.NewEncoder(response).Encode(documents[request.URL.Path])
	return response.Result(), err
}

// startOperator returns the real reconciler of services, with nothing in memory.
func startOperator(t *testing.T, server *apiServer, site *config.Config) reconcile.Reconciler {
	mgr := &idleManager{t: t, server: server}
	kindFor := func(config.Watch) (kind.Kind, error) {
		return datapowerservice.NewKind(mgr.GetCache(), server, server, site.Service, kind.Plain{}), nil
	}
	require.NoError(t, reconciler.SetupKinds(mgr, site.Watches[:1], kindFor))
	require.NotNil(t, mgr.controller)
	return mgr.controller
}

// idleManager starts the watches, but no worker.
type idleManager struct {
	manager.Manager
	t          *testing.T
	server     *apiServer
	controller reconcile.Reconciler
}

func (m *idleManager) GetConfig() *rest.Config        { return &rest.Config{Host: "localhost", QPS: -1} }
func (m *idleManager) GetHTTPClient() *http.Client    { return &http.Client{Transport: m.server} }
func (m *idleManager) GetClient() client.Client       { return m.server }
func (m *idleManager) GetAPIReader() client.Reader    { return m.server }
func (m *idleManager) GetCache() cache.Cache          { return m.server.cache() }
func (m *idleManager) GetScheme() *runtime.Scheme     { return m.server.Scheme() }
func (m *idleManager) GetRESTMapper() meta.RESTMapper { return m.server.RESTMapper() }
func (*idleManager) GetLogger() logr.Logger           { return logr.Discard() }

func (*idleManager) GetEventRecorder(string) recorder.EventRecorder { return &events.FakeRecorder{} }

func (*idleManager) GetControllerOptions() ctrlconfig.Controller {
	return ctrlconfig.Controller{SkipNameValidation: new(true), EnableWarmup: new(true)}
}

func (m *idleManager) Add(r manager.Runnable) error {
	if controller, isController := r.(reconcile.Reconciler); isController {
		m.controller = controller
		return r.(interface{ Warmup(context.Context) error }).Warmup(m.t.Context())
	}
	ctx, cancel := context.WithCancel(m.t.Context())
	cancel() // The discovery loop returns after its first round.
	return r.Start(ctx)
}

// currentCache never lags, and sends no events.
type currentCache struct {
	client.Reader
	cache.Informers
	server *apiServer
}

func (s *apiServer) cache() currentCache { return currentCache{Reader: s.Client, server: s} }

func (c currentCache) isListed(object runtime.Object) bool {
	if c.server.unlisted == "" {
		return true
	}
	kind, _ := c.server.GroupVersionKindFor(object) // An unknown kind has no name, and so counts as listed.
	return strings.TrimSuffix(kind.Kind, "List") != c.server.unlisted
}

// List turns the index of owners into the label that it is made from, and ignores other field selectors.
func (c currentCache) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if !c.isListed(list) {
		return apierrors.NewTimeoutError("a real cache waits until its context ends", 0)
	}
	all := (&client.ListOptions{}).ApplyOptions(options)
	if all.FieldSelector != nil {
		if uid, isOfOwner := all.FieldSelector.RequiresExactMatch("ownerUID"); isOfOwner {
			all.LabelSelector = labels.SelectorFromSet(labels.Set{apply.OwnerUIDLabel: uid})
		}
		all.FieldSelector = nil
	}
	return c.Reader.List(ctx, list, all)
}

func (c currentCache) GetInformer(
	_ context.Context, object client.Object, _ ...cache.InformerGetOption,
) (cache.Informer, error) {
	return silentInformer{isListed: func() bool { return c.isListed(object) }}, nil
}

type silentInformer struct {
	cache.Informer
	isListed func() bool
}

func (i silentInformer) HasSynced() bool { return i.isListed() }

func (silentInformer) AddIndexers(toolscache.Indexers) error { return nil }

func (silentInformer) AddEventHandler(
	toolscache.ResourceEventHandler,
) (toolscache.ResourceEventHandlerRegistration, error) {
	return nil, nil
}

func (i silentInformer) AddEventHandlerWithOptions(
	toolscache.ResourceEventHandler, toolscache.HandlerOptions,
) (toolscache.ResourceEventHandlerRegistration, error) {
	return silentHandler{isListed: i.isListed}, nil
}

type silentHandler struct {
	toolscache.ResourceEventHandlerRegistration
	isListed func() bool
}

func (h silentHandler) HasSynced() bool { return h.isListed() }
