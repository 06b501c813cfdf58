// SPDX-License-Identifier: Apache-2.0

package ownership

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// manualManagers are the field managers of the commands with which a person edits an object.
var manualManagers = []string{"kubectl-edit", "kubectl-patch", datapower.UndoFieldManager}

// Leftovers names the fields of a spec and the keys of a ConfigMap that a person has set, and that a file lacks.
// A field looks like spec.env, and a key like scripts/hello.js.
func Leftovers(live, file *unstructured.Unstructured) []string {
	names := sets.New[string]()
	for _, entry := range live.GetManagedFields() {
		if !slices.Contains(manualManagers, entry.Manager) || entry.Subresource != "" {
			continue
		}
		for path := range fieldsOf(entry).All() {
			names.Insert(nameOf(live, firstAbsent(path, file.Object)))
		}
	}
	return sets.List(names.Delete(""))
}

// IsScaled reports whether kubectl scale or an autoscaler has set the present replicas of an object. After a scale to
// 0, the API server records no manager for the replicas, not even for a later scale. A default may have none either.
func IsScaled(live *unstructured.Unstructured) bool {
	entries := live.GetManagedFields()
	ownsReplicas := func(entry metav1.ManagedFieldsEntry) bool {
		return fieldsOf(entry).Has(fieldpath.MakePathOrDie("spec", "replicas"))
	}
	isScale := func(entry metav1.ManagedFieldsEntry) bool { return entry.Subresource == "scale" }
	hasLostManager := len(entries) > 0 && !slices.ContainsFunc(entries, ownsReplicas)
	replicas, isSet, _ := unstructured.NestedInt64(live.Object, "spec", "replicas")
	isDefault := !isSet || replicas == v1beta3.DefaultReplicas
	return slices.ContainsFunc(entries, isScale) || (hasLostManager && !isDefault)
}

// nameOf is empty unless a path is below the spec or the data of an object.
func nameOf(object *unstructured.Unstructured, path fieldpath.Path) string {
	if len(path) < 2 {
		return ""
	}
	switch path[0].String() {
	case ".spec":
		return strings.TrimPrefix(path.String(), ".")
	case ".data", ".binaryData":
		return object.GetName() + "/" + strings.TrimPrefix(path[1].String(), ".")
	}
	return ""
}

// firstAbsent returns a path up to the first element that a file lacks, or nil if the file has the whole path.
// The result goes beyond a top field such as data.
func firstAbsent(path fieldpath.Path, file any) fieldpath.Path {
	for at, element := range path {
		file = childOf(file, element)
		if file == nil && at > 0 {
			return path[:at+1]
		}
	}
	return nil
}

// childOf returns a field of a map or an item of a list, or nil.
func childOf(parent any, element fieldpath.PathElement) any {
	if element.FieldName != nil {
		fields, _ := parent.(map[string]any)
		return fields[*element.FieldName]
	}
	items, _ := parent.([]any)
	at := slices.IndexFunc(items, func(item any) bool { return isItem(item, element) })
	if at < 0 {
		return nil
	}
	return items[at]
}

// isItem reports whether an element of a path selects an item of a list, by the item's value or by its keys.
func isItem(item any, element fieldpath.PathElement) bool {
	if element.Value != nil {
		return value.Equals(*element.Value, value.NewValueInterface(item))
	}
	fields, _ := item.(map[string]any)
	differs := func(key value.Field) bool { return !value.Equals(key.Value, value.NewValueInterface(fields[key.Name])) }
	return element.Key != nil && !slices.ContainsFunc(*element.Key, differs)
}
