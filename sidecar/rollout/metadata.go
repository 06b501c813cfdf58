// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/internal/commonmeta"
)

// addCommonMetadata gives a new rollout the common metadata of the StatefulSet, because the metadata in the spec may be
// invalid or refused. The helm-operator carries out later changes.
func (r *Roller) addCommonMetadata(ctx context.Context, cached *appsv1.StatefulSet, rollout metav1.Object) error {
	if cached.Labels[commonmeta.Key] == "" {
		return nil
	}
	set, err := r.withTemplate(ctx, cached) // The cache lacks the annotations too.
	if err == nil {
		commonmeta.On(set).AddTo(rollout)
	}
	return err
}
