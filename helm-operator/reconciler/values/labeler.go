// SPDX-License-Identifier: Apache-2.0

package values

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Labeler puts users' labels and annotations on the objects that the chart does not render.
type Labeler interface {
	// AddMetadata changes a generated Secret or a Helm release before it is written. It sends no request.
	AddMetadata(cr *unstructured.Unstructured, object metav1.Object) error
	// UpdateMetadata patches the existing objects whose metadata is outdated. It also runs for a blocked or hibernating
	// custom resource. After an error, the reconcile goes on, and is repeated.
	UpdateMetadata(ctx context.Context, cr *unstructured.Unstructured, objects Objects) error
}
