package rollout

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// expireAcceptance removes the user's acceptance, promotion and abort of a revision when the rollout of another one
// begins. Revisions are named by their content, so the annotation would otherwise apply whenever the revision returns.
func (r *Roller) expireAcceptance(
	ctx context.Context, service *v1beta3.DataPowerService, set *appsv1.StatefulSet,
) error {
	current := []string{"", set.Status.UpdateRevision, rolloutstate.PlanOf(set).Withheld}
	asked := operating.Of(service.Annotations)
	var expired []string
	if !slices.Contains(current, asked.AcceptRevision) {
		expired = append(expired, datapower.AcceptRevisionAnnotation)
	}
	if !slices.Contains(current, asked.PromoteRevision) {
		expired = append(expired, datapower.PromoteRevisionAnnotation)
	}
	if !slices.Contains(current, asked.AbortRevision) {
		expired = append(expired, datapower.AbortRevisionAnnotation)
	}
	return r.removeAnnotations(ctx, service, expired...)
}

// removeAnnotations removes annotations with which the user has decided about a revision.
func (r *Roller) removeAnnotations(ctx context.Context, service *v1beta3.DataPowerService, keys ...string) error {
	if len(keys) == 0 {
		return nil
	}
	desired := service.DeepCopy()
	for _, key := range keys {
		delete(desired.Annotations, key)
	}
	err := r.Client.Patch(ctx, desired, client.MergeFromWithOptions(service, client.MergeFromWithOptimisticLock{}))
	if apierrors.IsConflict(err) {
		return fmt.Errorf("remove annotation %s: %w", strings.Join(keys, " and "), err)
	}
	if err != nil { // a policy that guards the service must not stop its rollouts
		r.Log.Error(err, "Failed to remove an expired acceptance, promotion or abort",
			"Service.Name", service.Name, "Service.Namespace", service.Namespace)
	}
	return nil
}
