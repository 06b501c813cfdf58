package watch

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/internal/shared"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

var secretGVK = schema.GroupVersionKind{Version: "v1", Kind: "Secret"}

// NewCache returns the constructor of the manager's cache. The reconciler's function of this name explains it.
func NewCache(watches []config.Watch, transform toolscache.TransformFunc, referenced ...schema.GroupVersionKind) cache.NewCacheFunc {
	return func(cfg *rest.Config, opts cache.Options) (cache.Cache, error) {
		rendered, err := labels.NewRequirement(apply.OwnerUIDLabel, selection.Exists, nil)
		if err != nil {
			return nil, fmt.Errorf("select rendered objects: %w", err)
		}
		opts.DefaultTransform = func(obj any) (any, error) { return compact(obj, transform) }
		opts.ByObject = maps.Clone(opts.ByObject)
		if opts.ByObject == nil {
			opts.ByObject = map[client.Object]cache.ByObject{}
		}
		for _, gvk := range kindsOf(watches) {
			if slices.Contains(referenced, gvk) {
				continue
			}
			_, err := opts.Mapper.RESTMapping(gvk.GroupKind(), gvk.Version)
			if meta.IsNoMatchError(err) {
				continue // once its CustomResourceDefinition exists, all objects of this kind are cached
			}
			if err != nil {
				return nil, fmt.Errorf("find kind %s: %w", gvk.Kind, err)
			}
			opts.ByObject[metadataFor(gvk)] = cache.ByObject{Label: labels.NewSelector().Add(*rendered)}
		}
		return newPausingCache(cfg, opts)
	}
}

// kindsOf returns the kinds that the charts render. A kind that several watches list occurs once.
func kindsOf(watches []config.Watch) (kinds []schema.GroupVersionKind) {
	for _, w := range watches {
		for _, gvk := range w.Kinds {
			if !slices.Contains(kinds, gvk) {
				kinds = append(kinds, gvk)
			}
		}
	}
	return kinds
}

// compact reduces the memory that metadata needs. It drops the annotations of objects that the operator did not render:
// nothing reads them, and any user who may write a Secret could fill the memory with them.
func compact(obj any, transform toolscache.TransformFunc) (any, error) {
	m, ok := obj.(*metav1.PartialObjectMetadata)
	switch {
	case !ok && transform != nil:
		return transform(obj)
	case !ok:
		return cache.TransformStripManagedFields()(obj)
	case m.Labels[apply.OwnerUIDLabel] == "":
		m.ManagedFields, m.Annotations = nil, nil
	default:
		apply.Compact(m)
	}
	shared.Metadata(&m.ObjectMeta)
	return obj, nil
}

func metadataFor(gvk schema.GroupVersionKind) *metav1.PartialObjectMetadata {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(gvk)
	return m
}

// ownerIndex finds cached objects by the UID in their owner label.
const ownerIndex = "ownerUID"

// indexInNamespace adds a field index for lists within one namespace. The cache's own IndexField stores each entry a
// second time, for lists across namespaces. With this index, a list without a namespace finds nothing. The name and
// the keys have the form that controller-runtime looks up.
func indexInNamespace(informer cache.Informer, field string, values client.IndexerFunc) error {
	return informer.AddIndexers(toolscache.Indexers{"field:" + field: func(item any) (keys []string, _ error) {
		object, isObject := item.(client.Object)
		if !isObject {
			return nil, fmt.Errorf("index %s: %T is no object", field, item)
		}
		for _, value := range values(object) {
			keys = append(keys, object.GetNamespace()+"/"+value)
		}
		return keys, nil
	}})
}

// objects finds the rendered objects of custom resources in the manager's cache. All watches share it.
type objects struct {
	cache cache.Cache

	mu sync.Mutex
	// synced reports for each indexed kind whether its objects have been listed.
	synced map[schema.GroupVersionKind]func() bool
}

