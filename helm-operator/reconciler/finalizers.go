package reconciler

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
)

// removeFinalizers removes the finalizers of former versions of this operator, so that users can delete custom
// resources and namespaces while no operator runs. It returns false when the caller must retry.
func (r *Reconciler) removeFinalizers(ctx context.Context, cr *unstructured.Unstructured) (bool, error) {
	if len(cr.GetFinalizers()) == 0 {
		return true, nil
	}
	patch := client.MergeFromWithOptions(cr.DeepCopy(), client.MergeFromWithOptimisticLock{})
	if !controllerutil.RemoveFinalizer(cr, datapower.UninstallFinalizer) {
		return true, nil
	}
	if !r.watch.Selector.Matches(labels.Set(cr.GetLabels())) && !deployedByUs(cr) {
		return true, nil // another helm-operator set it
	}
	if !cr.GetDeletionTimestamp().IsZero() {
		if ready, err := r.kind.BeforeDelete(ctx, cr); err != nil || !ready {
			return false, err
		}
	}
	if err := r.client.Patch(ctx, cr, patch); client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("remove finalizer: %w", err)
	}
	return true, nil
}

// deployedByUs reports whether the status has a field that only this operator writes.
func deployedByUs(cr *unstructured.Unstructured) bool {
	release := status.ReadRelease(cr)
	return release != nil && release.InventoryDigest != ""
}
