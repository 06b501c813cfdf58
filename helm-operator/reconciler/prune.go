package reconciler

import (
	"context"
	"fmt"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
)

// prune deletes all objects for which keep returns false. It includes written objects that the cache does not show yet.
func (w *writer) prune(ctx context.Context, now inventory.Current, keep func(apply.Ref) bool) ([]apply.Change, error) {
	leftovers := maps.Clone(now.Cached)
	for ref := range w.inventory.Objects {
		if leftovers[ref] != nil || keep(ref) {
			continue
		}
		m, err := w.read(ctx, ref)
		if err != nil {
			return nil, err
		}
		if leftovers[ref] = m; m == nil { // a user deleted it
			delete(leftovers, ref)
			w.inventory.Deleted(ref, w.inventory.Objects[ref].UID)
		}
	}
	var changes []apply.Change
	for ref, m := range leftovers {
		if keep(ref) {
			continue
		}
		change, err := apply.Writer{Client: w.client, Owner: apply.OwnerOf(w.cr)}.Delete(ctx, m)
		if err != nil {
			return changes, err
		}
		if w.inventory.Deleted(ref, m.UID); change.Verb != apply.Unchanged {
			changes = append(changes, change)
		}
	}
	return changes, nil
}

// read returns an object's metadata from the API server. It returns nil when the object does not exist.
func (w *writer) read(ctx context.Context, ref apply.Ref) (*metav1.PartialObjectMetadata, error) {
	kinds := w.controller.OwnedKinds()
	at := slices.IndexFunc(kinds, func(k schema.GroupVersionKind) bool { return k.GroupKind() == ref.GroupKind })
	if at < 0 {
		return nil, nil // the API server no longer serves the kind
	}
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(kinds[at])
	err := w.client.Get(ctx, client.ObjectKey{Namespace: w.cr.GetNamespace(), Name: ref.Name}, u)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", ref, err)
	}
	return apply.MetadataOf(u), nil
}

// pruneStored deletes the stored objects that nothing needs any more, and records the events of the store.
func (q *request) pruneStored(ctx context.Context, s state, res result) result {
	if res.failure != nil || res.outcome == busy || s == statePaused {
		return res
	}
	events, err := q.run.Prune(ctx, q.writer.existenceCheck(ctx), q.options.hibernate)
	for _, e := range events {
		q.reporter.event(e.Type, e.Reason, e.Note, e.Note)
	}
	res.failure = err
	return res
}
