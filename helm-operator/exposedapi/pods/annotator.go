package pods

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/scrape"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

// fieldManager owns the annotations that this package sets on pods.
const fieldManager = "datapower-helm-operator-pods"

// podsAtOnce is how many pods are listed at a time.
const podsAtOnce = 500

// Annotator reconciles pods.
type Annotator struct {
	// Cached reads from the manager's cache, which must contain all pods, reduced by [Slim].
	Cached client.Reader
	Client client.Client
	Mode   oda.MetricsMode
	// APIs returns the metrics APIs of a namespace.
	APIs func(namespace string) []oda.API
	// OnWrite is called after each write.
	OnWrite func(error)
	// OnFailure is called with a namespace in which the result of [Annotator.Failure] may have changed. It may be nil.
	OnFailure func(namespace string)

	queue    atomic.Pointer[queue] // nil until Run reconciles
	failures failures
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// Run reconciles pods until ctx ends. APIs must know all metrics APIs. Run waits without a limit for kinds that the API
// server does not list; source.Kind would end the program.
func (a *Annotator) Run(ctx context.Context, mgr ctrl.Manager) error {
	options := controller.Options{Reconciler: a, RateLimiter: repeated.RateLimiter()}
	options.DefaultFromConfig(mgr.GetControllerOptions())
	c, err := controller.NewUnmanaged("exposedapi-pods", options)
	if err != nil {
		return fmt.Errorf("make the controller of the pods of exposed APIs: %w", err)
	}
	ofService := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, service client.Object) []reconcile.Request {
		return a.podsOf(ctx, client.ObjectKeyFromObject(service))
	})
	pods, podErr := mgr.GetCache().GetInformer(ctx, &corev1.Pod{})
	services, serviceErr := mgr.GetCache().GetInformer(ctx, &corev1.Service{})
	if ctx.Err() != nil {
		return nil
	}
	if err := errors.Join(podErr, serviceErr); err != nil {
		return fmt.Errorf("watch for the pods of exposed APIs: %w", err)
	}
	changed := predicate.Or(predicate.LabelChangedPredicate{}, predicate.AnnotationChangedPredicate{})
	err = errors.Join(
		c.Watch(&source.Informer{Informer: pods, Handler: &handler.EnqueueRequestForObject{}, Predicates: []predicate.Predicate{changed}}),
		c.Watch(&source.Informer{Informer: services, Handler: ofService}),
		c.Watch(source.Func(func(_ context.Context, q queue) error {
			a.queue.Store(&q)
			return nil
		})))
	if err != nil {
		return fmt.Errorf("watch for the pods of exposed APIs: %w", err)
	}
	return c.Start(ctx)
}

// Changed reconciles the pods of a Service whose metrics APIs changed.
func (a *Annotator) Changed(service client.ObjectKey) {
	if q := a.queue.Load(); q != nil { // else Run begins with all pods
		for _, request := range a.podsOf(context.Background(), service) {
			(*q).Add(request)
		}
	}
}

// podsOf returns the pods that a Service selects, and all pods with annotations of this package, because the Service
// may have selected them before.
func (a *Annotator) podsOf(ctx context.Context, name client.ObjectKey) []reconcile.Request {
	service := &corev1.Service{}
	if err := a.Cached.Get(ctx, name, service); err != nil {
		service = &corev1.Service{}
	}
	pods := &corev1.PodList{}
	if err := a.Cached.List(ctx, pods, client.InNamespace(name.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil // the cache has stopped
	}
	var requests []reconcile.Request
	for i := range pods.Items {
		if p := &pods.Items[i]; selects(service, p) || len(owned(p.ManagedFields)) > 0 {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(p)})
		}
	}
	return requests
}

func selects(s *corev1.Service, pod *corev1.Pod) bool {
	return len(s.Spec.Selector) > 0 && labels.SelectorFromSet(s.Spec.Selector).Matches(labels.Set(pod.Labels))
}

