package store

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// workload has everything that can name an object of a revision.
type workload struct {
	// set is nil when there is no StatefulSet.
	set     *appsv1.StatefulSet
	pods    []corev1.Pod
	history []appsv1.ControllerRevision
	record  rolloutrecord.Record
}

// decided reports whether the StatefulSet's status names all revisions from which pods may still be created. A missing
// StatefulSet is about to be created again, unless the service hibernates.
func (l workload) decided(hibernating bool) bool {
	if l.set == nil {
		return hibernating
	}
	return l.set.Status.ObservedGeneration == l.set.Generation
}

// revisions returns the names of the ControllerRevisions in use.
func (l workload) revisions() sets.Set[string] {
	names := sets.New[string]()
	if l.set != nil {
		names.Insert(l.set.Status.CurrentRevision, l.set.Status.UpdateRevision)
	}
	for i := range l.pods {
		names.Insert(l.pods[i].Labels[appsv1.ControllerRevisionHashLabelKey])
	}
	return names
}

// inUse returns the objects of each revision that present and future pods start from.
func (l workload) inUse() [][]revision.Ref {
	revisions := [][]revision.Ref{namedByRecorded(l.record.Stable), namedByRecorded(&l.record.Desired)}
	for i := range l.pods {
		revisions = append(revisions, revision.NamedBy(l.pods[i].Annotations, &l.pods[i].Spec))
	}
	if l.set == nil {
		return revisions
	}
	revisions = append(revisions, revision.NamedBy(l.set.Spec.Template.Annotations, &l.set.Spec.Template.Spec))
	// Only a partition makes Kubernetes create pods from its current revision.
	usesCurrent := l.record.Stable == nil || successor.PartitionOf(l.set) > 0
	for _, r := range l.history {
		if usesCurrent && r.Name == l.set.Status.CurrentRevision {
			revisions = append(revisions, namedByRevision(r))
		}
	}
	return revisions
}

// forUndo returns the ConfigMaps that rollout undo needs to return to the previous revision.
//
// The Secrets of the previous revision are never kept, because a revoked password must not return. The ConfigMaps go
// only if the correction of an unfinished change needs their room, so that a quota for three revisions is enough.
func (w revisionWriter) forUndo(l workload) sets.Set[revision.Ref] {
	isUnfinished := l.record.HasCandidate() || len(l.record.Superseded) > 0
	blocksCorrection := w.lacksRoom && isUnfinished
	if blocksCorrection {
		return nil
	}
	kept := namedByRecorded(l.record.Previous)
	return sets.New(slices.DeleteFunc(kept, func(ref revision.Ref) bool {
		return ref.Kind != revision.ConfigMap || isLegacy(w.owner.Name, ref)
	})...)
}

// namedByRecorded returns the objects that a revision of the record names. The revision may be nil.
func namedByRecorded(r *rolloutrecord.Revision) []revision.Ref {
	if r == nil {
		return nil
	}
	template, err := r.PodTemplate()
	if err != nil {
		return nil // The record is empty.
	}
	return revision.NamedBy(template.Annotations, &template.Spec)
}

func namedByRevision(r appsv1.ControllerRevision) []revision.Ref {
	var set appsv1.StatefulSet
	if json.Unmarshal(r.Data.Raw, &set) != nil {
		return nil // Kubernetes cannot create a pod from it either
	}
	return revision.NamedBy(set.Spec.Template.Annotations, &set.Spec.Template.Spec)
}

type storedObjects map[revision.Ref]*metav1.PartialObjectMetadata

// Prune deletes the objects that nothing needs. The cache says when to look, and the API server what to delete: the
// cache has no pod specs, and may lack a new pod.
func (s *Store) Prune(ctx context.Context, in Service, hibernating bool) error {
	w := s.writerFor(in)
	// Without the hash key, neither the record nor the seals say what to keep, and a copy of the key must stay.
	err := s.Cached.Get(ctx, w.key(assembly.HashKeyOf(w.owner.Name).Name), metadataOf(revision.Secret))
	if err != nil || in.AwaitsKey {
		return client.IgnoreNotFound(err)
	}
	cached, err := w.workload(ctx, s.Cached, in.Record)
	if err != nil || !cached.decided(hibernating) {
		return err
	}
	stored, err := w.stored(ctx)
	if err != nil {
		return err
	}
	situation := w.situationOf(cached, stored)
	if situation == w.state.pruned && !w.hasReappeared(ctx) {
		return nil
	}
	if w.hasExactlyTheRecorded(cached, stored) {
		w.state.pruned, w.state.lost = situation, nil
		return nil
	}
	live, err := w.workload(ctx, s.Live, cached.record)
	if err != nil || !live.decided(hibernating) {
		return err
	}
	history := &appsv1.ControllerRevisionList{}
	if err := s.Live.List(ctx, history, w.ofService()...); err != nil {
		return fmt.Errorf("list the revisions of the StatefulSet: %w", err)
	}
	live.history = history.Items
	if err := w.prune(ctx, live, stored); err != nil {
		return err
	}
	w.state.pruned = w.situationOf(live, stored)
	return nil
}

