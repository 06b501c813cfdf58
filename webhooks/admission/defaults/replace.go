// SPDX-License-Identifier: Apache-2.0

package defaults

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
)

// keepCopiedValues keeps the chart values of the stored spec if a client replaces that spec with its own manifest, as
// API Connect and kubectl replace do. So writing the same manifest again changes nothing. A field is kept only while
// the chart still has the stored values, so the service follows a changed chart value.
func keepCopiedValues(object, old map[string]any, d Defaults) error {
	spec, isObject := object["spec"].(map[string]any)
	stored, _ := old["spec"].(map[string]any)
	managers := ownersOf(old)
	if !isObject || !isReplacement(spec, stored, managers) {
		return nil
	}
	created := runtime.DeepCopyJSON(object)
	if err := Object(created, d); err != nil {
		return err
	}
	isEdited := func(field leaf) bool { return !field.isIn(stored) }
	isRemoved := func(path []string) bool { return managers.own(path) && at(spec, path...) == nil }
	isOutdated := func(field leaf) bool { return isRemoved(field.path) || !field.isIn(created["spec"]) }
	for name, value := range stored {
		hasChanged := isRemoved([]string{name}) || anyLeaf(spec, name, isEdited) || anyLeaf(stored, name, isOutdated)
		if d.hasChartValue(name) && !hasChanged {
			spec[name] = runtime.DeepCopyJSONValue(value)
		}
	}
	return nil
}

// anyLeaf reports whether a top-level field of a spec has a leaf that matches.
func anyLeaf(spec map[string]any, name string, matches func(leaf) bool) bool {
	value, exists := spec[name]
	return exists && slices.ContainsFunc(leaves(map[string]any{name: value}, nil), matches)
}

// isIn reports whether a spec has the leaf with the same value.
func (l leaf) isIn(spec any) bool {
	fields, _ := spec.(map[string]any)
	return reflect.DeepEqual(at(fields, l.path...), l.value)
}

// isReplacement reports whether spec has none of the fields that defaulting has added to stored. A patch that removes
// one such field keeps the others. Without field managers, the added fields are unknown.
func isReplacement(spec, stored map[string]any, managers owners) bool {
	hasDefaults := false
	for name, value := range stored {
		if name == "replicas" || managers.own([]string{name}) { // The schema adds replicas to each request.
			continue
		}
		if reflect.DeepEqual(spec[name], value) {
			return false
		}
		hasDefaults = true
	}
	return hasDefaults && len(managers) > 0
}

// hasChartValue reports whether the chart has a value for a top-level field of the spec.
func (d Defaults) hasChartValue(name string) bool {
	for _, values := range d.plain {
		if values[name] != nil {
			return true
		}
	}
	return false
}