// index adds a kind to those that [Controller.Owned] can list.
func (o *objects) index(ctx context.Context, gvk schema.GroupVersionKind) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.synced[gvk] != nil {
		return nil
	}
	informer, err := o.cache.GetInformer(ctx, metadataFor(gvk), cache.BlockUntilSynced(false))
	if err != nil {
		return fmt.Errorf("watch %s: %w", gvk.Kind, err)
	}
	// Last, because a second attempt could not add the index again.
	err = indexInNamespace(informer, ownerIndex, func(obj client.Object) []string {
		if uid := obj.GetLabels()[apply.OwnerUIDLabel]; uid != "" {
			return []string{uid}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("index %s: %w", gvk.Kind, err)
	}
	o.synced[gvk] = informer.HasSynced
	return nil
}

// listed returns the kinds that have been listed. It does not wait for the others: a missing CustomResourceDefinition
// or a broken conversion webhook would block all custom resources.
func (o *objects) listed(kinds []schema.GroupVersionKind) []schema.GroupVersionKind {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.DeleteFunc(kinds, func(gvk schema.GroupVersionKind) bool { return !o.synced[gvk]() })
}

// Owned lists the cached metadata of a custom resource's objects. They are shared and must not be changed. listed
// reports whether the cache has the objects of a kind.
func (k *Controller) Owned(
	ctx context.Context, cr *unstructured.Unstructured,
) (out []*metav1.PartialObjectMetadata, listed func(schema.GroupKind) bool, err error) {
	owner, kinds := apply.OwnerOf(cr), k.objects.listed(k.OwnedKinds())
	for _, gvk := range kinds {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
		err := k.objects.cache.List(ctx, list, client.InNamespace(cr.GetNamespace()),
			client.MatchingFields{ownerIndex: string(cr.GetUID())}, client.UnsafeDisableDeepCopy)
		if err != nil {
			return nil, nil, fmt.Errorf("list %s: %w", gvk.Kind, err)
		}
		for i := range list.Items {
			m := &list.Items[i]
			m.SetGroupVersionKind(gvk)
			if owner.Owns(m) {
				out = append(out, m)
			}
		}
	}
	return out, func(kind schema.GroupKind) bool {
		return slices.ContainsFunc(kinds, func(gvk schema.GroupVersionKind) bool { return gvk.GroupKind() == kind })
	}, nil
}

// ReadKinds are the kinds of objects that a source reads from the manager's cache. It is safe for concurrent use.
type ReadKinds struct {
	mu    sync.Mutex
	kinds []readKind
}

type readKind struct {
	schema.GroupVersionKind
	// listed reports whether the cache has all existing objects.
	listed   func() bool
	required bool
}

// add replaces another version of the same kind.
func (r *ReadKinds) add(k readKind) {
	r.mu.Lock()
	defer r.mu.Unlock()
	isSame := func(other readKind) bool { return other.GroupKind() == k.GroupKind() }
	r.kinds = append(slices.DeleteFunc(r.kinds, isSame), k)
}

// Listed reports whether all objects of a kind have been listed, and returns the version that is served.
func (r *ReadKinds) Listed(kind schema.GroupKind) (schema.GroupVersionKind, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if at := slices.IndexFunc(r.kinds, func(k readKind) bool { return k.GroupKind() == kind }); at >= 0 {
		return r.kinds[at].GroupVersionKind, r.kinds[at].listed()
	}
	return schema.GroupVersionKind{}, false
}

// Missing returns a required kind that is not listed yet, "" when there is none.
func (r *ReadKinds) Missing() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, k := range r.kinds {
		if k.required && !k.listed() {
			return k.GroupKind().String()
		}
	}
	return ""
}

// listTimeout is how long a reconcile waits for a kind that was added just now.
const listTimeout = 2 * time.Second

// WaitUntilListed waits up to listTimeout for the required kinds, and returns one that is still missing.
func (r *ReadKinds) WaitUntilListed(ctx context.Context) string {
	if r.Missing() == "" {
		return ""
	}
	limited, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	toolscache.WaitForCacheSync(limited.Done(), func() bool { return r.Missing() == "" })
	return r.Missing()
}
