// SPDX-License-Identifier: Apache-2.0

package owned

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/service/commonmeta"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

// WithTemplate reads a StatefulSet from the API server, because the cache keeps no templates.
func WithTemplate(ctx context.Context, live client.Reader, cached *appsv1.StatefulSet) (*appsv1.StatefulSet, error) {
	set := &appsv1.StatefulSet{}
	if err := live.Get(ctx, client.ObjectKeyFromObject(cached), set); err != nil {
		return nil, fmt.Errorf("read StatefulSet %s: %w", cached.Name, err)
	}
	return set, nil
}

// AddCommonMetadata gives a new object the common metadata of the StatefulSet, because the metadata in the spec may be
// invalid or refused. The helm-operator carries out later changes.
func AddCommonMetadata(
	ctx context.Context, inspector *inspection.Inspector, cached *appsv1.StatefulSet, to metav1.Object,
) error {
	if cached.Labels[commonmeta.Key] == "" {
		return nil
	}
	set, err := WithTemplate(ctx, inspector.Live, cached) // The cache lacks the annotations too.
	if err != nil {
		return err
	}
	commonmeta.On(set).AddTo(to)
	return nil
}
