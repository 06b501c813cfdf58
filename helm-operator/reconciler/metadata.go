// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// addMetadata gives an object that the chart does not render the user's labels and annotations.
func (q *request) addMetadata(object metav1.Object) error {
	if q.hooks.Labeler == nil {
		return nil
	}
	return q.hooks.Labeler.AddMetadata(q.cr, object)
}

// updateMetadata precedes all other writes to existing objects, because a policy may refuse any change of an object
// that lacks a label.
func (q *request) updateMetadata(ctx context.Context) {
	if q.hooks.Labeler != nil {
		q.metadataErr = q.hooks.Labeler.UpdateMetadata(ctx, q.cr, q.view(ctx))
	}
}
