// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"path"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// managerOf returns the field manager of an annotation. The name must not begin with "kubectl", because Flux removes
// the fields of such managers. Each annotation has its own manager, because an apply removes a manager's other fields.
func managerOf(key string) client.FieldOwner {
	return client.FieldOwner("datapower-plugin-" + path.Base(key))
}

// Annotate sets an annotation, or removes it when the value is nil. It changes nothing else, whatever others write at
// the same time. The annotation survives a reconcile of Flux.
func (c Clients) Annotate(ctx context.Context, object client.Object, key string, value any) error {
	var err error
	if present, found := object.GetAnnotations()[key]; found && value == present {
		err = c.shareAnnotation(ctx, object, key)
	} else {
		err = c.patchAnnotation(ctx, object, key, value)
	}
	if err != nil {
		return fmt.Errorf("change the annotation %s of %s/%s: %w", key, c.Namespace, object.GetName(), err)
	}
	return nil
}

func (c Clients) patchAnnotation(ctx context.Context, object client.Object, key string, value any) error {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": map[string]any{key: value}}})
	if err != nil {
		return err
	}
	return c.Objects.Patch(ctx, object, client.RawPatch(types.MergePatchType, patch), managerOf(key))
}

// shareAnnotation makes the plugin a manager of an annotation that kubectl or an earlier plugin has set. A merge patch
// cannot do that, because it leaves an unchanged value with its manager.
func (c Clients) shareAnnotation(ctx context.Context, object client.Object, key string) error {
	kind, err := c.Objects.GroupVersionKindFor(object)
	if err != nil {
		return err
	}
	desired := &unstructured.Unstructured{}
	desired.SetGroupVersionKind(kind)
	desired.SetNamespace(object.GetNamespace())
	desired.SetName(object.GetName())
	desired.SetUID(object.GetUID()) // A deleted object is not created again.
	desired.SetAnnotations(map[string]string{key: object.GetAnnotations()[key]})
	return c.Objects.Apply(ctx, client.ApplyConfigurationFromUnstructured(desired), managerOf(key),
		client.ForceOwnership)
}
