// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// stagingReader reads from the API server for the stage of one batch, and keeps the responses for the check of that
// batch. So the stage and the check share one request for the workload.
type stagingReader struct {
	client.Client
	responses map[apply.Ref]*unstructured.Unstructured
}

// Get always sends a request. The object must be in the namespace of the custom resource.
func (r stagingReader) Get(
	ctx context.Context, key client.ObjectKey, into client.Object, options ...client.GetOption,
) error {
	kind, err := r.GroupVersionKindFor(into)
	if err != nil {
		return err
	}
	response := &unstructured.Unstructured{}
	response.SetGroupVersionKind(kind)
	if err := r.Client.Get(ctx, key, response, options...); err != nil {
		return err
	}
	r.responses[apply.RefOf(response)] = response
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(response.Object, into); err != nil {
		return fmt.Errorf("decode %s: %w", apply.RefOf(response), err)
	}
	return nil
}
