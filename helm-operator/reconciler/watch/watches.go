package watch

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// watchResources watches the custom resources. It includes changes of their status, because another controller may have
// written it.
func (k *Controller) watchResources(ctx context.Context) error {
	cr := &unstructured.Unstructured{}
	cr.SetGroupVersionKind(k.Watch.GroupVersionKind)
	if err := k.once("index", func() error { return k.indexReferences(ctx, cr) }); err != nil {
		return fmt.Errorf("index the references of %s: %w", k.Watch.Kind, err)
	}
	events := resourceEvents(k.Kind)
	listed, err := k.watchKind(ctx, k.Watch.GroupVersionKind, cr, events, predicate.ResourceVersionChangedPredicate{})
	if err != nil {
		return err
	}
	go func() {
		if toolscache.WaitForCacheSync(ctx.Done(), listed) {
			k.Kind.OnSynced()
		}
	}()
	if err := k.controller.Watch(source.Channel(k.refresh, k.recheckAll())); err != nil {
		return err
	}
	return k.controller.Watch(source.Channel(k.Kind.Changed(), &handler.EnqueueRequestForObject{}))
}

// referenceIndex finds custom resources by the objects that they refer to.
const referenceIndex = "references"

func referenceKey(object schema.GroupKind, name string) string { return object.String() + "/" + name }

func (k *Controller) indexReferences(ctx context.Context, cr *unstructured.Unstructured) error {
	informer, err := k.mgr.GetCache().GetInformer(ctx, cr, cache.BlockUntilSynced(false))
	if err != nil {
		return err
	}
	return indexInNamespace(informer, referenceIndex, func(object client.Object) []string {
		refs, _ := k.Kind.References(object.(*unstructured.Unstructured)) // a condition reports the error
		keys := make([]string, 0, len(refs))
		for _, ref := range refs {
			keys = append(keys, referenceKey(ref.GroupKind(), ref.Name))
		}
		return keys
	})
}

// requests returns the custom resources of the kind that the options select.
func (k *Controller) requests(ctx context.Context, options ...client.ListOption) []reconcile.Request {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(k.Watch.GroupVersion().WithKind(k.Watch.Kind + "List"))
	options = append(options, client.UnsafeDisableDeepCopy, client.MatchingLabelsSelector{Selector: k.Watch.Selector})
	if err := k.mgr.GetCache().List(ctx, list, options...); err != nil {
		k.log.Error(err, "cannot list the resources", "kind", k.Watch.Kind)
		return nil
	}
	requests := make([]reconcile.Request, 0, len(list.Items))
	for i := range list.Items {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])})
	}
	return requests
}

// watchObjects watches the objects that custom resources own or refer to, and those that outlive them.
func (k *Controller) watchObjects(ctx context.Context) error {
	owner := &unstructured.Unstructured{}
	owner.SetGroupVersionKind(k.Watch.GroupVersionKind)
	owned := handler.EnqueueRequestForOwner(k.mgr.GetScheme(), k.mgr.GetRESTMapper(), owner, handler.OnlyControllerOwner())
	for _, gvk := range append(slices.Clone(k.Watch.Kinds), secretGVK) {
		err := k.watchOnce("owned", gvk, func(gvk schema.GroupVersionKind) error {
			if err := k.objects.index(ctx, gvk); err != nil {
				return err
			}
			k.own(gvk)
			// The watch is needed even without events: the first reconcile waits until the objects are listed.
			events := predicate.NewPredicateFuncs(func(client.Object) bool { return k.Watch.WatchDependentResources })
			return k.watchMetadata(ctx, gvk, owned, events, predicate.Funcs{UpdateFunc: changed})
		})
		if err != nil {
			return err
		}
	}
	for _, gvk := range k.Kind.ReferencedKinds() {
		err := k.watchOnce("referenced", gvk, func(gvk schema.GroupVersionKind) error {
			users := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, object client.Object) []reconcile.Request {
				return k.requests(ctx, client.InNamespace(object.GetNamespace()), client.MatchingFields{referenceIndex: referenceKey(gvk.GroupKind(), object.GetName())})
			})
			return k.watchMetadata(ctx, gvk, users, predicate.ResourceVersionChangedPredicate{})
		})
		if err != nil {
			return err
		}
	}
	return k.watchRead(ctx, k.Kind.Watches())
}

// watchRead watches the kinds that the source reads from the cache.
func (k *Controller) watchRead(ctx context.Context, watches []kind.Watch) error {
	for _, w := range watches {
		gvk, err := k.mgr.GetClient().GroupVersionKindFor(w.Object)
		if err != nil {
			return fmt.Errorf("find the kind to watch: %w", err)
		}
		err = k.watchOnce("read", gvk, func(gvk schema.GroupVersionKind) error {
			object := w.Object
			if _, ok := object.(*unstructured.Unstructured); ok {
				u := &unstructured.Unstructured{}
				u.SetGroupVersionKind(gvk)
				object = u
			}
			listed, err := k.watchKind(ctx, gvk, object, k.handlerOf(ctx, w))
			if err == nil {
				k.Read.add(readKind{GroupVersionKind: gvk, listed: listed, required: w.Required})
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// handlerOf returns the event handler of a watch. A request without a name stands for all resources of its namespace.
func (k *Controller) handlerOf(ctx context.Context, w kind.Watch) handler.EventHandler {
	return beforeAndAfter(func(before, after client.Object) (all []reconcile.Request) {
		for _, request := range w.Requests(before, after) {
			if request.Name != "" {
				all = append(all, request)
			} else {
				all = append(all, k.requests(ctx, client.InNamespace(request.Namespace))...)
			}
		}
		return all
	})
}

// watchOnce calls watch if the API server serves the kind and the kind is not watched for this purpose yet. It calls
// watch again if an update of the CRD has replaced the watched version by another one.
func (k *Controller) watchOnce(
	purpose string, gvk schema.GroupVersionKind, watch func(schema.GroupVersionKind) error,
) error {
	key := purpose + " " + gvk.GroupKind().String()
	if watched, isWatched := k.versions[key]; isWatched {
		if _, isServed, err := k.discovery.Served(watched); err != nil || isServed {
			return err
		}
	}
	gvk, served, err := k.discovery.ServedInAny(gvk)
	if err != nil || !served {
		return err
	}
	if err := watch(gvk); err != nil {
		return fmt.Errorf("watch %s: %w", gvk.Kind, err)
	}
	k.versions[key] = gvk
	return nil
}

func (k *Controller) watchMetadata(
	ctx context.Context, gvk schema.GroupVersionKind, h handler.EventHandler, predicates ...predicate.Predicate,
) error {
	_, err := k.watchKind(ctx, gvk, metadataFor(gvk), h, predicates...)
	return err
}

// watchKind sends the events of a kind to a handler. listed reports whether the handler has received all existing
// objects.
func (k *Controller) watchKind(
	ctx context.Context, gvk schema.GroupVersionKind, object client.Object, h handler.EventHandler, predicates ...predicate.Predicate,
) (listed func() bool, err error) {
	informer, err := k.mgr.GetCache().GetInformer(ctx, object, cache.BlockUntilSynced(false))
	if err != nil {
		return nil, fmt.Errorf("watch %s: %w", gvk.Kind, err)
	}
	events := newKindSource(informer, gvk, k.log, h, predicates...)
	return events.handlers.listed, k.controller.Watch(events)
}
