package status

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// FieldManager owns this program's fields of the status.
const FieldManager = "datapower-helm-operator-status"

// Writer reads and writes the status of all custom resources of one kind. It is safe for concurrent use.
//
// Another project may own the CustomResourceDefinition. If it does not declare the conditions as a list by type, an
// apply would replace the conditions of all other writers, so Writer merges them itself.
type Writer struct {
	client client.Client
	types  []string
}

// NewWriter returns a Writer for a kind with these conditions in addition to the common ones. c must read from the API
// server.
func NewWriter(c client.Client, conditionTypes ...string) *Writer {
	progress := slices.DeleteFunc(slices.Clone(ProgressTypes), func(t string) bool {
		return slices.Contains(conditionTypes, t)
	})
	return &Writer{client: c, types: slices.Concat(types, conditionTypes, progress)}
}

// Read returns the status of a custom resource without the conditions of other writers and without the fields of the
// kind. It ignores values of the wrong type: without a schema for the status, any user can write them.
func (w *Writer) Read(cr *unstructured.Unstructured) Status {
	all, _ := cr.Object["status"].(map[string]any)
	own := Status{DeployedRelease: ReadRelease(cr)}
	own.ObservedGeneration, _ = all["observedGeneration"].(int64)
	conditions, _ := all["conditions"].([]any)
	for _, t := range w.types {
		for _, fields := range conditions {
			if c, ok := decode[metav1.Condition](fields); ok && c.Type == t {
				own.Conditions = append(own.Conditions, *c)
				break
			}
		}
	}
	return own
}

// Write makes s the status of a custom resource and returns the resourceVersion with this status. It sends nothing if
// cr has the status already. If the resource was deleted or replaced, Write returns "" and no error.
func (w *Writer) Write(ctx context.Context, cr *unstructured.Unstructured, s Status) (string, error) {
	target, version := cr, ""
	err := retry.RetryOnConflict(retry.DefaultRetry, func() (err error) {
		if target == nil { // the last attempt met another writer
			if target, err = w.live(ctx, cr); err != nil || target == nil {
				return err
			}
		}
		version, err = w.write(ctx, target, s)
		target = nil
		return err
	})
	if client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("write status: %w", err)
	}
	return version, nil
}

// write writes the status with the rest of the resource if the kind has no status subresource. Such a write increments
// the generation, and so contains none.
func (w *Writer) write(ctx context.Context, cr *unstructured.Unstructured, s Status) (string, error) {
	if upToDate, err := w.hasWithoutGenerations(cr, s); err != nil || upToDate {
		return cr.GetResourceVersion(), err
	}
	version, err := w.patch(cr, s, func(response client.Object, patch client.Patch) error {
		return w.client.Status().Patch(ctx, response, patch, client.FieldOwner(FieldManager))
	})
	if !apierrors.IsNotFound(err) {
		return version, err
	}
	return w.patch(cr, s.withoutGenerations(), func(response client.Object, patch client.Patch) error {
		return w.client.Patch(ctx, response, patch, client.FieldOwner(FieldManager))
	})
}

// hasWithoutGenerations reports whether a resource without the status subresource has the status. Asking the API server for
// the subresource would cost a request each time.
func (w *Writer) hasWithoutGenerations(cr *unstructured.Unstructured, s Status) (bool, error) {
	before, _ := cr.Object["status"].(map[string]any)
	if _, generation := before["observedGeneration"]; generation || len(before) == 0 {
		return false, nil
	}
	after, err := w.merge(before, s.withoutGenerations())
	return reflect.DeepEqual(before, after), err
}

// patch changes the status of exactly the given version of a resource. It sends nothing if the status is up to date.
func (w *Writer) patch(cr *unstructured.Unstructured, s Status, send func(client.Object, client.Patch) error) (string, error) {
	before, _ := cr.Object["status"].(map[string]any) // what is not an object is replaced
	after, err := w.merge(before, s)
	if err != nil {
		return "", err
	}
	if before, after = differing(before, after); len(before)+len(after) == 0 {
		return cr.GetResourceVersion(), nil
	}
	only := func(status map[string]any) *unstructured.Unstructured {
		u := &unstructured.Unstructured{Object: map[string]any{"status": status}}
		u.SetResourceVersion(cr.GetResourceVersion())
		return u
	}
	patch := client.MergeFromWithOptions(only(before), client.MergeFromWithOptimisticLock{})
	data, err := patch.Data(only(after))
	if err != nil {
		return "", fmt.Errorf("encode status: %w", err)
	}
	response := &metav1.PartialObjectMetadata{} // resources are large
	response.SetGroupVersionKind(cr.GroupVersionKind())
	response.SetNamespace(cr.GetNamespace())
	response.SetName(cr.GetName())
	if err := send(response, client.RawPatch(patch.Type(), data)); err != nil {
		return "", err
	}
	return response.GetResourceVersion(), nil
}

// differing returns both statuses without the fields that are equal, which the patch would encode and compare again.
func differing(before, after map[string]any) (_, _ map[string]any) {
	removed, added := map[string]any{}, maps.Clone(after)
	for name, value := range before {
		if other, found := after[name]; found && reflect.DeepEqual(value, other) {
			delete(added, name)
		} else {
			removed[name] = value
		}
	}
	return removed, added
}

// merge returns the fields of a status with s merged into them. It shares the values that stay.
func (w *Writer) merge(before map[string]any, s Status) (map[string]any, error) {
	after := maps.Clone(before)
	if after == nil {
		after = map[string]any{}
	}
	own := s
	own.Conditions = nil
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&own)
	if err != nil {
		return nil, fmt.Errorf("encode status: %w", err)
	}
	delete(after, "deployedRelease")
	for name, value := range fields {
		after[name] = value
	}
	for name, value := range s.Fields {
		if after[name] = value; value == nil {
			delete(after, name)
		}
	}
	after["conditions"], err = w.mergeConditions(before, s.Conditions)
	return after, err
}

// mergeConditions puts this program's conditions behind those of other writers, and preserves these with all their
// fields. The order is always the same, so that a new process does not write it anew.
func (w *Writer) mergeConditions(before map[string]any, own []metav1.Condition) ([]any, error) {
	existing, _, _ := unstructured.NestedSlice(before, "conditions") // replaces what is no list
	out := slices.DeleteFunc(existing, func(condition any) bool {
		fields, ok := condition.(map[string]any)
		t, _ := fields["type"].(string)
		return !ok || slices.Contains(w.types, t)
	})
	for _, t := range w.types {
		if c := meta.FindStatusCondition(own, t); c != nil {
			fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(c)
			if err != nil {
				return nil, fmt.Errorf("encode condition %s: %w", t, err)
			}
			out = append(out, fields)
		}
	}
	return out, nil
}

// live reads the resource from the API server. It returns nil when the resource was deleted or replaced.
func (w *Writer) live(ctx context.Context, cr *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(cr.GroupVersionKind())
	err := w.client.Get(ctx, client.ObjectKeyFromObject(cr), u)
	if apierrors.IsNotFound(err) || err == nil && u.GetUID() != cr.GetUID() {
		return nil, nil
	}
	return u, err
}
