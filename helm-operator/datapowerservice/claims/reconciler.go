package claims

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	expiring "k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

var claimGVK = corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim")

// Reconciler sets the owner references of claims and generated Secrets as their services ask for. It reads both from a
// cache, and sends no requests while the references are correct.
type Reconciler struct {
	// Record, unless nil, returns the rollout record of the service that is being reconciled. It sends no request.
	Record func(metav1.Object) rolloutrecord.Record

	cache  client.Reader
	live   client.Reader
	writer client.Writer
	config *config.Service
	// attempts are the expansions that were refused a moment ago, and refusals has the API server's reasons.
	attempts, refusals *expiring.Expiring
	// admitted has the UIDs of the new services that may create their claims. admission orders these decisions.
	admitted  *expiring.Expiring
	admission sync.Mutex
}

// New returns a Reconciler. It reads the storage of a service from the effective spec.
func New(c, live client.Reader, writer client.Writer, values map[string]any, overrides *config.Overrides) *Reconciler {
	return &Reconciler{
		cache: c, live: live, writer: writer, config: &config.Service{Values: values, Overrides: overrides},
		attempts: expiring.NewExpiring(), refusals: expiring.NewExpiring(), admitted: expiring.NewExpiring(),
	}
}

// Watches implements [kind.Kind.Watches] for the PVCs.
func (r *Reconciler) Watches() []kind.Watch {
	return []kind.Watch{{Object: &corev1.PersistentVolumeClaim{}, Requests: r.requests}}
}

// isListed reports whether the cache has the claims of a namespace. A read would otherwise block. The watch is not
// required, because services without volumes must also run if the operator lacks the permission for claims.
func (r *Reconciler) isListed(ctx context.Context, namespace string) bool {
	if _, isCache := r.cache.(cache.Cache); !isCache { // A plan reads from the API server.
		return true
	}
	expired, cancel := context.WithTimeout(ctx, 0) // The cache uses the context only to wait for its first list.
	defer cancel()
	_, err := r.claims(expired, namespace)
	return !apierrors.IsTimeout(err)
}

// requests returns the service of a claim that was created or deleted, or whose owners, labels or size changed. It finds the service by
// the label that Kubernetes copies from the StatefulSet's selector. If that label is missing or has changed, the
// request has no name, and so stands for all services of the namespace.
func (r *Reconciler) requests(before, after client.Object) []reconcile.Request {
	claim := after
	switch {
	case after == nil:
		claim = before
	case before != nil && reflect.DeepEqual(before.GetOwnerReferences(), after.GetOwnerReferences()) && !resized(before, after):
		return nil
	}
	name := claim.GetLabels()[datapower.ServiceLabel]
	switch {
	case before != nil && before.GetLabels()[datapower.ServiceLabel] != name:
		name = ""
	case name == "" && !claimName.MatchString(claim.GetName()):
		return possibleUsers(claim)
	}
	return []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: claim.GetNamespace(), Name: name}}}
}

// possibleUsers returns the services that could use a claim of a template that another operator has named. The name of
// such a service follows one of the dashes.
func possibleUsers(claim client.Object) (users []reconcile.Request) {
	rest, _, _ := strings.CutLast(claim.GetName(), "-")
	for at, character := range rest {
		if name := rest[at+1:]; character == '-' && name != "" && TemplateOf(claim.GetName(), name) != "" {
			users = append(users, reconcile.Request{Namespace: claim.GetNamespace(), Name: name})
		}
	}
	return users
}

// resized reports whether the update of a claim matters to [Reconciler.Compare].
func resized(before, after client.Object) bool {
	was, _ := before.(*corev1.PersistentVolumeClaim)
	is, _ := after.(*corev1.PersistentVolumeClaim)
	return was != nil && is != nil && (!maps.Equal(was.Labels, is.Labels) ||
		!reflect.DeepEqual(was.Spec, is.Spec) || !reflect.DeepEqual(was.Status, is.Status))
}

