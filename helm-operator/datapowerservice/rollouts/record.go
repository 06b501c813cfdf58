package rollouts

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// Cache has the record of one service as this process read or wrote it last. The process trusts its memory, so it
// restores a ConfigMap that was changed or deleted. The zero value is ready.
type Cache struct {
	// loaded is true once the ConfigMap was read or written. current is true once this process has saved the record.
	loaded, current bool
	// lacksKey is true if the hash key was missing when the record was to be read or written last.
	lacksKey bool
	record   rolloutrecord.Record
	// version is the resourceVersion of the ConfigMap that holds exactly this record, and key has sealed it.
	version, key string
	// templateCheck is nil unless an ignore-drift rule concerns the pod template.
	templateCheck *templateCheck
}

// Record is [Stager.Record].
func (c *Cache) Record() rolloutrecord.Record { return c.record }

// Extras has what a saved record gets besides the state of the rollout.
type Extras struct {
	// Checkpoint returns the new [rolloutrecord.Record.Checkpoint], or nil to keep the stored one. recordChanges is
	// true if the record is written in any case.
	Checkpoint func(recordChanges bool) json.RawMessage
	// AddMetadata gives a new object the common metadata of the service.
	AddMetadata func(object metav1.Object) error
}

func recordKey(cr metav1.Object) client.ObjectKey {
	return client.ObjectKey{Namespace: cr.GetNamespace(), Name: revision.RecordName(cr.GetName())}
}

// cachedVersion returns the resourceVersion of the record's ConfigMap in the cache. It is empty if there is none.
func (s *Stager) cachedVersion(ctx context.Context, cr metav1.Object) (string, error) {
	cached := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: revision.ConfigMap}}
	if err := s.Cached.Get(ctx, recordKey(cr), cached); client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("read ConfigMap %s: %w", recordKey(cr).Name, err)
	}
	return cached.ResourceVersion, nil
}

// AwaitsKey reports whether a service has a record that was not read, because the hash key was missing.
func (s *Stager) AwaitsKey() bool { return s.Cache.lacksKey && !s.Cache.loaded }

// Load reads the record once in each process, and ignores a record without a valid seal.
func (s *Stager) Load(ctx context.Context, in kind.Staging) error {
	cr := in.Resource
	stored := s.Cache
	if stored.loaded {
		return nil
	}
	// A new service has no record. The cache may still lack a restored record, so its absence is not final.
	if version, err := s.cachedVersion(ctx, cr); err != nil || version == "" {
		return err
	}
	key, err := assembly.SealKey(ctx, cr, in.Cluster)
	stored.lacksKey = key == ""
	if err != nil || stored.lacksKey {
		return err
	}
	live := &corev1.ConfigMap{}
	if err := s.Live.Get(ctx, recordKey(cr), live); err != nil {
		return client.IgnoreNotFound(err)
	}
	stored.loaded = true
	if !rolloutrecord.IsSealed(live, cr.GetName(), key) {
		log.FromContext(ctx).Info("Ignoring a rollout record without a valid seal", "configMap", live.Name)
		return nil
	}
	record, err := rolloutrecord.DecodeRecord(live.BinaryData[rolloutrecord.RecordKey])
	isMoved := record.Namespace != cr.GetNamespace()
	if err == nil {
		record, err = s.asInput(cr, rolloutrecord.MoveTo(record, cr.GetNamespace(), cr.GetName()))
	}
	if err != nil {
		log.FromContext(ctx).Error(err, "Ignoring a rollout record that cannot be read", "configMap", live.Name)
		return nil
	}
	stored.record = record
	if metav1.IsControlledBy(live, cr) && !isMoved {
		stored.version, stored.key = live.ResourceVersion, key
	}
	return nil
}

