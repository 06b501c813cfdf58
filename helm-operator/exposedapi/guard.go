// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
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
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// guardDelay lets the reconciles of the APIs remove a rule first, so that they do not report the removal as drift.
const guardDelay = 2 * time.Second

// guard corrects the operator's routes that no reconcile of an API corrects:
//
//   - Every route loses the rules that lead to a forbidden ExternalName Service, also a paused or orphaned route.
//   - The route of a stuck API gets the present copies of other APIs' rules. An API is stuck if it cannot be
//     deployed or is being deleted, unless a pause or an ignore-drift rule leaves its rules to the user.
type guard struct {
	cluster *Cluster
	// changed receives objects of the namespaces to check.
	changed chan event.GenericEvent
	// guardsOrphans is true if a served kind of API forbids ExternalName Services. An orphan has no kind.
	guardsOrphans atomic.Bool
	// stuck has the [oda.Key] of each stuck API.
	stuck sync.Map
}

// GuardRoutes adds the controller that removes rules for ExternalName Services and for deleted or moved APIs.
func (c *Cluster) GuardRoutes(mgr manager.Manager) error {
	c.guard = &guard{cluster: c, changed: make(chan event.GenericEvent, changeBuffer)}
	return addNamespaceController(mgr, "exposedapi-guard", c.guard.changed, c.guard)
}

// addNamespaceController adds a controller that reconciles the namespace of each changed object after [guardDelay].
func addNamespaceController(
	mgr manager.Manager, name string, changed <-chan event.GenericEvent, reconciler reconcile.Reconciler,
) error {
	type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]
	later := handler.Funcs{GenericFunc: func(_ context.Context, e event.GenericEvent, q queue) {
		q.AddAfter(reconcile.Request{NamespacedName: client.ObjectKey{Namespace: e.Object.GetNamespace()}}, guardDelay)
	}}
	return builder.ControllerManagedBy(mgr).Named(name).
		WatchesRawSource(source.Channel(changed, later)).Complete(reconciler)
}

// routes returns the VirtualServices of a namespace from the cache.
func (c *Cluster) routes(ctx context.Context, namespace string) ([]unstructured.Unstructured, error) {
	kind := c.routeKind.Load()
	if kind == nil {
		return nil, nil
	}
	routes := &unstructured.UnstructuredList{}
	routes.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	if err := c.cached.List(ctx, routes, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("list VirtualServices: %w", err)
	}
	return routes.Items, nil
}

// observe schedules a check of the namespace of a route or an ExternalName Service. The guard may be nil.
func (g *guard) observe(object client.Object, settings oda.Settings) {
	if g == nil {
		return
	}
	if !settings.AllowExternalName {
		g.guardsOrphans.Store(true)
	}
	g.changed <- event.GenericEvent{Object: object}
}

// observeAPI records whether an API is stuck, and schedules a check if the API has just become stuck. isUndeployable is
// true if no reconcile deploys the API's spec. The guard may be nil.
func (g *guard) observeAPI(cr *unstructured.Unstructured, isUndeployable bool) {
	if g == nil {
		return
	}
	if !isUndeployable || isPaused(cr) || g.ignoresRules(cr) {
		g.stuck.Delete(keyOf(cr))
	} else if _, wasStuck := g.stuck.LoadOrStore(keyOf(cr), true); !wasStuck {
		g.changed <- event.GenericEvent{Object: &metav1.PartialObjectMetadata{
			ObjectMeta: metav1.ObjectMeta{Namespace: cr.GetNamespace()},
		}}
	}
}

// ignoresRules reports whether the user may edit the rules of an API's route. The user's rules can look like copies.
func (g *guard) ignoresRules(cr *unstructured.Unstructured) bool {
	// The reconcile reports an invalid annotation, which has no effect.
	ignored, _ := config.ParseIgnoreRules(operating.Of(cr.GetAnnotations()).IgnoreDrift)
	if s := g.cluster.kinds[cr.GetKind()]; s != nil {
		ignored = append(ignored, s.settings.IgnoreDrift...)
	}
	return apply.Ignored(ignored).Covers(paths.KindVirtualService, "/spec/http")
}

func isPaused(cr *unstructured.Unstructured) bool {
	return operating.Of(cr.GetAnnotations()).Pause.Active()
}

// Reconcile checks the routes of the request's namespace.
func (g *guard) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	routes, err := g.cluster.routes(ctx, request.Namespace)
	for i := range routes {
		if vs := &routes[i]; apply.IsRendered(vs) {
			err = errors.Join(err, g.check(ctx, vs))
		}
	}
	return reconcile.Result{}, err
}

// check corrects the rules of a VirtualService, and deletes the VirtualService if no rule is left.
func (g *guard) check(ctx context.Context, vs *unstructured.Unstructured) (err error) {
	owner, route := g.cluster.paths.OwnerOf(vs)
	deployed, _, _ := unstructured.NestedSlice(vs.Object, "spec", "http")
	rules := deployed
	_, isStuck := g.stuck.Load(owner)
	if isStuck && len(rules) > 0 {
		rules = g.cluster.paths.RefreshCopies(route, rules)
	}
	if len(rules) > 0 && g.forbidsAliases(owner) {
		rules, err = g.cluster.allowedRules(ctx, vs.GetNamespace(), rules)
	}
	if err != nil || reflect.DeepEqual(rules, deployed) {
		return err
	}
	isOwnRule := func(rule any) bool { return reflect.DeepEqual(rule, deployed[len(deployed)-1]) }
	if isStuck && !slices.ContainsFunc(rules, isOwnRule) {
		rules = nil // Otherwise the last copy would pass for the API's own rule, and would never be removed.
	}
	log.FromContext(ctx).Info("Removing outdated or forbidden rules from a route", "virtualService", vs.GetName())
	if err := g.keepOnly(ctx, vs, rules); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("remove rules of VirtualService %s: %w", vs.GetName(), err)
	}
	return nil
}

// forbidsAliases reports whether the route of an owner must not lead to an ExternalName Service.
func (g *guard) forbidsAliases(owner oda.Key) bool {
	if owner.Kind == paths.KindVirtualService {
		return g.guardsOrphans.Load()
	}
	s := g.cluster.kinds[owner.Kind]
	return s != nil && !s.settings.AllowExternalName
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
