package store

import (
	"context"
	"crypto/hmac"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

var (
	errNotReproduced    = errors.New("the same inputs gave another revision")
	errCreatedMeanwhile = errors.New("another writer has created the object in the meantime")
)

// Write creates the missing objects of the desired revision.
func (s *Store) Write(ctx context.Context, in Service) error {
	w := s.writerFor(in)
	for _, ref := range in.Desired.Refs {
		if err := w.ensure(ctx, ref); err != nil {
			w.lacksRoom = ref.Kind == revision.ConfigMap && exceedsQuota(err)
			return fmt.Errorf("store the revision: %w", err)
		}
	}
	w.isWritten = true
	return nil
}

// exceedsQuota reports whether a ResourceQuota has refused a write. Kubernetes gives that refusal no cause of its own.
func exceedsQuota(err error) bool {
	return apierrors.IsForbidden(err) && strings.Contains(err.Error(), "exceeded quota")
}

// revisionWriter writes the objects of one service.
type revisionWriter struct {
	*Store
	Service
	state *Cache
	owner apply.Owner
}

func (s *Store) writerFor(in Service) revisionWriter {
	return revisionWriter{Store: s, Service: in, state: s.cache(), owner: apply.OwnerOf(in.Resource)}
}

func (w revisionWriter) key(name string) client.ObjectKey {
	return client.ObjectKey{Namespace: w.owner.Namespace, Name: name}
}

func (w revisionWriter) labels() map[string]string {
	labels := datapower.Labels(w.owner.Namespace, w.owner.Name)
	labels[revision.Label], labels[apply.OwnerUIDLabel] = "true", string(w.owner.UID)
	return labels
}

// intact reports whether an object has the owner and the labels by which it is found.
func (w revisionWriter) intact(object metav1.Object) bool {
	labels := object.GetLabels()
	return w.owner.Owns(object) && labels[revision.Label] != "" && labels[datapower.ServiceLabel] == w.owner.Name
}

// ensure costs one request for a new object, and none for a verified one.
func (w revisionWriter) ensure(ctx context.Context, ref revision.Ref) error {
	cached := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: ref.Kind}}
	uid, verified := w.state.verified[ref]
	switch err := w.Cached.Get(ctx, w.key(ref.Name), cached); {
	case client.IgnoreNotFound(err) != nil:
		return err
	case err == nil && verified && cached.UID == uid && w.intact(cached):
		return nil
	case err != nil && !verified:
		if err := w.create(ctx, ref); !apierrors.IsAlreadyExists(err) {
			return err
		}
	}
	switch live, sealed, err := w.read(ctx, w.Desired.Packer, ref); {
	case apierrors.IsNotFound(err):
	case err != nil:
		return err
	case sealed:
		return w.claim(ctx, ref, live)
	default:
		if err := w.discard(ctx, ref, live); err != nil {
			return err
		}
	}
	if err := w.create(ctx, ref); !apierrors.IsAlreadyExists(err) {
		return err
	}
	return apierrors.NewConflict(schema.GroupResource{Resource: ref.Kind}, ref.Name, errCreatedMeanwhile)
}

func (w revisionWriter) create(ctx context.Context, ref revision.Ref) error {
	if err := w.Exists(); err != nil {
		return err
	}
	objects, err := w.Desired.Objects(ctx)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(objects, func(o revision.Object) bool { return o.Ref == ref })
	if at < 0 {
		return fmt.Errorf("%w, without %s", errNotReproduced, ref)
	}
	object := immutable(objects[at], metav1.ObjectMeta{
		Namespace: w.owner.Namespace, Name: ref.Name, Labels: w.labels(),
		Annotations:     map[string]string{revision.SealAnnotation: w.Desired.Packer.Seal(objects[at])},
		OwnerReferences: []metav1.OwnerReference{w.owner.Reference()},
	})
	if role := objects[at].Role; role != "" {
		object.GetLabels()[revision.RoleLabel] = role
	}
	if err := w.AddMetadata(object); err != nil {
		return err
	}
	if err := w.Writer.Create(ctx, object, client.FieldOwner(apply.FieldManager)); err != nil {
		return err
	}
	w.state.verified[ref] = object.GetUID()
	return nil
}

func immutable(o revision.Object, meta metav1.ObjectMeta) client.Object {
	if o.Kind == revision.Secret {
		return &corev1.Secret{ObjectMeta: meta, Immutable: new(true), Data: o.Data}
	}
	return &corev1.ConfigMap{ObjectMeta: meta, Immutable: new(true), BinaryData: o.Data}
}

// isUnwritable reports whether an object cannot be written until a user or another controller acts.
func isUnwritable(err error) bool { return apply.Refused(err) || errors.Is(err, apply.ErrFormerOwner) }

// claim gives a sealed object that was orphaned or restored its owner back.
func (w revisionWriter) claim(ctx context.Context, ref revision.Ref, live *metav1.PartialObjectMetadata) error {
	if err := w.owner.MayWrite(live); err != nil {
		return err
	}
	if !w.intact(live) {
		if err := w.Exists(); err != nil {
			return err
		}
		patch := client.MergeFromWithOptions(live.DeepCopy(), client.MergeFromWithOptimisticLock{})
		live.Labels = labels.Merge(live.Labels, w.labels())
		isOwner := func(r metav1.OwnerReference) bool { return r.UID == w.owner.UID }
		others := slices.DeleteFunc(live.OwnerReferences, isOwner)
		live.SetOwnerReferences(append(others, w.owner.Reference()))
		if err := w.Writer.Patch(ctx, live, patch, client.FieldOwner(apply.FieldManager)); err != nil {
			return err
		}
	}
	w.state.verified[ref] = live.UID
	return nil
}

// read returns the metadata of an object, and whether it is immutable and has the seal of its content. A tenant can
// forge labels and owner references, so only the seal shows that the operator stored an object.
func (w revisionWriter) read(
	ctx context.Context, packer revision.Packer, ref revision.Ref,
) (m *metav1.PartialObjectMetadata, sealed bool, err error) {
	m = &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: ref.Kind}}
	object := revision.Object{Ref: ref}
	var isImmutable *bool
	if ref.Kind == revision.Secret {
		secret := &corev1.Secret{}
		err = w.Live.Get(ctx, w.key(ref.Name), secret)
		m.ObjectMeta, object.Data, isImmutable = secret.ObjectMeta, secret.Data, secret.Immutable
	} else {
		configMap := &corev1.ConfigMap{}
		err = w.Live.Get(ctx, w.key(ref.Name), configMap)
		m.ObjectMeta, object.Data, isImmutable = configMap.ObjectMeta, revision.DataOf(configMap), configMap.Immutable
	}
	hasSeal := hmac.Equal([]byte(packer.Seal(object)), []byte(m.Annotations[revision.SealAnnotation]))
	return m, ptr.Deref(isImmutable, false) && hasSeal, err
}
