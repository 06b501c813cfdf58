package claims

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apiresource "k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

const guide = "docs/guides/persistence.md"

// compareClass describes a PVC that has another StorageClass than the spec names. It returns "" for other PVCs.
func compareClass(claim *corev1.PersistentVolumeClaim, desired string) string {
	class := ptr.Deref(claim.Spec.StorageClassName, "")
	if desired == "" || class == desired {
		return ""
	}
	return fmt.Sprintf("has StorageClass %q, not %q, and is used as it is", class, desired)
}

// compareSize describes how a PVC differs from the size in the spec, and returns "" if it does not differ. patch is
// true if the operator must set the PVC's request to the size. labelled says that the PVC has the service's label.
//
// Kubernetes changes the request only of a bound PVC. It lowers a request only to more than the capacity, and only with
// the feature RecoverVolumeExpansionFailure. The API server's response shows whether the cluster has that feature.
func compareSize(
	claim *corev1.PersistentVolumeClaim, size *apiresource.Quantity, labelled bool,
) (difference string, patch bool) {
	requested, capacity := claim.Spec.Resources.Requests.Storage(), claim.Status.Capacity.Storage()
	mustGrow := claim.Status.Phase == corev1.ClaimBound && capacity.Cmp(*size) < 0
	switch {
	case !mustGrow && requested.Cmp(*size) > 0:
		return explainFixedRequest(claim, size), false
	case !mustGrow:
		return "", false
	case requested.Cmp(*size) == 0:
		return progress(claim, size), false
	case !labelled:
		return fmt.Sprintf("requests %s, not %s: change its request, or give it the label %s with the service's name",
			requested, size, datapower.ServiceLabel), false
	}
	return progress(claim, size), true
}

// explainFixedRequest advises on a request that exceeds the size, and that no version of Kubernetes lowers to it.
func explainFixedRequest(claim *corev1.PersistentVolumeClaim, size *apiresource.Quantity) string {
	requested, capacity := claim.Spec.Resources.Requests.Storage(), claim.Status.Capacity.Storage()
	switch {
	case claim.Status.Phase == corev1.ClaimPending:
		return fmt.Sprintf("requests %s, not %s, and Kubernetes cannot change the request of a PVC without a volume: "+
			"if it stays Pending, replace it as %s shows", requested, size, guide)
	case capacity.Cmp(*requested) >= 0:
		return fmt.Sprintf("has %s, not %s, and Kubernetes cannot shrink a volume: set the size in spec.storage to %s",
			capacity, size, requested)
	}
	return fmt.Sprintf("requests %s, not %s, and Kubernetes lowers a request only to more than the capacity: "+
		"set the size in spec.storage to more than %s", requested, size, capacity)
}

// explainRefusal advises on a new request that the API server has refused.
func explainRefusal(claim *corev1.PersistentVolumeClaim, size *apiresource.Quantity, refusal string) string {
	requested := claim.Spec.Resources.Requests.Storage()
	if requested.Cmp(*size) > 0 {
		return fmt.Sprintf("cannot lower its request from %s to %s: %s: before Kubernetes 1.32, replace the PVC and "+
			"keep its volume, as %s shows", requested, size, refusal, guide)
	}
	return fmt.Sprintf("cannot grow from %s to %s: %s: set allowVolumeExpansion on its StorageClass, raise the quota, "+
		"or set the size in spec.storage back to %s", requested, size, refusal, requested)
}

// progress describes an expansion that the storage driver has not finished.
func progress(claim *corev1.PersistentVolumeClaim, size *apiresource.Quantity) string {
	capacity, state := claim.Status.Capacity.Storage(), "see kubectl describe pvc if this lasts"
	for _, condition := range claim.Status.Conditions {
		switch condition.Type {
		case corev1.PersistentVolumeClaimControllerResizeError, corev1.PersistentVolumeClaimNodeResizeError:
			return fmt.Sprintf("does not grow from %s to %s: %s: see kubectl describe pvc; if the size is too large, "+
				"lower it in spec.storage, but keep it above %s", capacity, size, condition.Message, capacity)
		case corev1.PersistentVolumeClaimFileSystemResizePending:
			state = "the node has to resize its file system; if this lasts, restart its pod, which keeps the volume"
		}
	}
	return fmt.Sprintf("grows from %s to %s: %s", capacity, size, state)
}
