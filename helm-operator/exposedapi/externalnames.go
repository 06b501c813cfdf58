package exposedapi

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// Istio sends the requests for a Service of the type ExternalName to whatever the Service names, also in another
// namespace. This file keeps such Services out of the operator's routes.

// guardDelay lets the reconciles of the APIs remove a rule first, so that they do not report the removal as drift.
const guardDelay = 2 * time.Second

// service returns a Service from the cache, or nil if the Service does not exist.
func (c *Cluster) service(ctx context.Context, namespace, name string) (*corev1.Service, error) {
	service := &corev1.Service{}
	if err := c.cached.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, service); err != nil {
		if client.IgnoreNotFound(err) == nil {
			return nil, nil
		}
		return nil, fmt.Errorf("read Service %s: %w", name, err)
	}
	return service, nil
}

func isAlias(s *corev1.Service) bool {
	return s != nil && s.Spec.Type == corev1.ServiceTypeExternalName
}

// aliasTarget returns the Service of this cluster that an ExternalName Service names. Istio knows only the full name.
func aliasTarget(s *corev1.Service) (key client.ObjectKey, found bool) {
	if !isAlias(s) {
		return key, false
	}
	short, found := strings.CutSuffix(s.Spec.ExternalName, ".svc.cluster.local")
	key.Name, key.Namespace, _ = strings.Cut(short, ".")
	return key, found
}

// aliasIndex remembers the target of each ExternalName Service, so that a change of the target reconciles the APIs.
type aliasIndex struct {
	mu      sync.Mutex
	targets map[client.ObjectKey]client.ObjectKey
}

// update records a Service, which is nil after its deletion, and returns the aliases of that Service.
func (x *aliasIndex) update(name client.ObjectKey, service *corev1.Service) []client.ObjectKey {
	x.mu.Lock()
	defer x.mu.Unlock()
	delete(x.targets, name)
	if target, found := aliasTarget(service); found {
		x.targets[name] = target
	}
	var aliases []client.ObjectKey
	for alias, target := range x.targets {
		if target == name {
			aliases = append(aliases, alias)
		}
	}
	return aliases
}

// leadsToAlias reports whether an HTTP rule of the chart has an ExternalName Service as its destination.
func (c *Cluster) leadsToAlias(ctx context.Context, namespace string, rule any) (bool, error) {
	fields, _ := rule.(map[string]any)
	destinations, _ := fields["route"].([]any)
	for _, item := range destinations {
		destination, _ := item.(map[string]any)
		name, _, _ := unstructured.NestedString(destination, "destination", "host")
		if service, err := c.service(ctx, namespace, name); err != nil || isAlias(service) {
			return err == nil, err
		}
	}
	return false, nil
}

// allowedRules returns the HTTP rules that lead to no ExternalName Service.
func (c *Cluster) allowedRules(ctx context.Context, namespace string, rules []any) (allowed []any, err error) {
	allowed = slices.DeleteFunc(slices.Clone(rules), func(rule any) bool {
		isForbidden, readErr := c.leadsToAlias(ctx, namespace, rule)
		err = errors.Join(err, readErr)
		return isForbidden
	})
	return allowed, err
}

// withoutAliases changes the operator's chart values, so that the chart renders no rule for an ExternalName Service.
func (s *Source) withoutAliases(ctx context.Context, namespace, implementation string, out map[string]any) error {
	if s.settings.AllowExternalName {
		return nil
	}
	service, err := s.cluster.service(ctx, namespace, implementation)
	if isAlias(service) {
		out["conflict"] = "its Service has the type ExternalName"
	}
	if longer, found := out["longerPaths"].([]any); found && err == nil {
		out["longerPaths"], err = s.cluster.allowedRules(ctx, namespace, longer)
	}
	return err
}

// ReviseDeployed implements [values.Reviser]. Without it, a repair would restore a route that the guard has removed.
func (s *Source) ReviseDeployed(ctx context.Context, cr *unstructured.Unstructured, deployed map[string]any) error {
	implementation, _ := deployed["implementation"].(string)
	if operator, found := deployed[values.Key].(map[string]any); found {
		return s.withoutAliases(ctx, cr.GetNamespace(), implementation, operator)
	}
	return nil
}

