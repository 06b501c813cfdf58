package watch

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// changed reports whether an update changed anything that a chart can render.
func changed(e event.UpdateEvent) bool {
	before, okBefore := e.ObjectOld.(*metav1.PartialObjectMetadata)
	after, okAfter := e.ObjectNew.(*metav1.PartialObjectMetadata)
	return !okBefore || !okAfter || apply.Fingerprint(before) != apply.Fingerprint(after)
}

// beforeAndAfter returns an event handler for functions that compare an object before and after its change.
func beforeAndAfter(requests func(before, after client.Object) []reconcile.Request) handler.EventHandler {
	return handlerOf(func(q queue, before, after client.Object) {
		for _, request := range requests(before, after) {
			q.Add(request)
		}
	})
}

// handlerOf returns an event handler that calls enqueue. before is nil for a new object, and after for a deleted one.
func handlerOf(enqueue func(q queue, before, after client.Object)) handler.EventHandler {
	return handler.Funcs{
		CreateFunc: func(_ context.Context, e event.CreateEvent, q queue) { enqueue(q, nil, e.Object) },
		UpdateFunc: func(_ context.Context, e event.UpdateEvent, q queue) { enqueue(q, e.ObjectOld, e.ObjectNew) },
		DeleteFunc: func(_ context.Context, e event.DeleteEvent, q queue) { enqueue(q, e.Object, nil) },
	}
}
