// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/workqueue"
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
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// correctionDelay lets the reconciles of the APIs change a rule first, so that they do not report the change as drift.
const correctionDelay = 2 * time.Second

// corrector corrects the routes that no reconcile of an API corrects:
//
//   - Every rendered route loses the rules that lead to a forbidden ExternalName Service, also an orphaned route.
//   - The rendered route of a stuck API gets the present copies of other APIs' rules. An API is stuck if it cannot be
//     deployed or is being deleted, unless a pause or an ignore-drift rule leaves its rules to the user.
//   - No route of a served API leads to a closed or internal API, even if TM Forum's operator has left the route.
//
// The methods that record a change do nothing on a nil corrector.
type corrector struct {
	cluster *Cluster
	// changed receives the namespaces to check.
	changed chan event.TypedGenericEvent[string]
	// guardsOrphans is true if a served kind of API forbids ExternalName Services. An orphan has no kind.
	guardsOrphans atomic.Bool
	// stuck has the [oda.Key] of each stuck API.
	stuck sync.Map
	// served has the [oda.Key] of each API that this operator reconciles. The watch's selector may exclude others.
	served sync.Map
}

// CorrectRoutes adds the controller that corrects the routes of paused, invalid and deleted APIs.
func (c *Cluster) CorrectRoutes(mgr manager.Manager) error {
	c.corrector = &corrector{cluster: c, changed: make(chan event.TypedGenericEvent[string], changeBuffer)}
	type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]
	later := handler.TypedFuncs[string, reconcile.Request]{
		GenericFunc: func(_ context.Context, e event.TypedGenericEvent[string], q queue) {
			q.AddAfter(reconcile.Request{Namespace: e.Object}, correctionDelay)
		},
	}
	return builder.ControllerManagedBy(mgr).Named("exposedapi-corrector").
		WatchesRawSource(source.Channel(c.corrector.changed, later)).Complete(c.corrector)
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

// schedule checks the routes of a namespace soon.
func (c *corrector) schedule(namespace string, settings oda.Settings) {
	if c == nil {
		return
	}
	if !settings.AllowExternalName {
		c.guardsOrphans.Store(true)
	}
	c.changed <- event.TypedGenericEvent[string]{Object: namespace}
}

// setServed records whether this operator reconciles an API.
func (c *corrector) setServed(key oda.Key, isServed bool) {
	if c != nil {
		setMember(&c.served, key, isServed)
	}
}

func setMember(set *sync.Map, key oda.Key, isMember bool) {
	if isMember {
		set.Store(key, true)
	} else {
		set.Delete(key)
	}
}

// setUndeployable records whether no reconcile deploys the spec of an API.
func (c *corrector) setUndeployable(cr *unstructured.Unstructured, isUndeployable bool) {
	if c != nil {
		setMember(&c.stuck, keyOf(cr), isUndeployable && !isPaused(cr) && !c.ignoresRules(cr))
	}
}

// ignoresRules reports whether the user may edit the rules of an API's route. The user's rules can look like copies.
func (c *corrector) ignoresRules(cr *unstructured.Unstructured) bool {
	return c.cluster.kinds[cr.GetKind()].ignoreRuleOf(cr) != ""
}

func isPaused(cr *unstructured.Unstructured) bool {
	return operating.Of(cr.GetAnnotations()).Pause.Active()
}

// Reconcile checks the routes of the request's namespace.
func (c *corrector) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	routes, err := c.cluster.routes(ctx, request.Namespace)
	for i := range routes {
		err = errors.Join(err, c.check(ctx, &routes[i]))
	}
	return reconcile.Result{}, err
}

// check corrects the rules of a VirtualService, and deletes the VirtualService if no rule is left.
func (c *corrector) check(ctx context.Context, vs *unstructured.Unstructured) (err error) {
	owner := c.cluster.paths.OwnerOf(vs)
	_, isStuck := c.stuck.Load(owner)
	_, isServed := c.served.Load(owner)
	if !isServed && !apply.IsRendered(vs) {
		return nil
	}
	permitted := paths.Corrections{RefreshCopies: isStuck && apply.IsRendered(vs), Restrict: isServed}
	if apply.IsRendered(vs) && c.forbidsAliases(owner) {
		permitted.Forbids = c.cluster.aliasTest(ctx, vs.GetNamespace(), &err)
	}
	rules, isChanged := c.cluster.paths.Correct(owner, vs, permitted)
	if err != nil || !isChanged {
		return err
	}
	log.FromContext(ctx).Info("Correcting the rules of a route", "virtualService", vs.GetName())
	if err := c.keepOnly(ctx, vs, rules); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("correct the rules of VirtualService %s: %w", vs.GetName(), err)
	}
	return nil
}

// forbidsAliases reports whether the route of an owner must not lead to an ExternalName Service.
func (c *corrector) forbidsAliases(owner oda.Key) bool {
	if owner.Kind == paths.KindVirtualService {
		return c.guardsOrphans.Load()
	}
	s := c.cluster.kinds[owner.Kind]
	return s != nil && !s.settings.AllowExternalName
}

// keepOnly replaces the rules of a VirtualService. It fails if the VirtualService has changed since it was read.
func (c *corrector) keepOnly(ctx context.Context, vs *unstructured.Unstructured, rules []any) error {
	if len(rules) == 0 {
		unchanged := client.Preconditions{UID: new(vs.GetUID()), ResourceVersion: new(vs.GetResourceVersion())}
		return c.cluster.client.Delete(ctx, vs, unchanged)
	}
	changed := vs.DeepCopy()
	if err := unstructured.SetNestedSlice(changed.Object, rules, "spec", "http"); err != nil {
		return err
	}
	patch := client.MergeFromWithOptions(vs, client.MergeFromWithOptimisticLock{})
	return c.cluster.client.Patch(ctx, changed, patch, client.FieldOwner(fieldManager))
}
