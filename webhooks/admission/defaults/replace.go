// SPDX-License-Identifier: Apache-2.0

package defaults

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
)

// keepCopiedValues keeps the chart values of the stored spec if a client replaces that spec with its own manifest, as
// API Connect and kubectl replace do. So writing the same manifest again changes nothing. The function keeps a field
// only if a creation from the manifest would give the stored value, so no new chart value reaches the spec.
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
	isRemovedByUser := func(field leaf) bool { return managers.own(field.path) && at(spec, field.path...) == nil }
	for name, before := range stored {
		after := at(created, "spec", name)
		isUnchanged := d.hasChartValue(name) && reflect.DeepEqual(before, after)
		if isUnchanged && !slices.ContainsFunc(leaves(map[string]any{name: before}, nil), isRemovedByUser) {
			spec[name] = after
		}
	}
	return nil
}

// isReplacement reports whether spec has none of the fields that defaulting has added to stored. A patch that removes
// one such field keeps the others. Without field managers, the added fields are unknown.
func isReplacement(spec, stored map[string]any, managers owners) bool {
	hasDefaults := false
	for name, value := range stored {
		if managers.own([]string{name}) {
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
