package apply

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// overridableAnnotation on a rendered object lists the fields that are only defaults, as JSON pointers with commas
// between them. Such a field follows the chart until a user sets the field, or any field inside it.
const overridableAnnotation = "helm.sdk.operatorframework.io/overridable"

// KeepOverrides changes desired so that applying it neither changes nor removes a user's settings.
func (w Writer) KeepOverrides(desired, live *unstructured.Unstructured) error {
	overridable := desired.GetAnnotations()[overridableAnnotation]
	declared := lastAppliedFields(live)
	if overridable == "" && declared.Len() == 0 {
		return nil
	}
	ours, theirs, err := fieldsByOwner(live)
	if err != nil {
		return err
	}
	var overridden []string
	for pointer := range strings.SplitSeq(overridable, ",") {
		isInside := func(field string) bool { return isAtOrBelow(field, pointer) }
		if strings.HasPrefix(pointer, "/") && slices.ContainsFunc(theirs.Union(declared).UnsortedList(), isInside) {
			overridden = append(overridden, pointer)
			unstructured.RemoveNestedField(desired.Object, stepsOf(pointer)...)
		}
	}
	// The API server removes a field when its only manager stops applying the field.
	for field := range ours.Difference(theirs) {
		isOverridden := slices.ContainsFunc(overridden, func(pointer string) bool { return isAtOrBelow(field, pointer) })
		isDeclared := declared.Has(field) && w.Ignored.covers(live.GetKind(), field)
		if isOverridden || isDeclared {
			copyIfAbsent(desired, live, stepsOf(field))
		}
	}
	if overridable != "" {
		// A user's edit after the read must make the write fail. Otherwise the write would revert that edit.
		desired.SetResourceVersion(live.GetResourceVersion())
	}
	return nil
}

func isAtOrBelow(field, parent string) bool { return strings.HasPrefix(field+"/", parent+"/") }

// copyIfAbsent copies a live value that is not a map into desired, unless desired has a value there.
func copyIfAbsent(desired, live *unstructured.Unstructured, steps []string) {
	current, found, _ := unstructured.NestedFieldNoCopy(live.Object, steps...)
	if _, isMap := current.(map[string]any); found && !isMap && walk(desired.Object, steps) == nil {
		_ = unstructured.SetNestedField(desired.Object, current, steps...) // The parents are maps, as in the live object.
	}
}

// fieldsByOwner returns the JSON pointers of the operator's fields, and those of the fields of all other managers.
func fieldsByOwner(live *unstructured.Unstructured) (ours, theirs sets.Set[string], err error) {
	ours, theirs = sets.New[string](), sets.New[string]()
	for _, entry := range live.GetManagedFields() {
		if entry.FieldsV1 == nil {
			continue
		}
		fields := fieldpath.NewSet()
		if err := fields.FromJSON(bytes.NewReader(entry.FieldsV1.GetRawBytes())); err != nil {
			return nil, nil, fmt.Errorf("read managed fields of %s: %w", entry.Manager, err)
		}
		if entry.Manager == FieldManager {
			ours.Insert(pointersOf(fields, live)...)
		} else {
			theirs.Insert(pointersOf(fields, live)...)
		}
	}
	return ours, theirs, nil
}

// lastAppliedFields returns the JSON pointers of the fields of the last client-side `kubectl apply`. That command does
// not become the manager of a field that already has the applied value.
func lastAppliedFields(live *unstructured.Unstructured) sets.Set[string] {
	var applied map[string]any
	if json.Unmarshal([]byte(live.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), &applied) != nil {
		return nil
	}
	return sets.New(pointersOf(fieldpath.SetFromValue(value.NewValueInterface(applied)), live)...)
}

// pointersOf returns the JSON pointers of those fields that the live object has.
func pointersOf(fields *fieldpath.Set, live *unstructured.Unstructured) (pointers []string) {
	fields.Iterate(func(path fieldpath.Path) {
		if pointer, found := pointerTo(live.Object, path); found {
			pointers = append(pointers, pointer)
		}
	})
	return pointers
}
