package validation

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// resize validates a lower size of persistent storage. It rejects the size if the volumes already have the previous
// one. Otherwise it only warns, because the user may be correcting a size that no volume has got. The helm-operator
// then compares the size with each PVC.
func (f *findings) resize(svc, old *v1beta3.DataPowerService) {
	if old == nil {
		return
	}
	for i, storage := range svc.Spec.Storage {
		for _, previous := range old.Spec.Storage {
			path := specPath.Child("storage").Index(i).Child("size")
			switch {
			case !isLowered(previous, storage):
			case volumesHaveTheirSize(old):
				f.forbidden(path, "size of persistent storage must not shrink: Kubernetes can only expand a volume; "+
					"keep "+previous.Size.String())
			default:
				f.warn(path, fmt.Sprintf("is lowered from %s to %s, but a volume that is already larger does not "+
					"shrink: the condition Warning names each PVC that differs", previous.Size, storage.Size))
			}
		}
	}
}

// isLowered reports whether both entries are the same persistent storage, and the new one has a lower size.
func isLowered(previous, storage v1beta3.Storage) bool {
	same := previous.Path == storage.Path && previous.Type == v1beta3.StorageTypePersistent
	return same && storage.Size != nil && previous.Size != nil && storage.Size.Cmp(*previous.Size) < 0
}

// volumesHaveTheirSize reports whether the status shows that the volumes have the sizes of the spec. The PVCs of ready
// pods are bound, and the condition Warning names each bound PVC that is smaller than its size.
func volumesHaveTheirSize(svc *v1beta3.DataPowerService) bool {
	is := func(conditionType string, status metav1.ConditionStatus) bool {
		condition := meta.FindStatusCondition(svc.Status.Conditions, conditionType)
		return condition != nil && condition.Status == status && condition.ObservedGeneration == svc.Generation
	}
	return orEmpty(svc.Status.Replicas) > 0 &&
		is(datapower.ConditionReady, metav1.ConditionTrue) && is(datapower.ConditionWarning, metav1.ConditionFalse)
}
