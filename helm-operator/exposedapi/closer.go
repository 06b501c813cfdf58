// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// closer keeps the requests for closed and internal APIs from their Services where the chart does not: in the routes of
// paused and invalid APIs, and in routes that TM Forum's operator has left. It never opens a path.
type closer struct {
	cluster *Cluster
	// changed receives an object for each namespace to check.
	changed chan event.GenericEvent
	// served has the [oda.Key] of each API that this operator reconciles. The watch's selector may exclude others.
	served sync.Map
}

// CloseRoutes adds the controller that keeps closed and internal APIs out of all routes. Call [Cluster.GuardRoutes]
// first.
func (c *Cluster) CloseRoutes(mgr manager.Manager) error {
	c.closer = &closer{cluster: c, changed: make(chan event.GenericEvent, changeBuffer)}
	return addNamespaceController(mgr, "exposedapi-closer", c.closer.changed, c.closer)
}

// schedule checks the routes of a namespace soon. The closer may be nil, as in its other methods.
func (c *closer) schedule(namespace string) {
	if c != nil {
		c.changed <- event.GenericEvent{Object: &metav1.PartialObjectMetadata{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace},
		}}
	}
}

// serve records that an API has been reconciled.
func (c *closer) serve(key oda.Key) {
	if c != nil {
		c.served.Store(key, true)
		c.schedule(key.Namespace)
	}
}

func (c *closer) forget(key oda.Key) {
	if c != nil {
		c.served.Delete(key)
	}
}

// Reconcile checks the routes of the request's namespace.
func (c *closer) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	routes, err := c.cluster.routes(ctx, request.Namespace)
	for i := range routes {
		err = errors.Join(err, c.check(ctx, &routes[i]))
	}
	return reconcile.Result{}, err
}

func (c *closer) check(ctx context.Context, vs *unstructured.Unstructured) error {
	owner, _ := c.cluster.paths.OwnerOf(vs)
	if _, isServed := c.served.Load(owner); !isServed {
		return nil
	}
	deployed, _, _ := unstructured.NestedSlice(vs.Object, "spec", "http")
	rules := c.cluster.paths.Restrict(vs)
	if reflect.DeepEqual(rules, deployed) {
		return nil
	}
	log.FromContext(ctx).Info("Keeping a closed or internal API out of a route", "virtualService", vs.GetName())
	if err := c.cluster.guard.keepOnly(ctx, vs, rules); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("restrict VirtualService %s: %w", vs.GetName(), err)
	}
	return nil
}