// BeforeApply corrects the owners of the claims and of the generated Secrets. [Reconciler.Check] must have passed.
func (r *Reconciler) BeforeApply(ctx context.Context, cr *unstructured.Unstructured) error {
	s, err := r.service(ctx, cr)
	if err != nil || !r.isListed(ctx, cr.GetNamespace()) {
		return err
	}
	claims, err := r.cached(ctx, cr.GetNamespace())
	if err != nil {
		return err
	}
	d := decide(s, claims, true)
	if len(d.changes) > 0 {
		var set *unstructured.Unstructured
		if set, s.taken, err = r.statefulSet(ctx, cr); err != nil {
			return err
		}
		if s.deleted, err = r.isDeleted(ctx, cr); err != nil {
			return err
		}
		d = decide(s, claims, set == nil || retains(set))
	}
	if err := r.releaseSecretsBefore(ctx, cr, s, claims, d.changes); err != nil {
		return err
	}
	if err := r.write(ctx, claimGVK, d.changes); err != nil {
		return err
	}
	return r.updateUnnamedSecrets(ctx, cr, s, claims)
}

// Retain removes the service's owner reference from the claims and the generated Secrets that must outlive the service.
// It adds no reference, so it can only keep data, and may run during a pause.
func (r *Reconciler) Retain(ctx context.Context, cr *unstructured.Unstructured) error {
	s, err := r.service(ctx, cr)
	if err != nil || !r.isListed(ctx, cr.GetNamespace()) {
		return err // Once the claims are listed, their events start another reconcile.
	}
	s.inactive = true
	secrets, err := r.secrets(ctx, cr, s)
	if err != nil {
		return err
	}
	claims, err := r.cached(ctx, cr.GetNamespace())
	if err != nil {
		return err
	}
	hasChanges := len(decide(s, claims, false).changes)+len(decideSecrets(s, secrets, claims)) > 0
	if !hasChanges {
		return nil
	}
	// The cache may lack a reference that was added a moment ago, and nothing would give the Secrets their owner back.
	if claims, err = List(ctx, r.live, cr.GetNamespace()); err != nil {
		return err
	}
	secretsErr := r.write(ctx, secretGVK, decideSecrets(s, secrets, claims))
	return errors.Join(secretsErr, r.write(ctx, claimGVK, decide(s, claims, false).changes))
}

// isDeleted reads from the API server whether the service is deleted or being deleted. `kubectl delete
// --cascade=orphan` removes the service from its claims, and the event for the claims may arrive before that for the
// service.
func (r *Reconciler) isDeleted(ctx context.Context, cr *unstructured.Unstructured) (bool, error) {
	live := &metav1.PartialObjectMetadata{}
	live.SetGroupVersionKind(cr.GroupVersionKind())
	if err := r.live.Get(ctx, client.ObjectKeyFromObject(cr), live); client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("read the service again: %w", err)
	}
	return live.GetUID() != cr.GetUID() || !live.GetDeletionTimestamp().IsZero(), nil
}

// BeforeDelete implements [kind.Kind.BeforeDelete].
// It reads claims from the API server while the StatefulSet exists or when
// the service is being deleted: the cache could lack a new owner reference that would delete a claim.
func (r *Reconciler) BeforeDelete(ctx context.Context, cr *unstructured.Unstructured) (bool, error) {
	s, err := r.service(ctx, cr)
	if err != nil || !s.keepsAny() {
		return err == nil, err
	}
	// Only the StatefulSet shows which user wrote the volumes of an older operator.
	users := Users{Cached: r.cache, Live: r.live, Writer: r.writer}
	if _, err := users.record(ctx, cr.GetNamespace(), s); err != nil {
		return false, err
	}
	var set *unstructured.Unstructured
	if set, s.taken, err = r.statefulSet(ctx, cr); err != nil {
		return false, err
	}
	released := set == nil || retains(set) && observed(set)
	var claims []metav1.PartialObjectMetadata
	if set == nil && !s.deleted {
		claims, err = r.cached(ctx, cr.GetNamespace())
	} else {
		claims, err = List(ctx, r.live, cr.GetNamespace())
	}
	if err != nil {
		return false, err
	}
	changes := decide(s, claims, released).changes
	if err := r.releaseSecretsBefore(ctx, cr, s, claims, changes); err != nil {
		return false, err
	}
	if err := r.write(ctx, claimGVK, changes); err != nil {
		return false, err
	}
	secrets, err := r.secrets(ctx, cr, s)
	if err != nil {
		return false, err
	}
	if err := r.writeSecrets(ctx, cr, decideSecrets(s, secrets, claims)); err != nil {
		return false, err
	}
	if set != nil && !retains(set) {
		return false, r.retain(ctx, set)
	}
	return released, nil
}

