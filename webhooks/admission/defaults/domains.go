package defaults

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"
)

// ConflictError is returned for a domain that is named twice, with different values of one field.
type ConflictError struct{ Conflicts field.ErrorList }

func (e *ConflictError) Error() string { return e.Conflicts.ToAggregate().Error() }

// mergeDomains merges the entries of spec.domains that name one domain into the first of them. API Connect may add a
// domain of its own beside one that the user configured. A gateway has each domain once, with the files of all entries
// in their order.
func mergeDomains(object map[string]any) error {
	spec, _ := object["spec"].(map[string]any)
	entries, _ := spec["domains"].([]any)
	path := field.NewPath("spec", "domains")
	var merged []any
	var conflicts field.ErrorList
	first := map[string]int{} // index in entries, by name
	for i, entry := range entries {
		domain, _ := entry.(map[string]any)
		name, isNamed := domain["name"].(string)
		before, isKnown := first[name]
		if isNamed && isKnown {
			conflicts = append(conflicts, mergeFields(entries[before].(map[string]any), domain, path.Index(before), path.Index(i))...)
			continue
		}
		if merged = append(merged, entry); isNamed {
			first[name] = i
		}
	}
	if len(conflicts) > 0 {
		return &ConflictError{conflicts}
	}
	if len(merged) < len(entries) {
		spec["domains"] = merged
	}
	return nil
}

// mergeFields adds the fields of other to object.
func mergeFields(object, other map[string]any, path, otherPath *field.Path) field.ErrorList {
	var conflicts field.ErrorList
	for _, name := range slices.Sorted(maps.Keys(other)) {
		at, otherAt := path.Child(name), otherPath.Child(name)
		existing, added := object[name], other[name]
		fields, isObject := existing.(map[string]any)
		addedFields, areObjects := added.(map[string]any)
		list, isList := existing.([]any)
		addedList, areLists := added.([]any)
		switch {
		case added == nil || reflect.DeepEqual(existing, added):
		case existing == nil:
			object[name] = added
		case isObject && areObjects && name != "passphrase": // its fields exclude each other
			conflicts = append(conflicts, mergeFields(fields, addedFields, at, otherAt)...)
		case isList && areLists:
			all, found := mergeLists(list, addedList, at, otherAt)
			object[name], conflicts = all, append(conflicts, found...)
		default:
			conflicts = append(conflicts, conflict(at, otherAt))
		}
	}
	return conflicts
}

// mergeLists appends the elements that a list lacks. So a client that adds its own to the merged list changes nothing.
// Two password aliases of one name are a conflict.
func mergeLists(list, added []any, path, addedPath *field.Path) ([]any, field.ErrorList) {
	var conflicts field.ErrorList
	known := make(map[string]int, len(list)+len(added))
	for i, element := range list {
		known[keyOf(element)] = i
	}
	list = slices.Clone(list)
	for i, element := range added {
		same, isKnown := known[keyOf(element)]
		if !isKnown {
			known[keyOf(element)] = len(list)
			list = append(list, element)
		} else if !reflect.DeepEqual(list[same], element) {
			conflicts = append(conflicts, conflict(path.Index(same), addedPath.Index(i)))
		}
	}
	return list, conflicts
}

// keyOf returns what an element is recognized by: the name of a password alias, or all of another element.
func keyOf(element any) string {
	fields, _ := element.(map[string]any)
	if alias, isText := fields["alias"].(string); isText {
		return "alias " + alias
	}
	return fmt.Sprintf("%#v", element) // sorts the keys of maps
}

func conflict(path, other *field.Path) *field.Error {
	return field.Invalid(other, field.OmitValueType{},
		fmt.Sprintf("the domain is listed twice, and %s has another value: remove one of the values", path))
}
