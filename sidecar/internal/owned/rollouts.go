// SPDX-License-Identifier: Apache-2.0

package owned

import (
	"context"
	"encoding/json"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// History returns the rollouts of a service, the newest first.
func History(
	ctx context.Context, cache client.Reader, service *v1beta3.DataPowerService,
) ([]v1beta1.DataPowerRollout, error) {
	list := &v1beta1.DataPowerRolloutList{}
	if err := cache.List(ctx, list, client.InNamespace(service.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the rollouts: %w", err)
	}
	list.Items = rolloutstate.History(service, list.Items) // Copying the whole namespace's rollouts would be slow.
	return list.DeepCopy().Items, nil
}

// CurrentRollout returns the rollout of a StatefulSet's update revision, or nil.
func CurrentRollout(
	ctx context.Context, cache client.Reader, service *v1beta3.DataPowerService, set *appsv1.StatefulSet,
) (*v1beta1.DataPowerRollout, error) {
	history, err := History(ctx, cache, service)
	if len(history) == 0 || history[0].Name != set.Status.UpdateRevision {
		return nil, err
	}
	return &history[0], nil
}

// Annotate stores a value as JSON in an annotation of a rollout, and returns the changed rollout.
func Annotate(
	ctx context.Context, writer client.Writer, rollout *v1beta1.DataPowerRollout, key string, value any,
	options ...client.MergeFromOption,
) (*v1beta1.DataPowerRollout, error) {
	encoded, err := json.Marshal(value)
	if err != nil {
		return nil, fmt.Errorf("encode annotation %s: %w", key, err)
	}
	changed := rollout.DeepCopy()
	metav1.SetMetaDataAnnotation(&changed.ObjectMeta, key, string(encoded))
	if err := writer.Patch(ctx, changed, client.MergeFromWithOptions(rollout, options...)); err != nil {
		return nil, fmt.Errorf("write annotation %s of rollout %s: %w", key, rollout.Name, err)
	}
	return changed, nil
}