// service reads the storage of the custom resource that is being reconciled.
func (r *Reconciler) service(ctx context.Context, cr *unstructured.Unstructured) (service, error) {
	return r.serviceWith(cr, r.recordOf(cr), r.listed(ctx, cr.GetNamespace()))
}

func (r *Reconciler) recordOf(cr metav1.Object) rolloutrecord.Record {
	if r.Record == nil {
		return rolloutrecord.Record{}
	}
	return r.Record(cr)
}

// listed returns the claims that the cache has now. It does not wait for the first list.
func (r *Reconciler) listed(ctx context.Context, namespace string) Lister {
	return func() ([]metav1.PartialObjectMetadata, error) {
		if r.cache == nil || !r.isListed(ctx, namespace) {
			return nil, nil
		}
		return r.cached(ctx, namespace)
	}
}

// serviceWith reads the storage of a custom resource. It ignores a contradiction among marked PVCs, because the
// chart's values report that.
func (r *Reconciler) serviceWith(
	cr *unstructured.Unstructured, record rolloutrecord.Record, list Lister,
) (service, error) {
	stored, _ := cr.Object["spec"].(map[string]any)
	merged, err := r.config.EffectiveSpec(stored)
	if err != nil {
		return service{}, fmt.Errorf("read storage: %w", err)
	}
	deletions := deletionsOf(merged["storage"])
	paths := slices.Sorted(maps.Keys(deletions))
	names, err := NamesOf(cr.GetName(), paths, record, list)
	if _, isContradiction := errors.AsType[*kind.BlockedError](err); err != nil && !isContradiction {
		return service{}, err
	}
	s := service{
		name: cr.GetName(), uid: cr.GetUID(), deleted: !cr.GetDeletionTimestamp().IsZero(),
		paths: paths, names: names, deletes: map[string]bool{}, storage: storageOf(merged["storage"], names),
	}
	for path, deletes := range deletions {
		s.deletes[names.Of(path)] = deletes
	}
	return s, nil
}

// claims lists the cached claims of a namespace. They are shared and must not be changed.
func (r *Reconciler) claims(ctx context.Context, namespace string) ([]corev1.PersistentVolumeClaim, error) {
	found := &corev1.PersistentVolumeClaimList{}
	if err := r.cache.List(ctx, found, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list claims: %w", err)
	}
	return found.Items, nil
}

// cached returns the metadata of [Reconciler.claims].
func (r *Reconciler) cached(ctx context.Context, namespace string) ([]metav1.PartialObjectMetadata, error) {
	claims, err := r.claims(ctx, namespace)
	return MetadataOf(claims), err
}

// MetadataOf returns the metadata of some claims. The result shares their maps.
func MetadataOf(claims []corev1.PersistentVolumeClaim) []metav1.PartialObjectMetadata {
	found := make([]metav1.PartialObjectMetadata, len(claims))
	for i := range claims {
		found[i].ObjectMeta = claims[i].ObjectMeta
	}
	return found
}

// List returns the metadata of all claims of a namespace.
func List(ctx context.Context, from client.Reader, namespace string) ([]metav1.PartialObjectMetadata, error) {
	found := &metav1.PartialObjectMetadataList{}
	found.SetGroupVersionKind(claimGVK.GroupVersion().WithKind(claimGVK.Kind + "List"))
	if err := from.List(ctx, found, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("list claims: %w", err)
	}
	return found.Items, nil
}

