package install

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// clusterRoleVariable holds the name of the operator's ClusterRole, which owns the configurations.
	clusterRoleVariable = "NAMESPACED_NAME"
	// versionVariable is set by the Operator Lifecycle Manager (OLM) to the name of the ClusterServiceVersion, whose
	// ClusterRole has a generated name and OLM's labels.
	versionVariable = "OPERATOR_CONDITION_NAME"
	// bundleVariable is set by the bundle. Without versionVariable it means OLM v1.
	bundleVariable = "INSTALLED_FROM_BUNDLE"
)

// Labels that OLM sets on the objects of a ClusterServiceVersion (operator-lifecycle-manager, pkg/lib/ownerutil).
const (
	olmOwner          = "olm.owner"
	olmOwnerNamespace = "olm.owner.namespace"
	olmOwnerKind      = "olm.owner.kind"
)

// errNoClusterRole is returned while the operator is being installed or uninstalled.
var errNoClusterRole = errors.New("it has no ClusterRole")

// Owner finds the operator's ClusterRole. Kubernetes deletes its dependents when the operator is uninstalled.
type Owner struct {
	// Reader must not use a cache.
	Reader client.Reader
	// Namespace is the operator's namespace.
	Namespace string
	// ClusterRole and Version come from the environment, see [OwnerFrom]. If both are empty, only a bundle has an owner.
	ClusterRole, Version string

	bundle bool
}

// OwnerFrom returns the Owner that the environment describes.
func OwnerFrom(getenv func(string) string, reader client.Reader, namespace string) Owner {
	return Owner{
		Reader: reader, Namespace: namespace, ClusterRole: getenv(clusterRoleVariable), Version: getenv(versionVariable),
		bundle: getenv(bundleVariable) != "",
	}
}

// References returns the owner references for installed objects. After an error the caller must not create objects,
// because they would never be deleted.
func (o Owner) References(ctx context.Context) ([]metav1.OwnerReference, error) {
	role := &rbacv1.ClusterRole{}
	switch {
	case o.ClusterRole != "":
		if err := o.Reader.Get(ctx, client.ObjectKey{Name: o.ClusterRole}, role); err != nil {
			return nil, fmt.Errorf("reading the ClusterRole that %s names: %w", clusterRoleVariable, err)
		}
	case o.Version != "":
		found := &rbacv1.ClusterRoleList{}
		selector := labels.SelectorFromSet(labels.Set{olmOwner: o.Version, olmOwnerNamespace: o.Namespace, olmOwnerKind: "ClusterServiceVersion"})
		if err := o.Reader.List(ctx, found, client.MatchingLabelsSelector{Selector: selector}); err != nil {
			return nil, fmt.Errorf("listing the ClusterRoles of %s: %w", o.Version, err)
		}
		if len(found.Items) == 0 {
			return nil, fmt.Errorf("reading the owner of the webhook configurations, ClusterServiceVersion %s in namespace %s: %w",
				o.Version, o.Namespace, errNoClusterRole)
		}
		*role = slices.MinFunc(found.Items, func(a, b rbacv1.ClusterRole) int { return strings.Compare(a.Name, b.Name) })
	case o.bundle:
		return o.crdReference(ctx)
	default:
		return nil, nil
	}
	return []metav1.OwnerReference{{
		APIVersion: rbacv1.SchemeGroupVersion.String(), Kind: "ClusterRole", Name: role.Name, UID: role.UID,
	}}, nil
}

// crdReference returns the owner under OLM v1, which deletes the CRDs with the operator and keeps them in an upgrade.
func (o Owner) crdReference(ctx context.Context) ([]metav1.OwnerReference, error) {
	found := &apiextensionsv1.CustomResourceDefinitionList{}
	if err := o.Reader.List(ctx, found, client.MatchingFields{metav1.ObjectNameField: CRDName}); err != nil {
		return nil, fmt.Errorf("reading CustomResourceDefinition %s: %w", CRDName, err)
	}
	if len(found.Items) == 0 {
		return nil, fmt.Errorf("the owner of the webhook configurations, CustomResourceDefinition %s, does not exist", CRDName)
	}
	return []metav1.OwnerReference{{
		APIVersion: apiextensionsv1.SchemeGroupVersion.String(), Kind: "CustomResourceDefinition", Name: CRDName, UID: found.Items[0].UID,
	}}, nil
}

// withOwners returns the owner references of an object with the desired ones added. It keeps others of the same kind:
// during an upgrade OLM has two versions, and the garbage collector removes stale owners. A desired owner replaces one
// with the same name. The result is sorted by name. Without desired owners nothing changes.
func withOwners(current, desired []metav1.OwnerReference) []metav1.OwnerReference {
	if len(desired) == 0 {
		return current
	}
	owners := slices.Clone(desired)
	for _, other := range current {
		sameKind := slices.ContainsFunc(desired, func(o metav1.OwnerReference) bool { return o.APIVersion == other.APIVersion && o.Kind == other.Kind })
		replaced := slices.ContainsFunc(owners, func(o metav1.OwnerReference) bool { return o.Name == other.Name })
		if sameKind && !replaced {
			owners = append(owners, other)
		}
	}
	slices.SortFunc(owners, func(a, b metav1.OwnerReference) int { return strings.Compare(a.Name, b.Name) })
	return owners
}
