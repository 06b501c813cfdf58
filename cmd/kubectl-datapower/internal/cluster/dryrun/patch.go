// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
)

// errNoPatch replaces the library's error, which quotes the objects.
var errNoPatch = errors.New("the file cannot be merged with the annotation " + corev1.LastAppliedConfigAnnotation +
	": repair that annotation with kubectl apply set-last-applied")

// threeWayPatch returns the patch that sets the fields of a file, and removes those that only the previous file had.
func threeWayPatch(live, file *unstructured.Unstructured, method Method) ([]byte, error) {
	previous := []byte(live.GetAnnotations()[corev1.LastAppliedConfigAnnotation])
	var previousErr error
	if method.Strategy == OwnedFields {
		previous, previousErr = json.Marshal(OwnedBy(method.FieldManager(), live))
		file = withSharedMaps(file, live)
	}
	modified, modifiedErr := file.MarshalJSON()
	current, currentErr := live.MarshalJSON()
	if err := errors.Join(previousErr, modifiedErr, currentErr); err != nil {
		return nil, err
	}
	patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(previous, modified, current)
	if err != nil {
		return nil, errNoPatch
	}
	return patch, nil
}

// OwnedBy returns the part of an object that a field manager has set. As in a merge patch, a list counts as one value.
func OwnedBy(manager string, live *unstructured.Unstructured) map[string]any {
	owned := map[string]any{}
	for _, entry := range live.GetManagedFields() {
		if entry.Manager == manager {
			copyFields(owned, live.Object, fieldsOf(entry))
		}
	}
	return owned
}

func copyFields(into, from, fields map[string]any) {
	for key, below := range fields {
		name, isField := strings.CutPrefix(key, "f:")
		if !isField || from[name] == nil {
			continue
		}
		source, isMap := from[name].(map[string]any)
		nested, _ := below.(map[string]any)
		if !isMap || len(nested) == 0 {
			into[name] = from[name]
			continue
		}
		target, exists := into[name].(map[string]any)
		if !exists {
			target = map[string]any{}
			into[name] = target
		}
		copyFields(target, source, nested)
	}
}

// withSharedMaps gives a file empty maps where the patch would otherwise remove the entries of other managers too. For
// example, the manager of a Secret owns data even if its file has only stringData.
func withSharedMaps(file, live *unstructured.Unstructured) *unstructured.Unstructured {
	out := file.DeepCopy()
	for _, path := range [][]string{{"metadata", "annotations"}, {"metadata", "labels"}, {"data"}} {
		_, isLive, _ := unstructured.NestedFieldNoCopy(live.Object, path...)
		own, _, _ := unstructured.NestedFieldNoCopy(out.Object, path...)
		if isLive && own == nil {
			_ = unstructured.SetNestedField(out.Object, map[string]any{}, path...) // The parent is a map.
		}
	}
	return out
}

// driftedFields returns the paths of the spec's fields that differ from the file, and that only other managers own.
func driftedFields(live, file *unstructured.Unstructured, manager string) [][]string {
	return driftBelow([]string{"spec"}, live.Object["spec"], file.Object["spec"], OwnedBy(manager, live)["spec"])
}

func driftBelow(path []string, live, file, owned any) (drifted [][]string) {
	liveFields, isLiveMap := live.(map[string]any)
	fileFields, isFileMap := file.(map[string]any)
	if !isLiveMap || !isFileMap {
		differs := live != nil && fmt.Sprint(live) != fmt.Sprint(file) // The numbers of a file may be floats.
		if differs && owned == nil {
			return [][]string{path}
		}
		return nil
	}
	ownedFields, _ := owned.(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(fileFields)) {
		below := append(slices.Clone(path), name)
		drifted = append(drifted, driftBelow(below, liveFields[name], fileFields[name], ownedFields[name])...)
	}
	return drifted
}
