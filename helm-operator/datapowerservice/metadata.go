// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/selection"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/store"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/evidence"
	"github.com/datapower-operator/datapower-operator/internal/service/commonmeta"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// maxRelabeled is the number of objects of one kind that a reconcile patches before it gives way to other services.
const maxRelabeled = 100

var (
	claimKind   = corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim")
	rolloutKind = v1beta1.GroupVersion.WithKind("DataPowerRollout")
	// unrenderedKinds are the kinds of a service's objects that the chart does not render.
	unrenderedKinds = append([]schema.GroupVersionKind{claimKind, rolloutKind}, ReferencedKinds...)
)

// AddMetadata puts spec.commonMetadata on a new object that the chart does not render, such as a generated Secret, an
// object of a revision or the rollout record.
func (r *operatorRun) AddMetadata(object metav1.Object) error {
	metadata, err := r.commonMetadata()
	if err == nil {
		metadata.AddTo(object)
	}
	return err
}

// commonMetadata returns the metadata of the service. While that is invalid, the recorded one stays in force.
func (r *operatorRun) commonMetadata() (commonmeta.Metadata, error) {
	spec, _ := r.cr.Object["spec"].(map[string]any)
	common, err := r.metadataIn(spec)
	if err == nil {
		return commonmeta.For(r.cr, common), nil
	}
	var recorded map[string]any
	if utiljson.Unmarshal(r.stager.Record().Desired.Spec, &recorded) == nil {
		if common, err := r.metadataIn(recorded); err == nil {
			return commonmeta.For(r.cr, common), nil
		}
	}
	return commonmeta.Metadata{}, &kind.BlockedError{Reason: datapower.ReasonInvalidResource, Message: err.Error()}
}

// metadataIn returns the effective common metadata of a stored spec, or nil if there is none. It decodes no other
// field, because the metadata also applies while the rest of the spec is invalid.
func (r *operatorRun) metadataIn(spec map[string]any) (*v1beta3.CommonMetadata, error) {
	effective, err := r.source.config.EffectiveSpec(spec)
	fields, isSet := effective["commonMetadata"].(map[string]any)
	if err != nil || !isSet {
		return nil, err
	}
	common := &v1beta3.CommonMetadata{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(fields, common); err != nil {
		return nil, fmt.Errorf("spec.commonMetadata: labels and annotations must be maps of strings: %w", err)
	}
	return common, commonmeta.Validate(common).ToAggregate()
}

// UpdateMetadata patches the existing objects. It also gives up a default monitor that a deployment tool has claimed.
// It sends no request while all objects have the right metadata.
func (r *operatorRun) UpdateMetadata(ctx context.Context, objects kind.View) error {
	errs := []error{r.giveUpMonitor(ctx, objects)}
	metadata, invalid := r.commonMetadata()
	if invalid != nil { // The validation of the spec reports this error.
		return errs[0]
	}
	for _, kind := range unrenderedKinds {
		// The events of a kind that is not listed yet start another reconcile.
		if _, isListed := objects.Listed(kind.GroupKind()); isListed || slices.Contains(ReferencedKinds, kind) {
			errs = append(errs, r.relabel(ctx, kind, metadata))
		}
	}
	return errors.Join(errs...)
}

// relabel patches the objects of one kind. It stops at the first error, because a policy would refuse the other
// objects too.
func (r *operatorRun) relabel(ctx context.Context, gvk schema.GroupVersionKind, metadata commonmeta.Metadata) error {
	outdated, err := r.mislabeled(ctx, gvk, metadata.Digest())
	for i, object := range outdated {
		if i == maxRelabeled {
			return kind.ErrBusy
		}
		if err := r.patchMetadata(ctx, gvk, object, metadata); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("put spec.commonMetadata on %s %s: %w", gvk.Kind, object.GetName(), err)
		}
	}
	return err
}