// Save writes a record, unless the ConfigMap holds it already.
func (s *Stager) Save(ctx context.Context, in kind.Staging, record rolloutrecord.Record, extras Extras) error {
	if record.StatefulSet == nil { // The chart has no StatefulSet of the expected name.
		return nil
	}
	cr := in.Resource
	stored := s.Cache
	key, err := assembly.SealKey(ctx, cr, in.Cluster)
	stored.lacksKey = key == ""
	if err != nil || stored.lacksKey {
		return err
	}
	version, err := s.presentVersion(ctx, in, stored.version)
	if err != nil {
		return fmt.Errorf("write the rollout record in ConfigMap %s: %w", recordKey(cr).Name, err)
	}
	isIntact := version != "" && version == stored.version && stored.key == key
	changes := !isIntact || !reflect.DeepEqual(record, stored.record)
	if checkpoint := extras.Checkpoint(changes); checkpoint != nil {
		record.Checkpoint = checkpoint
	} else if !changes {
		stored.current = true
		s.Places.Stored(client.ObjectKeyFromObject(cr), record.Place)
		return nil
	}
	data, err := record.Encode()
	if err != nil {
		return err
	}
	desired := &corev1.ConfigMap{BinaryData: map[string][]byte{rolloutrecord.RecordKey: data}}
	desired.ObjectMeta = metav1.ObjectMeta{
		Namespace: cr.GetNamespace(), Name: recordKey(cr).Name, ResourceVersion: version,
		Labels:          datapower.Labels(cr.GetNamespace(), cr.GetName()),
		Annotations:     map[string]string{revision.SealAnnotation: rolloutrecord.Seal(data, cr.GetName(), key)},
		OwnerReferences: []metav1.OwnerReference{apply.OwnerOf(cr).Reference()},
	}
	s.Places.AddLabels(desired.Labels, record.Place)
	if err := s.write(ctx, desired, extras); err != nil {
		return fmt.Errorf("write the rollout record in ConfigMap %s: %w", desired.Name, err)
	}
	s.Places.Stored(client.ObjectKeyFromObject(cr), record.Place)
	stored.loaded, stored.current = true, true
	stored.record, stored.version, stored.key = record, desired.ResourceVersion, key
	return nil
}

// presentVersion returns the resourceVersion of the record's ConfigMap, or "" if the ConfigMap does not exist. written
// is the version that this process knows. The function fails if the ConfigMap belongs to a user.
func (s *Stager) presentVersion(ctx context.Context, in kind.Staging, written string) (string, error) {
	cached, err := s.cachedVersion(ctx, in.Resource)
	if err != nil || cached == written {
		return written, err
	}
	if order, err := resourceversion.CompareResourceVersion(cached, written); err == nil && order < 0 {
		return written, nil // The cache is behind.
	}
	live := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: revision.ConfigMap}}
	err = s.Live.Get(ctx, recordKey(in.Resource), live)
	isOurs := live.Labels[datapower.ManagedByLabel] == datapower.OperatorName ||
		metav1.IsControlledBy(live, in.Resource)
	switch {
	case client.IgnoreNotFound(err) != nil:
		return "", err
	case err == nil && live.ResourceVersion == written:
		return written, nil
	case err == nil && !isOurs:
		return "", fmt.Errorf("%w (delete or rename it, or rename the resource)", apply.ErrForeign)
	}
	return live.ResourceVersion, in.Exists() // The write gives the ConfigMap its owner reference back.
}

// write creates the ConfigMap, or patches the version that desired names. A patch leaves the common metadata alone.
func (s *Stager) write(ctx context.Context, desired *corev1.ConfigMap, extras Extras) error {
	var err error
	if owner := client.FieldOwner(apply.FieldManager); desired.ResourceVersion != "" {
		err = s.Writer.Patch(ctx, desired, client.Merge, owner)
	} else if err = extras.AddMetadata(desired); err == nil {
		err = s.Writer.Create(ctx, desired, owner)
	}
	if apierrors.IsAlreadyExists(err) || apierrors.IsNotFound(err) { // The cache is behind.
		return apierrors.NewConflict(corev1.Resource("configmaps"), desired.Name, err)
	}
	return err
}
