package store

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	readers "github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

func metadataOf(kind string) *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: kind}}
}

// WatchReplacements reconciles a service when an object appears under the name of an object of its revisions. Such an
// object need not have the labels or the owner by which the other watches find the service.
func WatchReplacements(kindName string) kind.Watch {
	return kind.Watch{Object: metadataOf(kindName), Requests: func(before, after client.Object) []reconcile.Request {
		if after == nil || (before != nil && before.GetUID() == after.GetUID()) {
			return nil
		}
		service, found := revision.ServiceOf(after.GetName())
		if !found {
			return nil
		}
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: after.GetNamespace(), Name: service}}}
	}}
}

// TakeEvents returns the events since the last call.
func (c *Cache) TakeEvents() []kind.Event {
	events := c.events
	c.events = nil
	return events
}

// discard deletes an object that has the name of an object of a revision, but not its seal. The name is a keyed hash,
// so no object of a user has it by accident. Finalizers would keep the object available to pods.
func (w revisionWriter) discard(ctx context.Context, ref revision.Ref, live *metav1.PartialObjectMetadata) error {
	if err := w.Exists(); err != nil {
		return err
	}
	uid := live.UID
	if len(live.Finalizers) > 0 {
		patch := client.MergeFromWithOptions(live.DeepCopy(), client.MergeFromWithOptimisticLock{})
		live.Finalizers = nil
		if err := w.Writer.Patch(ctx, live, patch, client.FieldOwner(apply.FieldManager)); err != nil {
			return client.IgnoreNotFound(err)
		}
	}
	object := metadataOf(ref.Kind)
	object.Namespace, object.Name = w.owner.Namespace, ref.Name
	if err := w.Writer.Delete(ctx, object, client.Preconditions{UID: &uid}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete %s, which is not what the operator stored: %w", ref, err)
	}
	outcome := "cannot rebuild the original from the present inputs"
	if slices.Contains(w.Desired.Refs, ref) {
		outcome = "restores the original"
	}
	w.state.events = append(w.state.events, kind.Event{
		Type: corev1.EventTypeWarning, Reason: datapower.ReasonRevisionObjectReplaced,
		Note: fmt.Sprintf("%s was replaced by other content. The operator has deleted it, and %s. Find out who "+
			"replaced it, and delete the pods that started in the meantime", ref, outcome),
	})
	return nil
}

// hasReappeared reports whether the cache has an object that was lost at the last pruning.
func (w revisionWriter) hasReappeared(ctx context.Context) bool {
	return slices.ContainsFunc(w.state.lost, func(ref revision.Ref) bool {
		return w.Cached.Get(ctx, w.key(ref.Name), metadataOf(ref.Kind)) == nil
	})
}

// verifyInUse deletes the replaced objects of the revisions in use, and removes them from stored. It restores those
// that the desired revision has too.
func (w revisionWriter) verifyInUse(ctx context.Context, revisions [][]revision.Ref, stored storedObjects) error {
	seen := sets.New[string]()
	for _, refs := range revisions {
		if seen.Has(fmt.Sprint(refs)) {
			continue // Many pods have the same revision.
		}
		seen.Insert(fmt.Sprint(refs))
		named, desired := sets.New(refs...), sets.New(w.Desired.Refs...)
		if err := w.ensureUnwritten(ctx, named.Intersection(desired)); err != nil {
			return err
		}
		earlier := slices.DeleteFunc(named.Difference(desired).UnsortedList(), func(ref revision.Ref) bool {
			return !revision.IsName(w.owner.Name, ref.Name)
		})
		if err := w.verifyEarlier(ctx, earlier, named.HasAny(w.Desired.Refs...), stored); err != nil {
			return err
		}
	}
	return nil
}

// ensureUnwritten repairs objects of the desired revision if the release was refused before the store was written.
func (w revisionWriter) ensureUnwritten(ctx context.Context, refs sets.Set[revision.Ref]) error {
	if w.isWritten {
		return nil
	}
	for ref := range refs {
		if err := w.ensure(ctx, ref); err != nil && !isUnwritable(err) {
			return fmt.Errorf("repair %s: %w", ref, err)
		}
	}
	return nil
}

// verifyEarlier checks the objects of one revision that the desired revision does not have.
//
// A wrong seal proves nothing if the revision was sealed with an earlier hash key. So objects are deleted only if the
// revision has the present key: it shares an object with the desired revision, or one of its Secrets has a valid seal.
func (w revisionWriter) verifyEarlier(
	ctx context.Context, refs []revision.Ref, hasPresentKey bool, stored storedObjects,
) error {
	isUnknown := func(ref revision.Ref) bool { return stored[ref] == nil || stored[ref].UID != w.state.verified[ref] }
	if !slices.ContainsFunc(refs, isUnknown) {
		return nil
	}
	packer, err := w.presentPacker(ctx)
	if err != nil {
		return err
	}
	unsealed := storedObjects{}
	for _, ref := range refs {
		switch live, sealed, err := w.read(ctx, packer, ref); {
		case apierrors.IsNotFound(err):
			delete(stored, ref)
		case err != nil:
			return fmt.Errorf("verify %s: %w", ref, err)
		case sealed:
			w.state.verified[ref], stored[ref] = live.UID, live
			hasPresentKey = hasPresentKey || ref.Kind == revision.Secret
		default:
			unsealed[ref] = live
		}
	}
	if !hasPresentKey {
		return nil
	}
	for ref, live := range unsealed {
		if err := w.discard(ctx, ref, live); err != nil {
			return err
		}
		delete(stored, ref)
	}
	return nil
}

// presentPacker reads the hash key if this reconcile has no desired revision.
func (w revisionWriter) presentPacker(ctx context.Context) (revision.Packer, error) {
	if len(w.Desired.Refs) > 0 {
		return w.Desired.Packer, nil
	}
	service := &metav1.ObjectMeta{Namespace: w.owner.Namespace, Name: w.owner.Name}
	key, err := assembly.SealKey(ctx, service, readers.NewReader(w.Cached, w.Live))
	return revision.Packer{Service: w.owner.Name, Key: []byte(key)}, err
}
