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

	"github.com/datapower-operator/datapower-operator/helm-operator/apply/driftrule"
)

// overridableAnnotation on a rendered object lists the fields that are only defaults, as JSON pointers with commas
// between them. Such a field follows the chart until a user sets the field, or any field inside it.
const overridableAnnotation = "helm.sdk.operatorframework.io/overridable"

// KeepOverrides changes desired so that applying it neither changes nor removes a user's settings, or the metadata of
// claim templates.
func (w Writer) KeepOverrides(desired, live *unstructured.Unstructured) error {
	keepClaimMetadata(desired, live)
	overridable := desired.GetAnnotations()[overridableAnnotation]
	if overridable == "" && lastApplied(live) == nil {
		return nil
	}
	fields, err := ownershipOf(live)
	if err != nil {
		return err
	}
	var overridden []string
	for pointer := range strings.SplitSeq(overridable, ",") {
		if strings.HasPrefix(pointer, "/") && fields.isSetByUser(pointer) {
			overridden = append(overridden, pointer)
			unstructured.RemoveNestedField(desired.Object, driftrule.StepsOf(pointer)...)
		}
	}
	// The API server removes a field when its only manager stops applying the field.
	for field := range fields.ours.Difference(fields.theirs) {
		isOverridden := slices.ContainsFunc(overridden, func(pointer string) bool {
			return isAtOrBelow(field, pointer)
		})
		isDeclared := fields.isDeclared(field) && w.Ignored.Covers(live.GetKind(), field)
		if isOverridden || isDeclared {
			copyIfAbsent(desired, live, driftrule.StepsOf(field))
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
	if _, isMap := current.(map[string]any); found && !isMap && driftrule.Walk(desired.Object, steps) == nil {
		// The parents are maps, as in the live object.
		_ = unstructured.SetNestedField(desired.Object, current, steps...)
	}
}

// IsSetByUser reports whether a user has set the field at a JSON pointer, or any field inside it.
func IsSetByUser(live *unstructured.Unstructured, pointer string) (bool, error) {
	fields, err := ownershipOf(live)
	return fields.isSetByUser(pointer), err
}

// ownership says who has set the fields of an object.
//
// The managed fields are not enough for a client-side `kubectl apply`. That command does not become the manager of a
// field that already has the applied value. It also stays the manager of a removed field that the CRD defaults.
type ownership struct {
	// ours and theirs are the JSON pointers of the operator's fields, and of the fields of all other managers.
	ours, theirs sets.Set[string]
	// applied is the object of the last client-side apply, or nil. It replaces the managed fields of that command.
	applied map[string]any
}

func (o ownership) isDeclared(pointer string) bool {
	return driftrule.Walk(o.applied, driftrule.StepsOf(pointer)) != nil
}

func (o ownership) isSetByUser(pointer string) bool {
	isInside := func(field string) bool { return isAtOrBelow(field, pointer) }
	return o.isDeclared(pointer) || slices.ContainsFunc(o.theirs.UnsortedList(), isInside)
}

func ownershipOf(live *unstructured.Unstructured) (ownership, error) {
	o := ownership{ours: sets.New[string](), theirs: sets.New[string](), applied: lastApplied(live)}
	for _, entry := range live.GetManagedFields() {
		if entry.FieldsV1 == nil || (entry.Manager == "kubectl-client-side-apply" && o.applied != nil) {
			continue
		}
		fields, owned := fieldpath.NewSet(), o.theirs
		if err := fields.FromJSON(bytes.NewReader(entry.FieldsV1.GetRawBytes())); err != nil {
			return o, fmt.Errorf("read managed fields of %s: %w", entry.Manager, err)
		}
		if entry.Manager == FieldManager {
			owned = o.ours
		}
		fields.Iterate(func(path fieldpath.Path) {
			if pointer, found := pointerTo(live.Object, path); found {
				owned.Insert(pointer)
			}
		})
	}
	return o, nil
}

func lastApplied(live *unstructured.Unstructured) (applied map[string]any) {
	// An absent or invalid annotation declares no field.
	_ = json.Unmarshal([]byte(live.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), &applied)
	return applied
}
