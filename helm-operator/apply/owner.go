package apply

import (
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

const (
	// FieldManager owns the fields of rendered objects.
	FieldManager = "datapower-helm-operator"
	// OwnerUIDLabel holds the UID of the custom resource that owns a rendered object. Caches select by it.
	OwnerUIDLabel = "helm.sdk.operatorframework.io/owner-uid"
	// NameHashLabel holds a hash of an object's own name. A restore from a backup keeps the name, and a copy does not.
	// It is a label, because `kubectl expose` copies no annotations.
	NameHashLabel = "helm.sdk.operatorframework.io/name-hash"
	// KeepAnnotation has the value [Keep] on each rendered object, so that no Helm command deletes the object.
	KeepAnnotation = "helm.sh/resource-policy"
	// Keep is the value of [KeepAnnotation].
	Keep = "keep"
)

var (
	// ErrForeign is returned for an existing object that does not belong to the custom resource. The object stays
	// unchanged.
	ErrForeign = errors.New("object exists and does not belong to this resource")
	// ErrFormerOwner is returned for an object that is being deleted with a former custom resource of the same name.
	ErrFormerOwner = errors.New("object of a deleted resource of the same name is still being deleted")
	// ErrOutside is returned for an object that the chart renders into another namespace.
	ErrOutside = errors.New("object is outside of the resource's namespace")
)

// Owner is the custom resource that owns the objects.
type Owner struct {
	schema.GroupVersionKind
	Namespace string
	Name      string
	UID       types.UID
}

// OwnerOf returns the Owner for a custom resource.
func OwnerOf(cr *unstructured.Unstructured) Owner {
	return Owner{GroupVersionKind: cr.GroupVersionKind(), Namespace: cr.GetNamespace(), Name: cr.GetName(), UID: cr.GetUID()}
}

// Reference returns the controller owner reference for the owner's objects.
func (o Owner) Reference() metav1.OwnerReference {
	yes := true
	return metav1.OwnerReference{
		APIVersion: o.GroupVersion().String(), Kind: o.Kind, Name: o.Name, UID: o.UID,
		Controller: &yes, BlockOwnerDeletion: &yes,
	}
}

// Label adds the owner's label and reference, the [NameHashLabel] and the [KeepAnnotation] to an object.
func (o Owner) Label(u *unstructured.Unstructured) {
	marks := labels.Set{OwnerUIDLabel: string(o.UID), NameHashLabel: datapower.ShortHash(u.GetName())}
	u.SetLabels(labels.Merge(u.GetLabels(), marks))
	u.SetAnnotations(labels.Merge(u.GetAnnotations(), labels.Set{KeepAnnotation: Keep}))
	u.SetOwnerReferences(append(u.GetOwnerReferences(), o.Reference()))
}

// Unlabel removes what [Owner.Label] has added. The object then belongs to the user.
func (o Owner) Unlabel(u *unstructured.Unstructured) {
	unstructured.RemoveNestedField(u.Object, "metadata", "labels", OwnerUIDLabel)
	unstructured.RemoveNestedField(u.Object, "metadata", "labels", NameHashLabel)
	unstructured.RemoveNestedField(u.Object, "metadata", "annotations", KeepAnnotation)
	isOwner := func(ref metav1.OwnerReference) bool { return ref.UID == o.UID }
	u.SetOwnerReferences(slices.DeleteFunc(u.GetOwnerReferences(), isOwner))
}

// Owns reports whether an object has the owner's label and controller reference, and is not a copy.
func (o Owner) Owns(m metav1.Object) bool {
	return RelationOf(m, o.UID) == Ours && labelOf(m, OwnerUIDLabel) == string(o.UID)
}

// MayWrite returns nil for an object of the owner. It also accepts an object that lost its owner reference, because it
// was restored from a backup or orphaned by `kubectl delete --cascade=orphan`. Only a user who may write the object can
// bring it into this state.
func (o Owner) MayWrite(live client.Object) error {
	ref := RefOf(live)
	switch RelationOf(live, o.UID) {
	case Ours, Orphan:
		return nil
	case Copy:
		return fmt.Errorf("%w: %s (it has the labels of another object: delete or rename it, or rename the resource)",
			ErrForeign, ref)
	case Foreign:
	}
	if c := metav1.GetControllerOf(live); c != nil {
		gv, err := schema.ParseGroupVersion(c.APIVersion)
		isOfOurKind := err == nil && gv.Group == o.Group && c.Kind == o.Kind
		if isOfOurKind && c.Name == o.Name {
			return fmt.Errorf("%w: %s", ErrFormerOwner, ref)
		}
		return fmt.Errorf("%w: %s (its owner is %s %s)", ErrForeign, ref, c.Kind, c.Name)
	}
	if slices.ContainsFunc(live.GetManagedFields(), applied) { // The object has lost its label too.
		return nil
	}
	return fmt.Errorf("%w: %s (delete or rename it, or rename the resource)", ErrForeign, ref)
}

// mayTakeOver refuses a clients' Service that another program has created for the owner. An apply leaves that program's
// fields in place, so clients could get no address, or pods that are not ready. The Service of the owner's own Helm
// release came from the same chart.
func (o Owner) mayTakeOver(rendered, live *unstructured.Unstructured) error {
	address, _, _ := unstructured.NestedString(rendered.Object, "spec", "clusterIP")
	isForClients := RefOf(rendered).GroupKind == schema.GroupKind{Kind: "Service"} && address != corev1.ClusterIPNone
	isOfRelease := live.GetAnnotations()["meta.helm.sh/release-name"] == o.Name
	isOurs := isOfRelease || IsRendered(live) || slices.ContainsFunc(live.GetManagedFields(), applied)
	if !isForClients || isOurs {
		return nil
	}
	const advice = "another operator has created it; if nothing uses it, run: kubectl delete service"
	return fmt.Errorf("%w: %s: "+advice+" %s -n %s", ErrForeign, RefOf(live), live.GetName(), o.Namespace)
}

// applied reports whether this package applied the managed fields.
func applied(mf metav1.ManagedFieldsEntry) bool {
	return mf.Manager == FieldManager && mf.Operation == metav1.ManagedFieldsOperationApply
}
