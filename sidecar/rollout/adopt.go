// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
)

// history returns the rollouts of a service, the newest first. It first adopts those that an earlier service of the
// same name has left behind.
func (r *Roller) history(ctx context.Context, service *v1beta3.DataPowerService) ([]v1beta1.DataPowerRollout, error) {
	history, err := owned.History(ctx, r.Client, service)
	if err != nil {
		return nil, err
	}
	orphans, err := r.orphansOf(ctx, service, history)
	if err != nil {
		return nil, err
	}
	for i := range orphans {
		adopted := orphans[i].DeepCopy()
		adopted.OwnerReferences = append(adopted.OwnerReferences, controllerReference(service))
		patch := client.MergeFromWithOptions(&orphans[i], client.MergeFromWithOptimisticLock{})
		if err := r.Client.Patch(ctx, adopted, patch); err != nil {
			return nil, fmt.Errorf("adopt rollout %s: %w", adopted.Name, err)
		}
		history = append(history, *adopted)
	}
	return history, nil
}

// orphansOf returns the rollouts that continue the history of a service into the past, the newest first. An orphan with
// a higher number would pass for a newer revision, although the service has begun to count again. The results belong to
// the cache, and must not be changed.
func (r *Roller) orphansOf(
	ctx context.Context, service *v1beta3.DataPowerService, history []v1beta1.DataPowerRollout,
) ([]v1beta1.DataPowerRollout, error) {
	list := &v1beta1.DataPowerRolloutList{}
	ofService := client.MatchingLabels{datapower.ServiceLabel: service.Name}
	err := r.Client.List(ctx, list, client.InNamespace(service.Namespace), ofService, client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil, fmt.Errorf("list the rollouts: %w", err)
	}
	orphans := slices.DeleteFunc(list.Items, func(rollout v1beta1.DataPowerRollout) bool {
		isOlder := len(history) == 0 || rolloutstate.Number(&rollout) < rolloutstate.Number(&history[len(history)-1])
		return !isOlder || metav1.GetControllerOfNoCopy(&rollout) != nil || rollout.DeletionTimestamp != nil
	})
	if len(orphans) == 0 {
		return nil, nil
	}
	// The cache may not show yet that the service is being deleted. An adoption would then undo --cascade=orphan.
	live := &v1beta3.DataPowerService{}
	if err := r.Inspector.Live.Get(ctx, client.ObjectKeyFromObject(service), live); err != nil {
		return nil, fmt.Errorf("read the service before adopting its rollouts: %w", err)
	}
	if live.UID != service.UID || live.DeletionTimestamp != nil {
		return nil, nil
	}
	slices.SortFunc(orphans, rolloutstate.NewestFirst)
	return orphans, nil
}

func controllerReference(service *v1beta3.DataPowerService) metav1.OwnerReference {
	return *metav1.NewControllerRef(service, v1beta3.GroupVersion.WithKind("DataPowerService"))
}
