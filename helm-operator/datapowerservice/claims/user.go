package claims

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Pods without a revision ran as user 101, and wrote folders that no other user may change. A gateway that runs as the
// image's user would fail on storage that ignores fsGroup, such as NFS. The operator cannot detect such storage.
const (
	// userLabel on a PVC names the user that wrote its files. The label outlasts the StatefulSet and the service.
	userLabel  = "datapower.ibm.com/volume-user"
	legacyUser = "101"
)

// Users finds out which user wrote the files on the PVCs of a service.
type Users struct {
	Cached, Live client.Reader
	Writer       client.Writer
}

// RecordLegacy reports whether user 101 writes the volumes of a service. If so, it labels each PVC with that user.
func (u Users) RecordLegacy(ctx context.Context, svc *v1beta3.DataPowerService, names Names) (bool, error) {
	return u.record(ctx, svc.Namespace, serviceOf(svc, names))
}

// HasLegacyLabel reports whether one of these PVCs belongs to the service and is labelled with user 101.
func HasLegacyLabel(svc *v1beta3.DataPowerService, names Names, claims []metav1.PartialObjectMetadata) bool {
	s := serviceOf(svc, names)
	return slices.ContainsFunc(claims, func(claim metav1.PartialObjectMetadata) bool {
		return s.uses(&claim) && claim.GetLabels()[userLabel] == legacyUser
	})
}

// serviceOf returns the name and the claim templates of a service.
func serviceOf(svc *v1beta3.DataPowerService, names Names) service {
	s := service{name: svc.Name, deletes: map[string]bool{}}
	for _, storage := range svc.Spec.Storage {
		if storage.Type == v1beta3.StorageTypePersistent {
			s.deletes[names.Of(storage.Path)] = ptr.Deref(storage.DeleteClaim, false)
		}
	}
	return s
}

// uses reports whether a PVC holds files of the service's gateways. Kubernetes adds the service's label only to the
// PVCs that it creates, so a PVC that a user has created is found by its name.
func (s service) uses(claim metav1.Object) bool {
	_, named := s.templateOf(claim.GetName())
	return named || claim.GetLabels()[datapower.ServiceLabel] == s.name || markedService(claim) == s.name
}

func (u Users) record(ctx context.Context, namespace string, s service) (bool, error) {
	all := &corev1.PersistentVolumeClaimList{}
	err := u.Cached.List(ctx, all, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)
	if err != nil {
		return false, fmt.Errorf("list the PVCs: %w", err)
	}
	users, unlabelled := sets.New[string](), []string{}
	for i := range all.Items {
		claim := &all.Items[i]
		switch user := claim.Labels[userLabel]; {
		case !s.uses(claim):
		case user == "":
			unlabelled = append(unlabelled, claim.Name)
		default:
			users.Insert(user)
		}
	}
	legacy := users.Has(legacyUser)
	if len(users) == 0 && len(unlabelled) > 0 {
		legacy, err = u.runsAsLegacyUser(ctx, client.ObjectKey{Namespace: namespace, Name: s.name})
	}
	if err != nil || !legacy {
		return false, err
	}
	return true, u.label(ctx, namespace, unlabelled)
}

func (u Users) label(ctx context.Context, namespace string, claims []string) error {
	labels := fmt.Appendf(nil, `{"metadata":{"labels":{%q:%q}}}`, userLabel, legacyUser)
	patch := client.RawPatch(types.MergePatchType, labels)
	for _, name := range claims {
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
		err := u.Writer.Patch(ctx, claim, patch, client.FieldOwner(datapower.HelmFieldManager))
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("label PVC %s: %w", name, err)
		}
	}
	return nil
}

// runsAsLegacyUser sends a request only for a service that still has pods without a revision. These pods start from the
// ConfigMap <service>-init.
func (u Users) runsAsLegacyUser(ctx context.Context, service client.ObjectKey) (bool, error) {
	scripts := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"}}
	err := u.Cached.Get(ctx, client.ObjectKey{Namespace: service.Namespace, Name: service.Name + "-init"}, scripts)
	if err != nil || scripts.Labels[datapower.ServiceLabel] != service.Name {
		return false, client.IgnoreNotFound(err)
	}
	set := &appsv1.StatefulSet{}
	if err := u.Live.Get(ctx, service, set); client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("read the StatefulSet: %w", err)
	}
	security := set.Spec.Template.Spec.SecurityContext
	return security != nil && fmt.Sprint(ptr.Deref(security.RunAsUser, 0)) == legacyUser, nil
}
