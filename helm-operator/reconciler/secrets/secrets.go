// Package secrets creates the generated Secrets of a custom resource, and restores deleted ones.
package secrets

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/program/certs"
)

// generatedLength gives 120 random bits. DataPower accepts no longer passphrase.
const generatedLength = 24

// maxCreated is the number of Secrets that one reconcile creates before it gives way to other custom resources.
const maxCreated = 100

// Keeper keeps the generated Secrets of one custom resource during one reconcile.
type Keeper struct {
	Client     client.Writer
	Resource   *unstructured.Unstructured
	References *references.Reader
	// Restore returns the former data of missing Secrets. It is the step of that name in a kind's run.
	Restore func(ctx context.Context, missing []string) (map[string]map[string][]byte, error)
	Exists  kind.ExistenceCheck
	Event   func(eventType, reason, action, note string)
	// AddMetadata adds the user's labels and annotations to a new Secret.
	AddMetadata func(metav1.Object) error
}

// Ensure creates the missing Secrets. It never changes the data of an existing Secret.
func (k Keeper) Ensure(ctx context.Context, generated []kind.GeneratedSecret) error {
	var missing []kind.GeneratedSecret
	for _, g := range generated {
		ref := kind.Reference{GroupVersionKind: corev1.SchemeGroupVersion.WithKind("Secret"), Name: g.Name}
		found, err := k.References.Metadata(ctx, ref, k.Resource.GetNamespace())
		switch {
		case err != nil:
			return err
		case found == nil:
			missing = append(missing, g)
		case apply.IsCopy(found) && !g.Outlives: // The user has provided the Secret, so it gets no owner.
		case found.Labels[apply.OwnerUIDLabel] != "" && metav1.IsControlledBy(found, k.Resource) == g.Outlives:
			if err := k.changeOwner(ctx, found, g.Outlives); err != nil {
				return fmt.Errorf("keep generated Secret %s: %w", g.Name, err)
			}
		}
	}
	if len(missing) > maxCreated {
		return cmp.Or(k.createMissing(ctx, missing[:maxCreated]), kind.ErrBusy)
	}
	return k.createMissing(ctx, missing)
}

// createMissing restores the Secrets of which the store has a copy. It gives the others new content, unless the store
// objects.
func (k Keeper) createMissing(ctx context.Context, missing []kind.GeneratedSecret) error {
	var copies map[string]map[string][]byte
	var objection error
	if len(missing) > 0 {
		var names []string
		for _, g := range missing {
			names = append(names, g.Name)
		}
		copies, objection = k.Restore(ctx, names)
	}
	for _, g := range missing {
		if copies[g.Name] == nil && objectsTo(objection, g.Name) {
			continue
		}
		if err := k.createGenerated(ctx, g, copies[g.Name]); err != nil {
			return fmt.Errorf("keep generated Secret %s: %w", g.Name, err)
		}
	}
	return objection
}

// objectsTo reports whether an error of [Keeper.Restore] forbids new content for a Secret.
func objectsTo(objection error, name string) bool {
	if lost, ok := errors.AsType[*kind.LostError](objection); ok {
		return slices.Contains(lost.Names, name)
	}
	return objection != nil
}

// createGenerated creates a Secret with its former data, or with new data if former is nil.
func (k Keeper) createGenerated(ctx context.Context, g kind.GeneratedSecret, former map[string][]byte) (err error) {
	s := &corev1.Secret{Data: former, ObjectMeta: metav1.ObjectMeta{
		Name: g.Name, Namespace: k.Resource.GetNamespace(),
		Labels: map[string]string{
			apply.OwnerUIDLabel: string(k.Resource.GetUID()), apply.NameHashLabel: datapower.ShortHash(g.Name),
		},
	}}
	if err := k.AddMetadata(s); err != nil {
		return err
	}
	if former == nil {
		if s.Data, err = k.newData(g); err != nil {
			return err
		}
	}
	if g.Certificate {
		s.Type = corev1.SecretTypeTLS
	}
	if !g.Outlives {
		s.OwnerReferences = []metav1.OwnerReference{apply.OwnerOf(k.Resource).Reference()}
	}
	switch err := k.Client.Create(ctx, s, client.FieldOwner(apply.FieldManager)); {
	case err != nil:
		return client.IgnoreAlreadyExists(err) // The cache lags, or the user has provided the Secret.
	case former == nil:
		k.Event(corev1.EventTypeNormal, datapower.ReasonSecretGenerated, "Generate "+g.Name, "created Secret "+g.Name)
		return k.References.Created(s)
	default:
		k.Event(corev1.EventTypeWarning, datapower.ReasonSecretRestored, "Restore "+g.Name,
			"Secret "+g.Name+" was missing, and the operator has restored its former content")
	}
	return nil
}

// newData returns random text or a new certificate.
func (k Keeper) newData(g kind.GeneratedSecret) (map[string][]byte, error) {
	if !g.Certificate {
		return map[string][]byte{g.Key: []byte(rand.Text()[:generatedLength])}, nil
	}
	pair, ca, err := certs.NewPeerCertificate(k.Resource.GetName(), time.Now())
	if err != nil {
		return nil, err
	}
	return map[string][]byte{corev1.TLSCertKey: pair.Cert, corev1.TLSPrivateKeyKey: pair.Key, "ca.crt": ca}, nil
}

// changeOwner adds or removes the owner reference of a generated Secret, so that the Secret is deleted with the
// resource or outlives it. It leaves Secrets of other controllers alone. found is cached metadata, so that the operator
// reads no Secret's content.
func (k Keeper) changeOwner(ctx context.Context, found *metav1.PartialObjectMetadata, outlives bool) error {
	if controller := metav1.GetControllerOf(found); controller != nil && controller.UID != k.Resource.GetUID() {
		return nil
	}
	changed := found.DeepCopy()
	changed.OwnerReferences = slices.DeleteFunc(changed.OwnerReferences, func(r metav1.OwnerReference) bool {
		return r.UID == k.Resource.GetUID()
	})
	if !outlives {
		if err := k.Exists(); err != nil {
			return err
		}
		changed.OwnerReferences = append(changed.OwnerReferences, apply.OwnerOf(k.Resource).Reference())
	}
	patch := client.MergeFromWithOptions(found, client.MergeFromWithOptimisticLock{})
	err := k.Client.Patch(ctx, changed, patch, client.FieldOwner(apply.FieldManager))
	if outlives && apierrors.IsConflict(err) {
		return nil // The kind may have just removed the reference. The Secret's event starts another reconcile.
	}
	return client.IgnoreNotFound(err)
}
