package claims

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// refusalRetry is how long a refused expansion is not tried again. The operator watches neither StorageClasses nor quotas.
const refusalRetry = 2 * time.Minute

// attempt identifies the expansion of a PVC to a size.
type attempt struct {
	claim types.UID
	size  string
}

// Sizes is the comparison of a service's PVCs with its spec.
type Sizes struct {
	// Warnings name every PVC that differs from the spec. The webhook relies on that: it rejects a lower size only if
	// the service has no Warning.
	Warnings []string
	// RequeueAfter is when to compare again without an event, 0 for never.
	RequeueAfter time.Duration

	patches []sizePatch
}

// sizePatch sets the request of a PVC.
type sizePatch struct {
	claim metav1.ObjectMeta
	size  string
}

// Compare compares the cached PVCs of a service's replicas with spec.storage. A StatefulSet's templates are immutable, so the
// PVC of a later replica starts with the original size, and is expanded as soon as it is bound.
func (r *Reconciler) Compare(ctx context.Context, cr *unstructured.Unstructured, replicas int32) (Sizes, error) {
	var sizes Sizes
	s, err := r.service(ctx, cr)
	if err != nil || len(s.storage) == 0 || !r.isListed(ctx, cr.GetNamespace()) {
		return sizes, err
	}
	claims, err := r.claims(ctx, cr.GetNamespace())
	if err != nil {
		return sizes, err
	}
	for _, claim := range claims {
		template, used := s.templateOf(claim.Name)
		storage, valid := s.storage[template]
		if !used || !valid || claim.DeletionTimestamp != nil || !inUse(claim.Name, replicas) {
			continue
		}
		if s.otherService(&claim) != "" {
			sizes.Warnings = append(sizes.Warnings, s.describeShared(&claim))
			continue
		}
		key := attempt{claim.UID, storage.Size.String()}
		difference, patch := compareSize(&claim, storage.Size, claim.Labels[datapower.ServiceLabel] == s.name)
		if refusal, refused := r.refusals.Get(key); patch && refused {
			difference = explainRefusal(&claim, storage.Size, fmt.Sprint(refusal))
			sizes.RequeueAfter = cmp.Or(sizes.RequeueAfter, refusalRetry)
		}
		if _, tried := r.attempts.Get(key); patch && !tried {
			sizes.patches = append(sizes.patches, sizePatch{claim.ObjectMeta, key.size})
			sizes.RequeueAfter = time.Second
		}
		for _, difference := range []string{compareClass(&claim, storage.Class), difference} {
			if difference != "" {
				sizes.Warnings = append(sizes.Warnings, fmt.Sprintf("PVC %q %s", claim.Name, difference))
			}
		}
	}
	slices.Sort(sizes.Warnings)
	return sizes, nil
}

// inUse reports whether a claim's ordinal is that of a replica. The others are expanded when they are used again.
func inUse(claim string, replicas int32) bool {
	_, suffix, found := strings.CutLast(claim, "-")
	ordinal, err := strconv.Atoi(suffix)
	return found && err == nil && ordinal < int(replicas)
}

// Expand sets the requests of the PVCs that have to grow to the size in the spec. It also lowers a request that the
// volume has not reached. The next comparison reports a refusal.
func (r *Reconciler) Expand(ctx context.Context, sizes Sizes) error {
	for _, p := range sizes.patches {
		// The version makes the patch fail if the cached PVC is stale.
		patch := fmt.Appendf(nil, `{"metadata":{"resourceVersion":%q},"spec":{"resources":{"requests":{"storage":%q}}}}`,
			p.claim.ResourceVersion, p.size)
		claim := &corev1.PersistentVolumeClaim{}
		claim.Namespace, claim.Name = p.claim.Namespace, p.claim.Name
		err := r.writer.Patch(ctx, claim, client.RawPatch(types.MergePatchType, patch), client.FieldOwner(datapower.HelmFieldManager))
		switch key := (attempt{p.claim.UID, p.size}); {
		case err == nil:
			log.FromContext(ctx).Info("set the request of a PVC", "claim", claim.Name, "size", p.size)
		case apply.Refused(err):
			r.attempts.Set(key, nil, refusalRetry)
			r.refusals.Set(key, text.OneLine(err.Error(), maxText), 3*refusalRetry) // the Warning stays during the next attempt
		case !apierrors.IsConflict(err):
			return fmt.Errorf("expand claim %s: %w", claim.Name, err)
		}
	}
	return nil
}

// storageOf reads the valid persistent entries of the chart value storage, by the names of their templates.
func storageOf(value any, names Names) map[string]v1beta3.Storage {
	entries, _ := value.([]any)
	found := map[string]v1beta3.Storage{}
	for _, entry := range entries {
		var storage v1beta3.Storage
		fields, _ := entry.(map[string]any)
		err := runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &storage)
		if err == nil && storage.Type == v1beta3.StorageTypePersistent && storage.Size != nil {
			found[names.Of(storage.Path)] = storage
		}
	}
	return found
}

// maxText limits a message of the API server or of a storage driver, in bytes.
const maxText = 512

// Slim removes what this package does not read from a PVC. The cache holds those of all applications.
func Slim(claim *corev1.PersistentVolumeClaim) {
	size := func(all corev1.ResourceList) corev1.ResourceList {
		return corev1.ResourceList{corev1.ResourceStorage: *all.Storage()}
	}
	claim.Annotations = nil
	claim.Spec = corev1.PersistentVolumeClaimSpec{
		StorageClassName: claim.Spec.StorageClassName,
		Resources:        corev1.VolumeResourceRequirements{Requests: size(claim.Spec.Resources.Requests)},
	}
	claim.Status = corev1.PersistentVolumeClaimStatus{
		Phase: claim.Status.Phase, Capacity: size(claim.Status.Capacity), Conditions: claim.Status.Conditions,
	}
}