// hasExactlyTheRecorded reports whether the record alone shows that there is nothing to prune or to repair. The record
// must have each of several revisions in use, their objects must be intact, and all others kept for undo.
func (w revisionWriter) hasExactlyTheRecorded(l workload, stored storedObjects) bool {
	inUse := []*rolloutrecord.Revision{&l.record.Desired, l.record.Stable}
	unknown := l.revisions()
	if previous := l.record.Previous; previous != nil && (workload{pods: l.pods}).revisions().Has(previous.Name) {
		inUse = append(inUse, previous)
	}
	needed := sets.New(w.Desired.Refs...)
	forUndo := w.forUndo(l)
	for _, r := range inUse {
		needed.Insert(namedByRecorded(r)...)
		unknown.Delete(ptr.Deref(r, rolloutrecord.Revision{}).Name)
	}
	for ref, m := range stored {
		isIntact := needed.Has(ref) && m.UID == w.state.verified[ref]
		isOnlyForUndo := !needed.Has(ref) && forUndo.Has(ref)
		if !w.owner.Owns(m) || (!isIntact && !isOnlyForUndo) {
			return false
		}
	}
	isLost := func(ref revision.Ref) bool { return stored[ref] == nil && Keeps(w.owner.Name, ref) }
	areKnown := unknown.Len() == 0 || l.revisions().Len() == 1
	return w.isWritten && areKnown && !slices.ContainsFunc(needed.UnsortedList(), isLost)
}

// situationOf changes whenever pruning may have another result.
func (w revisionWriter) situationOf(l workload, stored storedObjects) [sha256.Size]byte {
	facts := l.revisions()
	if l.set != nil {
		facts.Insert("update "+l.set.Status.UpdateRevision, fmt.Sprint("on hold ", rolloutstate.OnHold(l.set)))
	}
	if facts.Insert("desired " + l.record.Desired.Hash); l.record.Stable != nil {
		facts.Insert("stable " + l.record.Stable.Hash)
	}
	for ref, m := range stored {
		facts.Insert(fmt.Sprint(ref, " ", m.UID, " ", m.ResourceVersion))
	}
	for _, ref := range w.Desired.Refs {
		facts.Insert(ref.String())
	}
	for ref := range w.forUndo(l) {
		facts.Insert("undo " + ref.String())
	}
	return sha256.Sum256(fmt.Append(nil, sets.List(facts)))
}

// prune deletes what is replaced or no longer needed, also from stored, and records what is lost.
func (w revisionWriter) prune(ctx context.Context, live workload, stored storedObjects) error {
	inUse := live.inUse()
	forUndo := w.forUndo(live)
	if err := w.verifyInUse(ctx, inUse, stored); err != nil {
		return err
	}
	needed, desired := sets.New(slices.Concat(inUse...)...), sets.New(w.Desired.Refs...)
	for ref, m := range stored {
		switch {
		case desired.Has(ref):
		case !w.owner.Owns(m) && len(desired) > 0 && !isLegacy(w.owner.Name, ref):
			if err := w.adopt(ctx, ref); err != nil {
				return fmt.Errorf("adopt %s: %w", ref, err)
			}
		case w.owner.Owns(m) && !needed.Has(ref) && !forUndo.Has(ref):
			if err := w.Writer.Delete(ctx, m, client.Preconditions{UID: &m.UID}); client.IgnoreNotFound(err) != nil {
				return fmt.Errorf("delete %s: %w", ref, err)
			}
			delete(stored, ref)
			log.FromContext(ctx).V(1).Info("pruned an object of a revision", "object", ref.String())
		}
	}
	maps.DeleteFunc(w.state.verified, func(ref revision.Ref, _ types.UID) bool {
		return !desired.Has(ref) && !needed.Has(ref)
	})
	w.state.lost = slices.DeleteFunc(needed.UnsortedList(), func(ref revision.Ref) bool {
		return desired.Has(ref) || stored[ref] != nil || !Keeps(w.owner.Name, ref)
	})
	return nil
}

// adopt gives a sealed orphan its owner back, so that it is deleted in its turn.
func (w revisionWriter) adopt(ctx context.Context, ref revision.Ref) error {
	live, sealed, err := w.read(ctx, w.Desired.Packer, ref)
	if err == nil && sealed {
		err = w.claim(ctx, ref, live)
	}
	if isUnwritable(err) {
		return nil
	}
	return err
}

func (w revisionWriter) ofService() []client.ListOption {
	return []client.ListOption{
		client.InNamespace(w.owner.Namespace), client.MatchingLabels{datapower.ServiceLabel: w.owner.Name},
	}
}

// workload reads the StatefulSet before the pods. So a pod that it misses has a revision that the status names.
func (w revisionWriter) workload(
	ctx context.Context, from client.Reader, record rolloutrecord.Record,
) (workload, error) {
	l := workload{set: &appsv1.StatefulSet{}, record: record}
	if err := from.Get(ctx, w.key(w.owner.Name), l.set); apierrors.IsNotFound(err) {
		l.set = nil
	} else if err != nil {
		return l, fmt.Errorf("read the StatefulSet: %w", err)
	}
	pods := &corev1.PodList{}
	if err := from.List(ctx, pods, w.ofService()...); err != nil {
		return l, fmt.Errorf("list the pods: %w", err)
	}
	l.pods = pods.Items
	return l, nil
}

// stored returns the cached objects that have the service's label and the name of a revision's object.
func (w revisionWriter) stored(ctx context.Context) (storedObjects, error) {
	stored := storedObjects{}
	for _, kind := range []string{revision.Secret, revision.ConfigMap} {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(kind + "List"))
		if err := w.Cached.List(ctx, list, w.ofService()...); err != nil {
			return nil, fmt.Errorf("list %s: %w", kind, err)
		}
		for _, m := range list.Items {
			if ref := (revision.Ref{Kind: kind, Name: m.Name}); Keeps(w.owner.Name, ref) {
				m.TypeMeta = metadataOf(kind).TypeMeta
				stored[ref] = &m
			}
		}
	}
	return stored, nil
}