// statefulSet reads the service's StatefulSet from the API server. It returns nil when the service has none; taken then
// says whether another controller owns a StatefulSet of this name.
func (r *Reconciler) statefulSet(ctx context.Context, cr *unstructured.Unstructured) (set *unstructured.Unstructured, taken bool, err error) {
	set = &unstructured.Unstructured{}
	set.SetGroupVersionKind(statefulSetGVK)
	if err := r.live.Get(ctx, client.ObjectKeyFromObject(cr), set); err != nil {
		if client.IgnoreNotFound(err) == nil {
			return nil, false, nil
		}
		return nil, false, fmt.Errorf("read StatefulSet %s: %w", cr.GetName(), err)
	}
	if !metav1.IsControlledBy(set, cr) && set.GetLabels()[apply.OwnerUIDLabel] != string(cr.GetUID()) {
		return nil, true, nil
	}
	return set, false, nil
}

// retains reports whether Kubernetes keeps the claims when the StatefulSet is deleted. Kubernetes writes no references
// for a StatefulSet that is being deleted.
func retains(set *unstructured.Unstructured) bool {
	policy, _, _ := unstructured.NestedString(set.Object, "spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted")
	return policy != "Delete" || !set.GetDeletionTimestamp().IsZero()
}

// observed reports whether the StatefulSet controller has processed the latest generation.
func observed(set *unstructured.Unstructured) bool {
	generation, _, _ := unstructured.NestedInt64(set.Object, "status", "observedGeneration")
	return generation >= set.GetGeneration() || !set.GetDeletionTimestamp().IsZero()
}

// retain changes the retention policy of a StatefulSet from an older operator, just before it is deleted.
func (r *Reconciler) retain(ctx context.Context, set *unstructured.Unstructured) error {
	patch := fmt.Sprintf(`{"metadata":{"uid":%q},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain"}}}`, set.GetUID())
	err := r.writer.Patch(ctx, set, client.RawPatch(types.MergePatchType, []byte(patch)), client.FieldOwner(datapower.HelmFieldManager))
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("make StatefulSet %s keep its claims: %w", set.GetName(), err)
	}
	return nil
}

// write changes single owner references. It preserves those of other writers, even when they change at the same time.
func (r *Reconciler) write(ctx context.Context, kind schema.GroupVersionKind, changes []change) error {
	noun := "claim"
	if kind == secretGVK {
		noun = "Secret"
	}
	for _, c := range changes {
		name := c.object.Name
		patch, err := c.patch()
		if err != nil {
			return err
		}
		object := &metav1.PartialObjectMetadata{
			ObjectMeta: metav1.ObjectMeta{Namespace: c.object.Namespace, Name: name},
		}
		object.SetGroupVersionKind(kind)
		err = r.writer.Patch(ctx, object, patch, client.FieldOwner(datapower.HelmFieldManager))
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("change the owners of %s %s: %w", noun, name, err)
		}
		log.FromContext(ctx).Info("changed the owners or labels of a "+noun,
			strings.ToLower(noun), name, "added", len(c.add), "removed", len(c.remove))
	}
	return nil
}

// patch includes the object's UID, so that the patch fails for a new object of the same name.
func (c change) patch() (client.Patch, error) {
	var references []any
	for _, ref := range c.add {
		references = append(references, ref)
	}
	for _, uid := range c.remove {
		references = append(references, map[string]any{"$patch": "delete", "uid": uid})
	}
	metadata := map[string]any{"uid": c.object.UID}
	if len(references) > 0 {
		metadata["ownerReferences"] = references
	}
	if len(c.labels) > 0 {
		metadata["labels"] = c.labels
	}
	data, err := json.Marshal(map[string]any{"metadata": metadata})
	if err != nil {
		return nil, fmt.Errorf("encode the owners of %s: %w", c.object.Name, err)
	}
	return client.RawPatch(types.StrategicMergePatchType, data), nil
}
