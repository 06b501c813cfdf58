// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
)

// hiddenField is a stored field of v1beta3 that an older version does not show.
type hiddenField struct {
	path  string
	value any
}

// hiddenFields returns the outermost fields that whole has and shown lacks, in a stable order. Both are JSON values.
func hiddenFields(whole, shown any, path *field.Path) (hidden []hiddenField) {
	if whole != nil && shown == nil {
		return []hiddenField{{path: path.String(), value: whole}}
	}
	switch whole := whole.(type) {
	case map[string]any:
		fields, _ := shown.(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(whole)) {
			hidden = append(hidden, hiddenFields(whole[name], fields[name], path.Child(name))...)
		}
	case []any:
		items, _ := shown.([]any)
		if len(items) != len(whole) {
			return []hiddenField{{path: path.String(), value: whole}}
		}
		for i := range whole {
			hidden = append(hidden, hiddenFields(whole[i], items[i], path.Index(i))...)
		}
	}
	return hidden
}

// isDefault reports whether a JSON value says no more than its default, which is nil if there is none.
func isDefault(value, byDefault any) bool {
	fields, isObject := value.(map[string]any)
	if !isObject {
		return fmt.Sprint(value) == fmt.Sprint(byDefault) // A quantity can be a number or a string.
	}
	defaults, _ := byDefault.(map[string]any)
	for name, inner := range fields {
		if !isDefault(inner, defaults[name]) {
			return false
		}
	}
	return len(fields) > 0 || byDefault != nil
}

// maxNames bounds the length of a message, because each domain can have hidden fields.
const maxNames = 10

func namesOf(fields []hiddenField) string {
	var names []string
	for _, f := range fields[:min(len(fields), maxNames)] {
		names = append(names, f.path)
	}
	if more := len(fields) - maxNames; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names, ", "), more)
	}
	return strings.Join(names, ", ")
}
