// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/yaml"

	operator "github.com/datapower-operator/datapower-operator"
)

// References are the fields in which Kustomize replaces names, as a file in configurations lists them.
type References struct {
	NameReference []NameReference   `json:"nameReference"`
	Images        []types.FieldSpec `json:"images"`
}

// NameReference has the fields that name objects of one kind.
type NameReference struct {
	Kind       string            `json:"kind"`
	FieldSpecs []types.FieldSpec `json:"fieldSpecs"`
}

// AllReferences returns the fields of the API that name an object or an image.
func AllReferences() (all References) {
	_ = yaml.Unmarshal([]byte(operator.NameReferences), &all) // The tests read this file too.
	return all
}

// Configures reports whether the configurations of some layers list a field.
func Configures(layers []Layer, field types.FieldSpec) bool {
	isField := func(f types.FieldSpec) bool {
		return plainPath(f) == plainPath(field) && (f.Kind == field.Kind || f.Kind == "")
	}
	hasField := func(r NameReference) bool { return slices.ContainsFunc(r.FieldSpecs, isField) }
	for _, layer := range layers {
		for _, file := range layer.paths(layer.Configurations) {
			var listed References
			data, _ := os.ReadFile(file)
			_ = yaml.Unmarshal(data, &listed) // Kustomize reports a missing or invalid file.
			if slices.ContainsFunc(listed.NameReference, hasField) || slices.ContainsFunc(listed.Images, isField) {
				return true
			}
		}
	}
	return false
}

// plainPath omits the optional marks of lists.
func plainPath(field types.FieldSpec) string { return strings.ReplaceAll(field.Path, "[]", "") }

// Value is the text of a field such as spec.users[0].passwordSecret.
type Value struct{ Field, Text string }

// Values returns the texts that the object has in a field of [References].
func (o Object) Values(field types.FieldSpec) []Value {
	if o.GetKind() != field.Kind {
		return nil
	}
	return valuesAt("", o.Object, strings.Split(plainPath(field), "/"))
}

func valuesAt(path string, value any, steps []string) (values []Value) {
	switch value := value.(type) {
	case []any:
		for i, item := range value {
			values = append(values, valuesAt(fmt.Sprintf("%s[%d]", path, i), item, steps)...)
		}
	case map[string]any:
		if len(steps) > 0 {
			return valuesAt(path+"."+steps[0], value[steps[0]], steps[1:])
		}
	case string:
		if len(steps) == 0 {
			return []Value{{Field: strings.TrimPrefix(path, "."), Text: value}}
		}
	}
	return values
}