// Reconcile sets the desired annotations of a pod.
func (a *Annotator) Reconcile(ctx context.Context, request reconcile.Request) (_ reconcile.Result, err error) {
	pod := &corev1.Pod{}
	defer func() {
		if a.failures.observe(request.NamespacedName, pod, err, time.Now()) && a.OnFailure != nil {
			a.OnFailure(request.Namespace)
		}
	}()
	if err := a.Cached.Get(ctx, request.NamespacedName, pod); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed {
		return reconcile.Result{}, nil
	}
	services := &corev1.ServiceList{}
	if err := a.Cached.List(ctx, services, client.InNamespace(pod.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return reconcile.Result{}, fmt.Errorf("list the Services of pod %s: %w", request, err)
	}
	desired := a.desired(pod, services.Items)
	if annotated(pod, desired) {
		return reconcile.Result{}, nil
	}
	err = annotate(ctx, a.Client, pod, desired)
	a.OnWrite(err)
	return reconcile.Result{}, client.IgnoreNotFound(err)
}

// desired returns the annotations of a pod, given the Services of its namespace.
func (a *Annotator) desired(pod *corev1.Pod, services []corev1.Service) map[string]string {
	selecting := map[string]*corev1.Service{}
	for i := range services {
		if selects(&services[i], pod) {
			selecting[services[i].Name] = &services[i]
		}
	}
	var apis []oda.API
	for _, api := range a.APIs(pod.Namespace) {
		if service := selecting[api.Implementation]; service != nil {
			api.Port = scrape.PodPort(service, api.Port, pod)
			apis = append(apis, api)
		}
	}
	desired := Annotations(a.Mode, apis, container(pod))
	// A port or path of the pod's author stays, and so does that of Istio's sidecar.
	for _, key := range []string{prometheusPort, prometheusPath} {
		if pod.Annotations[key] != "" && !slices.Contains(owned(pod.ManagedFields), key) {
			delete(desired, prometheusPort)
			delete(desired, prometheusPath)
		}
	}
	return desired
}

// container returns the name of the first container that is not the mesh's sidecar.
func container(pod *corev1.Pod) string {
	for _, c := range pod.Spec.Containers {
		if c.Name != istioProxy {
			return c.Name
		}
	}
	return ""
}

// annotated reports whether a pod has the desired annotations and no others of this package.
func annotated(pod *corev1.Pod, desired map[string]string) bool {
	for key, value := range desired {
		if pod.Annotations[key] != value {
			return false
		}
	}
	return !slices.ContainsFunc(owned(pod.ManagedFields), func(key string) bool { _, found := desired[key]; return !found })
}

// owned returns the annotations that this package has set on a pod.
func owned(managed []metav1.ManagedFieldsEntry) []string {
	var keys []string
	for _, entry := range managed {
		if entry.Manager != fieldManager || entry.FieldsV1 == nil {
			continue
		}
		var fields struct {
			Metadata struct {
				Annotations map[string]any `json:"f:annotations"`
			} `json:"f:metadata"`
		}
		if json.Unmarshal(entry.FieldsV1.GetRawBytes(), &fields) != nil {
			continue
		}
		for key := range fields.Metadata.Annotations {
			if name, is := strings.CutPrefix(key, "f:"); is {
				keys = append(keys, name)
			}
		}
	}
	return keys
}

// annotate applies exactly the desired annotations to an existing pod. It overrides those of other field managers, as
// upstream does.
func annotate(ctx context.Context, c client.Client, pod metav1.Object, desired map[string]string) error {
	described := map[string]any{"namespace": pod.GetNamespace(), "name": pod.GetName(), "uid": pod.GetUID()}
	if len(desired) > 0 {
		described["annotations"] = desired
	}
	patch, err := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "Pod", "metadata": described})
	if err != nil {
		return fmt.Errorf("encode the annotations of pod %s: %w", pod.GetName(), err)
	}
	target := metadata()
	target.Namespace, target.Name = pod.GetNamespace(), pod.GetName()
	err = c.Patch(ctx, target, client.RawPatch(types.ApplyPatchType, patch), client.FieldOwner(fieldManager), client.ForceOwnership)
	if err != nil {
		return fmt.Errorf("annotate pod %s/%s: %w", pod.GetNamespace(), pod.GetName(), err)
	}
	return nil
}

func metadata() *metav1.PartialObjectMetadata {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Pod"))
	return m
}

// Sweep removes the annotations of this package from the pods in the namespaces, or in all namespaces when none are
// given. An operator with other settings may have set them. live reads from the API server.
func Sweep(ctx context.Context, live client.Reader, c client.Client, namespaces []string) error {
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	var errs []error
	for _, namespace := range namespaces {
		for next := ""; ; {
			list := &metav1.PartialObjectMetadataList{}
			list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("PodList"))
			if err := live.List(ctx, list, client.InNamespace(namespace), client.Limit(podsAtOnce), client.Continue(next)); err != nil {
				return errors.Join(append(errs, fmt.Errorf("list pods: %w", err))...)
			}
			for i := range list.Items {
				if len(owned(list.Items[i].ManagedFields)) == 0 {
					continue
				}
				errs = append(errs, client.IgnoreNotFound(annotate(ctx, c, &list.Items[i], nil)))
			}
			if next = list.Continue; next == "" {
				break
			}
		}
	}
	return errors.Join(errs...)
}

// Slim keeps only the fields of a pod that this package reads, and its status. A second call changes nothing.
func Slim(pod *corev1.Pod) {
	pod.ManagedFields = slices.DeleteFunc(pod.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager != fieldManager })
	for key := range pod.Annotations {
		if key != prometheusScrape && key != prometheusPort && key != prometheusPath && !strings.HasPrefix(key, datadogPrefix) {
			delete(pod.Annotations, key)
		}
	}
	var containers []corev1.Container
	for _, c := range pod.Spec.Containers {
		containers = append(containers, corev1.Container{Name: c.Name, Ports: c.Ports})
	}
	pod.Spec = corev1.PodSpec{Containers: containers}
}
