package defaults

import (
	"bytes"
	"encoding/json"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// owner holds the spec fields of one field manager.
type owner struct {
	// fields has paths that are relative to the spec.
	fields *fieldpath.Set
	// applies is true if the manager uses server-side apply.
	applies bool
}

type owners []owner

// ownersOf returns the field managers of an object, and the fields of its last `kubectl apply`.
func ownersOf(object map[string]any) owners {
	var out owners
	managers, _ := at(object, "metadata", "managedFields").([]any)
	for _, element := range managers {
		manager, _ := element.(map[string]any)
		encoded, err := json.Marshal(manager["fieldsV1"])
		fields, spec := fieldpath.NewSet(), pathOf("spec")
		isReadable := err == nil && fields.FromJSON(bytes.NewReader(encoded)) == nil
		if isReadable && manager["subresource"] == nil && hasPrefix(fields, spec) {
			out = append(out, owner{fields.WithPrefix(spec[0]), manager["operation"] == "Apply"})
		}
	}
	if applied := lastApplied(object); len(out) > 0 && applied != nil {
		fields := fieldpath.NewSet()
		for _, field := range leaves(applied, nil) {
			fields.Insert(pathOf(field.path...))
		}
		out = append(out, owner{fields: fields})
	}
	return out
}

// lastApplied returns the spec of the last `kubectl apply`, if it has the object's version. This also covers applied
// values that equal the stored default: they have no field manager, because the API server records only changes.
func lastApplied(object map[string]any) map[string]any {
	text, _ := at(object, "metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration").(string)
	var noted map[string]any
	if json.Unmarshal([]byte(text), &noted) != nil || noted["apiVersion"] != object["apiVersion"] {
		return nil
	}
	spec, _ := noted["spec"].(map[string]any)
	return spec
}

// own reports whether a field manager owns a spec field or a field below it.
func (o owners) own(path []string) bool { return o.ownPath(pathOf(path...)) }

// ownUser reports whether a field manager owns the entry of spec.users with this name.
func (o owners) ownUser(name string) bool {
	return o.ownPath(append(pathOf("users"), fieldpath.PathElement{Key: fieldpath.KeyByFields("name", name)}))
}

func (o owners) ownPath(path fieldpath.Path) bool {
	return slices.ContainsFunc(o, func(manager owner) bool { return hasPrefix(manager.fields, path) })
}

// apply is own for managers that use server-side apply.
func (o owners) apply(path []string) bool {
	return slices.DeleteFunc(slices.Clone(o), func(manager owner) bool { return !manager.applies }).own(path)
}

// hasPrefix reports whether a set has a path, or any path below it.
func hasPrefix(set *fieldpath.Set, path fieldpath.Path) bool {
	below := set
	for _, element := range path {
		below = below.WithPrefix(element)
	}
	return set.Has(path) || !below.Empty()
}

func pathOf(names ...string) (path fieldpath.Path) {
	for _, name := range names {
		path = append(path, fieldpath.FieldNameElement(name))
	}
	return path
}