// mislabeled returns the service's cached objects of a kind that lack a digest. They are shared, so do not change them.
func (r *operatorRun) mislabeled(
	ctx context.Context, kind schema.GroupVersionKind, digest string,
) ([]metav1.Object, error) {
	differs, err := labels.NewRequirement(commonmeta.Key, selection.Exists, nil)
	if digest != "" {
		differs, err = labels.NewRequirement(commonmeta.Key, selection.NotEquals, []string{digest})
	}
	if err != nil {
		return nil, fmt.Errorf("select outdated metadata: %w", err)
	}
	list := cachedList(kind)
	err = r.kind.cached.List(ctx, list, client.InNamespace(r.cr.GetNamespace()), client.UnsafeDisableDeepCopy,
		client.MatchingLabelsSelector{Selector: labels.NewSelector().Add(*differs)})
	if err != nil {
		return nil, fmt.Errorf("list %s: %w", kind.Kind, err)
	}
	var outdated []metav1.Object
	generated := sync.OnceValue(r.generatedNames)
	err = meta.EachListItem(list, func(item runtime.Object) error {
		object, err := meta.Accessor(item)
		if err == nil && isUnrendered(r.cr, kind.Kind, object, generated) {
			outdated = append(outdated, object)
		}
		return err
	})
	return outdated, err
}

// cachedList returns an empty list of the type in which the cache holds a kind.
func cachedList(kind schema.GroupVersionKind) client.ObjectList {
	switch kind {
	case claimKind:
		return &corev1.PersistentVolumeClaimList{}
	case rolloutKind:
		return &v1beta1.DataPowerRolloutList{}
	}
	return &metav1.PartialObjectMetadataList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: kind.Kind + "List"}}
}

// isUnrendered reports whether an object belongs to the service, and gets no metadata from the chart.
func isUnrendered(cr metav1.Object, kind string, object metav1.Object, generated func() sets.Set[string]) bool {
	name, objectLabels := object.GetName(), object.GetLabels()
	relation := apply.RelationOf(object, cr.GetUID())
	switch kind {
	case claimKind.Kind:
		return objectLabels[datapower.ServiceLabel] == cr.GetName()
	case revision.ConfigMap:
		isRecord := name == revision.RecordName(cr.GetName())
		return relation == apply.Ours &&
			(isRecord || store.Keeps(cr.GetName(), revision.Ref{Kind: kind, Name: name}))
	case revision.Secret:
		if evidence.IsSecretOf(cr.GetName(), object) {
			return true
		}
		owner, isRelease := objectLabels[apply.OwnerUIDLabel], objectLabels["owner"] == "helm"
		// A generated Secret that has outlived an earlier service of the same name has the UID of that service.
		isKept := relation == apply.Orphan && (owner == string(cr.GetUID()) || generated().Has(name))
		isOwned := relation == apply.Ours && apply.IsRendered(object)
		return !isRelease && (isKept || isOwned)
	}
	return relation == apply.Ours
}

// generatedNames returns the names of the service's generated Secrets, as far as its spec can be read.
func (r *operatorRun) generatedNames() sets.Set[string] {
	names := sets.New(assembly.HashKeyOf(r.cr.GetName()).Name)
	if svc, err := r.source.config.Decode(withoutStatus(r.cr)); err == nil {
		for _, g := range v1beta3.GeneratedSecrets(svc) {
			names.Insert(g.Name)
		}
	}
	return names
}

// patchMetadata reads the metadata from the API server, because the cache lacks the annotations.
func (r *operatorRun) patchMetadata(
	ctx context.Context, kind schema.GroupVersionKind, cached metav1.Object, metadata commonmeta.Metadata,
) error {
	live := &metav1.PartialObjectMetadata{}
	live.SetGroupVersionKind(kind)
	err := r.kind.live.Get(ctx, client.ObjectKey{Namespace: cached.GetNamespace(), Name: cached.GetName()}, live)
	if err != nil || live.UID != cached.GetUID() || live.Labels[commonmeta.Key] == metadata.Digest() {
		return err
	}
	patch := client.MergeFromWithOptions(live.DeepCopy(), client.MergeFromWithOptimisticLock{})
	metadata.Update(live)
	return r.kind.writer.Patch(ctx, live, patch, client.FieldOwner(apply.FieldManager))
}
