package store

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// regenerationWarnings reminds the user of the annotation, because a Secret that it lists is not protected.
func regenerationWarnings(cr metav1.Object) []string {
	if len(operating.SecretsToRegenerate(cr.GetAnnotations())) == 0 {
		return nil
	}
	return []string{"the Secrets in the annotation " + datapower.RegenerateSecretsAnnotation + " get new content " +
		"whenever they are deleted: remove the annotation when they have been replaced"}
}

// Restore returns the former data of missing generated Secrets. Most new services cost no request.
//
// The content comes only from Secrets. ConfigMaps, which more users may write, can at most make the service wait.
func (s *Store) Restore(ctx context.Context, in Service, missing []string) (map[string]map[string][]byte, error) {
	w, cr, record := s.writerFor(in), in.Resource, in.Record
	holders, err := w.copyHolders(ctx)
	if err != nil {
		return nil, err
	}
	cached, err := w.workload(ctx, s.Cached, record)
	if err != nil {
		return nil, err
	}
	hasRecord := w.hasOwnRecord(ctx)
	if hasNoUser := len(holders) == 0 && !hasRecord && len(cached.pods) == 0; hasNoUser {
		return nil, nil
	}
	if missing, err = w.unintended(ctx, missing, cached.blockingSecrets()); err != nil || len(missing) == 0 {
		return nil, err
	}
	live, err := w.workload(ctx, s.Live, record)
	if err != nil {
		return nil, err
	}
	restored, err := w.bestCopiesOf(ctx, missing, holders, live)
	if key := assembly.HashKeyOf(cr.GetName()).Name; in.AwaitsKey && restored[key] != nil {
		// Only the rollout record says which copies are the newest, and reading the record needs the hash key.
		return map[string]map[string][]byte{key: restored[key]}, kind.ErrBusy
	}
	if err != nil || len(restored) == len(missing) {
		return restored, err
	}
	inUse, err := w.secretsInUse(ctx, live.pods, hasRecord)
	if err != nil {
		return restored, err
	}
	return restored, lostError(cr, slices.DeleteFunc(missing, func(name string) bool {
		return restored[name] != nil || !inUse.Has(name)
	}))
}

// lostError returns nil if no Secret is lost.
func lostError(cr metav1.Object, lost []string) error {
	if len(lost) == 0 {
		return nil
	}
	named := lost[:min(len(lost), assembly.MaxFindings)] // The next message names the others.
	message := fmt.Sprintf("generated Secret %s not found. Gateways or their volumes still depend on its content, and "+
		"the operator has no copy. Restore the Secret from a backup. To get new content instead, which replaces the "+
		"gateways, run: kubectl annotate --overwrite -n %s dp/%s %s=%s",
		strings.Join(named, ", "), cr.GetNamespace(), cr.GetName(),
		datapower.RegenerateSecretsAnnotation, strings.Join(named, ","))
	return &kind.LostError{
		BlockedError: &kind.BlockedError{Reason: datapower.ReasonGeneratedSecretLost, Message: message}, Names: lost,
	}
}

// unintended returns the Secrets that are really missing, and that the user has not deleted on purpose. It asks the API
// server, because the caches may lack a new Secret or a new annotation. A blocking Secret has got its new content
// already, so its deletion takes that content back.
func (w revisionWriter) unintended(ctx context.Context, missing, blocking []string) ([]string, error) {
	service := &unstructured.Unstructured{}
	service.SetGroupVersionKind(w.owner.GroupVersionKind)
	if err := w.Live.Get(ctx, w.key(w.owner.Name), service); err != nil && !apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("read the service again: %w", err)
	}
	intended := sets.New(operating.SecretsToRegenerate(service.GetAnnotations())...).Delete(blocking...)
	var names []string
	for _, name := range missing {
		if intended.Has(name) {
			continue
		}
		if err := w.Live.Get(ctx, w.key(name), metadataOf(revision.Secret)); apierrors.IsNotFound(err) {
			names = append(names, name)
		} else if err != nil {
			return nil, fmt.Errorf("read Secret %s: %w", name, err)
		}
	}
	return names, nil
}

// copyHolders returns the Secrets with copies of generated Secrets. Those of a deleted service of the same name do not
// count, because a new service must not inherit its passwords.
func (w revisionWriter) copyHolders(ctx context.Context) ([]*metav1.PartialObjectMetadata, error) {
	stored, err := w.stored(ctx)
	return slices.DeleteFunc(slices.Collect(maps.Values(stored)), func(m *metav1.PartialObjectMetadata) bool {
		isHolder := m.Kind == revision.Secret && m.Labels[revision.RoleLabel] == revision.RoleGenerated
		return !isHolder || w.owner.MayWrite(m) != nil
	}), err
}

