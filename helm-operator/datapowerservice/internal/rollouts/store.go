package rollouts

import (
	"context"
	"crypto/hmac"
	"fmt"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// storedRecord is the record of one service as this process read or wrote it last. The process trusts its memory, so it
// restores a ConfigMap that was changed or deleted. Only one reconcile at a time uses a storedRecord.
type storedRecord struct {
	service types.UID
	loaded  bool
	record  rolloutstate.Record
	// version is the resourceVersion of the ConfigMap that holds exactly this record, and key has sealed it.
	version, key string
}

func (s *Stager) storedFor(cr metav1.Object) *storedRecord {
	name := types.NamespacedName{Namespace: cr.GetNamespace(), Name: cr.GetName()}
	if found, ok := s.records.Load(name); ok {
		if stored, ok := found.(*storedRecord); ok && stored.service == cr.GetUID() {
			return stored
		}
	}
	stored := &storedRecord{service: cr.GetUID()}
	s.records.Store(name, stored)
	return stored
}

func recordKey(cr metav1.Object) client.ObjectKey {
	return client.ObjectKey{Namespace: cr.GetNamespace(), Name: rolloutstate.RecordName(cr.GetName())}
}

// sealOf returns the proof that the operator wrote a record. A user who may only write ConfigMaps cannot compute it.
func sealOf(cr metav1.Object, key string, data []byte) string {
	return revision.Packer{Service: cr.GetName(), Key: []byte(key)}.Seal(revision.Object{
		Ref:  revision.Ref{Kind: revision.ConfigMap, Name: recordKey(cr).Name},
		Data: map[string][]byte{rolloutstate.RecordKey: data},
	})
}

// cachedVersion returns the resourceVersion of the record's ConfigMap in the cache. It is empty if there is none.
func (s *Stager) cachedVersion(ctx context.Context, cr metav1.Object) (string, error) {
	cached := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: revision.ConfigMap}}
	if err := s.Cached.Get(ctx, recordKey(cr), cached); client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("read ConfigMap %s: %w", recordKey(cr).Name, err)
	}
	return cached.ResourceVersion, nil
}

// Load implements [values.Stager]. It reads the record once in each process, and ignores a record without a valid seal.
func (s *Stager) Load(ctx context.Context, in values.Staging) error {
	cr, stored := in.Resource, s.storedFor(in.Resource)
	if stored.loaded {
		return nil
	}
	// A new service has no record. A restored record may be so new that the cache lacks it, so its absence is not final.
	if version, err := s.cachedVersion(ctx, cr); err != nil || version == "" {
		return err
	}
	key, err := s.Services.SealKey(ctx, cr, in.Cluster)
	if err != nil || key == "" {
		return err
	}
	live := &corev1.ConfigMap{}
	if err := s.Live.Get(ctx, recordKey(cr), live); err != nil {
		return client.IgnoreNotFound(err)
	}
	stored.loaded = true
	data := live.BinaryData[rolloutstate.RecordKey]
	if !hmac.Equal([]byte(sealOf(cr, key, data)), []byte(live.Annotations[revision.SealAnnotation])) {
		log.FromContext(ctx).Info("Ignoring a rollout record without a valid seal", "configMap", live.Name)
		return nil
	}
	record, err := rolloutstate.DecodeRecord(data)
	if err != nil {
		log.FromContext(ctx).Error(err, "Ignoring a rollout record that cannot be read", "configMap", live.Name)
		return nil
	}
	stored.record = record.MoveTo(cr.GetNamespace(), cr.GetName())
	if metav1.IsControlledBy(live, cr) && record.Namespace == cr.GetNamespace() {
		stored.version, stored.key = live.ResourceVersion, key
	}
	return nil
}

// save writes a record, unless the ConfigMap holds it already.
func (s *Stager) save(ctx context.Context, in values.Staging, record rolloutstate.Record) error {
	cr, stored := in.Resource, s.storedFor(in.Resource)
	key, err := s.Services.SealKey(ctx, cr, in.Cluster)
	if err != nil || key == "" {
		return err
	}
	cached, err := s.cachedVersion(ctx, cr)
	if err != nil {
		return err
	}
	order, orderErr := resourceversion.CompareResourceVersion(cached, stored.version)
	isUntouched := orderErr == nil && order <= 0
	isKnown := stored.key == key && reflect.DeepEqual(record, stored.record)
	if isKnown && isUntouched {
		return nil
	}
	data, err := record.Encode()
	if err != nil {
		return err
	}
	desired := &corev1.ConfigMap{BinaryData: map[string][]byte{rolloutstate.RecordKey: data}}
	desired.ObjectMeta = metav1.ObjectMeta{
		Namespace: cr.GetNamespace(), Name: recordKey(cr).Name,
		Labels:          datapower.Labels(cr.GetNamespace(), cr.GetName()),
		Annotations:     map[string]string{revision.SealAnnotation: sealOf(cr, key, data)},
		OwnerReferences: []metav1.OwnerReference{apply.OwnerOf(cr).Reference()},
	}
	if !isUntouched {
		err = s.replace(ctx, in, desired, cached == "" && stored.version == "")
	} else {
		desired.ResourceVersion = stored.version
		err = s.Writer.Patch(ctx, desired, client.Merge, client.FieldOwner(apply.FieldManager))
	}
	if err != nil {
		stored.version = "" // The next attempt reads the ConfigMap first.
		return fmt.Errorf("write the rollout record in ConfigMap %s: %w", desired.Name, err)
	}
	stored.loaded, stored.record, stored.version, stored.key = true, record, desired.ResourceVersion, key
	return nil
}

// replace writes the ConfigMap when its present state is unknown. It never overwrites a user's ConfigMap.
func (s *Stager) replace(ctx context.Context, in values.Staging, desired *corev1.ConfigMap, isNew bool) error {
	owner := client.FieldOwner(apply.FieldManager)
	if isNew {
		err := s.Writer.Create(ctx, desired, owner)
		if apierrors.IsAlreadyExists(err) { // The cache is behind. The next reconcile loads the record.
			return apierrors.NewConflict(corev1.Resource("configmaps"), desired.Name, err)
		}
		return err
	}
	live := &corev1.ConfigMap{}
	readErr := s.Live.Get(ctx, client.ObjectKeyFromObject(desired), live)
	switch {
	case client.IgnoreNotFound(readErr) != nil:
		return readErr
	case readErr == nil && live.Labels[datapower.ManagedByLabel] != datapower.OperatorName &&
		!metav1.IsControlledBy(live, in.Resource):
		return fmt.Errorf("%w (delete or rename it, or rename the resource)", apply.ErrForeign)
	}
	if err := in.Exists(); err != nil {
		return err
	}
	if readErr != nil {
		return s.Writer.Create(ctx, desired, owner)
	}
	desired.ResourceVersion = live.ResourceVersion
	return s.Writer.Patch(ctx, desired, client.Merge, owner)
}