// guard removes rules that lead to an ExternalName Service from the operator's routes. It covers the routes that no
// reconcile of an API corrects: the API is paused, invalid or being deleted, or the route is an orphan.
type guard struct {
	cluster *Cluster
	// changed receives objects of the namespaces to check.
	changed chan event.GenericEvent
	// kind is the watched version of VirtualService. It is nil until the first VirtualService is observed.
	kind atomic.Pointer[schema.GroupVersionKind]
}

// GuardRoutes adds the controller that removes routes to Services of the type ExternalName.
func (c *Cluster) GuardRoutes(mgr manager.Manager) error {
	c.guard = &guard{cluster: c, changed: make(chan event.GenericEvent, changeBuffer)}
	type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]
	later := handler.Funcs{GenericFunc: func(_ context.Context, e event.GenericEvent, q queue) {
		q.AddAfter(reconcile.Request{NamespacedName: client.ObjectKey{Namespace: e.Object.GetNamespace()}}, guardDelay)
	}}
	return builder.ControllerManagedBy(mgr).Named("exposedapi-guard").
		WatchesRawSource(source.Channel(c.guard.changed, later)).Complete(c.guard)
}

// observe schedules a check of the namespace of a route or an ExternalName Service. The guard may be nil.
func (g *guard) observe(object client.Object, settings oda.Settings) {
	if g == nil || settings.AllowExternalName {
		return
	}
	switch o := object.(type) {
	case *unstructured.Unstructured:
		if g.kind.Store(ptr.To(o.GroupVersionKind())); g.cluster.isGuarded(o) {
			g.changed <- event.GenericEvent{Object: o}
		}
	case *corev1.Service:
		if isAlias(o) {
			g.changed <- event.GenericEvent{Object: o}
		}
	}
}

// isGuarded reports whether the operator has rendered a VirtualService for an API that must not use ExternalName.
func (c *Cluster) isGuarded(vs *unstructured.Unstructured) bool {
	if vs.GetLabels()[apply.OwnerUIDLabel] == "" {
		return false
	}
	owner := metav1.GetControllerOf(vs)
	if owner == nil {
		return true
	}
	s := c.kinds[owner.Kind]
	return strings.HasPrefix(owner.APIVersion, oda.Group+"/") && s != nil && !s.settings.AllowExternalName
}

// Reconcile checks the routes of the request's namespace.
func (g *guard) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	kind := g.kind.Load()
	if kind == nil {
		return reconcile.Result{}, nil
	}
	routes := &unstructured.UnstructuredList{}
	routes.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	if err := g.cluster.cached.List(ctx, routes, client.InNamespace(request.Namespace)); err != nil {
		return reconcile.Result{}, fmt.Errorf("list VirtualServices: %w", err)
	}
	var err error
	for i := range routes.Items {
		if vs := &routes.Items[i]; g.cluster.isGuarded(vs) {
			err = errors.Join(err, g.check(ctx, vs))
		}
	}
	return reconcile.Result{}, err
}

// check removes the rules that lead to an ExternalName Service, and deletes the VirtualService if no rule is left.
func (g *guard) check(ctx context.Context, vs *unstructured.Unstructured) error {
	rules, _, _ := unstructured.NestedSlice(vs.Object, "spec", "http")
	allowed, err := g.cluster.allowedRules(ctx, vs.GetNamespace(), rules)
	if err != nil || len(allowed) == len(rules) {
		return err
	}
	log.FromContext(ctx).Info("Removing a route to an ExternalName Service", "virtualService", vs.GetName())
	if err := g.keepOnly(ctx, vs, allowed); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("remove rules of VirtualService %s: %w", vs.GetName(), err)
	}
	return nil
}

// keepOnly replaces the rules of a VirtualService. It fails if the VirtualService has changed since it was read.
func (g *guard) keepOnly(ctx context.Context, vs *unstructured.Unstructured, rules []any) error {
	if len(rules) == 0 {
		unchanged := client.Preconditions{UID: ptr.To(vs.GetUID()), ResourceVersion: ptr.To(vs.GetResourceVersion())}
		return g.cluster.client.Delete(ctx, vs, unchanged)
	}
	changed := vs.DeepCopy()
	if err := unstructured.SetNestedSlice(changed.Object, rules, "spec", "http"); err != nil {
		return err
	}
	patch := client.MergeFromWithOptions(vs, client.MergeFromWithOptimisticLock{})
	return g.cluster.client.Patch(ctx, changed, patch, client.FieldOwner(fieldManager))
}