// byPreference returns the names of the holders. The holder of the desired revision comes first, because its content
// restarts no gateway. The holder of the StatefulSet's template follows, and then the others, the newest first.
func byPreference(holders []*metav1.PartialObjectMetadata, l workload) []string {
	rank := map[string]int{}
	if l.set != nil {
		rank[l.set.Spec.Template.Annotations[revision.GeneratedAnnotation]] = 1
	}
	if desired, err := l.record.Desired.PodTemplate(); err == nil {
		rank[desired.Annotations[revision.GeneratedAnnotation]] = 2
	}
	var names []string
	for _, m := range slices.SortedFunc(slices.Values(holders), func(a, b *metav1.PartialObjectMetadata) int {
		return cmp.Or(rank[b.Name]-rank[a.Name], b.CreationTimestamp.Compare(a.CreationTimestamp.Time),
			cmp.Compare(a.Name, b.Name))
	}) {
		names = append(names, m.Name)
	}
	return names
}

// copiesOf returns the data of each missing Secret from the first holder that has a copy.
func (w revisionWriter) copiesOf(ctx context.Context, missing, holders []string) (map[string]map[string][]byte, error) {
	found, wanted := map[string]map[string][]byte{}, sets.New(missing...)
	for _, name := range holders {
		holder := &corev1.Secret{}
		if err := w.Live.Get(ctx, w.key(name), holder); err != nil && !apierrors.IsNotFound(err) {
			return nil, fmt.Errorf("read Secret %s: %w", name, err)
		}
		copies, _ := revision.GeneratedIn(holder.Data) // A holder that is gone or damaged has no copies.
		for _, secret := range copies {
			if wanted.Has(secret.Name) && len(secret.Data) > 0 {
				found[secret.Name] = secret.Data
				wanted.Delete(secret.Name)
			}
		}
	}
	return found, nil
}

// hasOwnRecord reports whether the cache has a rollout record that does not belong to a deleted service.
func (w revisionWriter) hasOwnRecord(ctx context.Context) bool {
	record := metadataOf(revision.ConfigMap)
	if w.Cached.Get(ctx, w.key(revision.RecordName(w.owner.Name)), record) != nil {
		return false
	}
	controller := metav1.GetControllerOf(record)
	return controller == nil || controller.UID == w.owner.UID
}

// secretsInUse returns the Secrets that the pods were started with, and those that data on volumes may depend on.
func (w revisionWriter) secretsInUse(ctx context.Context, pods []corev1.Pod, hasRecord bool) (sets.Set[string], error) {
	inUse, specs := sets.New[string](), map[string]*corev1.PodSpec{}
	for i := range pods {
		if pods[i].DeletionTimestamp != nil {
			continue
		}
		refs := revision.NamedBy(nil, &pods[i].Spec)
		specs[fmt.Sprint(refs)] = &pods[i].Spec
		for _, ref := range refs {
			if revision.IsName(w.owner.Name, ref.Name) {
				inUse.Insert(assembly.HashKeyOf(w.owner.Name).Name)
			} else if ref.Kind == revision.Secret { // A pod without a revision mounts its inputs.
				inUse.Insert(ref.Name)
			}
		}
	}
	if hasRecord {
		stable, err := w.stableWithVolumes(ctx)
		if err != nil {
			return nil, err
		}
		specs["stable"] = stable
	}
	for _, spec := range specs {
		names, err := revision.SecretsOf(ctx, w.Live, w.owner.Namespace, spec)
		if err != nil {
			return nil, err
		}
		inUse.Insert(names...)
	}
	return inUse, nil
}

// stableWithVolumes returns the pod of the stable revision if it has persistent volumes, and else an empty pod. It does
// not check the seal of the record, because the hash key may be lost too.
func (w revisionWriter) stableWithVolumes(ctx context.Context) (*corev1.PodSpec, error) {
	stored := &corev1.ConfigMap{}
	err := w.Live.Get(ctx, w.key(revision.RecordName(w.owner.Name)), stored)
	if err != nil && !apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("read the rollout record: %w", err)
	}
	record, err := rolloutrecord.DecodeRecord(stored.BinaryData[rolloutrecord.RecordKey])
	if err == nil && record.Stable != nil {
		template, err := record.Stable.PodTemplate()
		if err == nil && gatewaypod.MissingVolume(&template.Spec, nil) != "" {
			return &template.Spec, nil
		}
	}
	return &corev1.PodSpec{}, nil
}
