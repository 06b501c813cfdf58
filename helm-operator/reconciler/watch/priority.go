package watch

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// priority orders the work queue, so that a change of a running resource does not wait for bulk work. If a resource is
// queued twice, the queue keeps the higher of the two priorities.
type priority int

const (
	// changePriority is for edits, timers and all events of other objects. It is controller-runtime's default.
	changePriority priority = 0
	// recheckPriority is for resources that are probably up to date, for example after a restart. A recheck is cheap,
	// and can find that an input or a pod has changed while the operator was down.
	recheckPriority priority = handler.LowPriority
	// installPriority is for new resources, which serve no traffic yet.
	installPriority priority = 2 * handler.LowPriority
)

// priorityOfAdded returns the priority of a custom resource that has appeared in the cache.
func priorityOfAdded(cr *unstructured.Unstructured) priority {
	switch observed, _, _ := unstructured.NestedInt64(cr.Object, "status", "observedGeneration"); {
	case observed <= 0: // Our CRDs have the default -1.
		return installPriority
	case observed == cr.GetGeneration():
		return recheckPriority
	default:
		return changePriority // The resource was edited while the operator was down.
	}
}

func (p priority) enqueue(q queue, request reconcile.Request) {
	if ordered, ok := q.(priorityqueue.PriorityQueue[reconcile.Request]); ok {
		ordered.AddWithOpts(priorityqueue.AddOpts{Priority: new(int(p))}, request)
	} else {
		q.Add(request)
	}
}

// resourceEvents returns the event handler for the custom resources themselves. It calls the observer before the
// resource is reconciled.
func resourceEvents(observer kind.Kind) handler.EventHandler {
	handle := func(q queue, before, after client.Object) {
		oldCR, _ := before.(*unstructured.Unstructured)
		newCR, _ := after.(*unstructured.Unstructured)
		observer.OnChange(oldCR, newCR)
		if oldCR == nil {
			priorityOfAdded(newCR).enqueue(q, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(newCR)})
		} else {
			changePriority.enqueue(q, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(oldCR)})
		}
	}
	return handlerOf(handle)
}

// recheckAll returns an event handler that reconciles all custom resources of the kind.
func (k *Controller) recheckAll() handler.EventHandler {
	return handler.Funcs{GenericFunc: func(ctx context.Context, _ event.GenericEvent, q queue) {
		for _, request := range k.requests(ctx) {
			recheckPriority.enqueue(q, request)
		}
	}}
}
