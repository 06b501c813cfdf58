package defaults

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

// atomicObject is the only default with x-kubernetes-map-type: atomic. managedFields contain the field itself, but no
// fields below it.
const atomicObject = "requiredDuringSchedulingIgnoredDuringExecution"

// leaf is a field without subfields, or an atomic one.
type leaf struct {
	path  []string
	value any
}

func leaves(object map[string]any, path []string) []leaf {
	var out []leaf
	for name, value := range object {
		below := append(slices.Clip(path), name)
		if inner, isMap := value.(map[string]any); isMap && len(inner) > 0 && name != atomicObject {
			out = append(out, leaves(inner, below)...)
		} else {
			out = append(out, leaf{below, value})
		}
	}
	return out
}

// refresh recomputes earlier defaults when fields that they depend on change. A field counts as a default if it has no
// field manager before or after the request, if its stored value equals the default for the stored spec, and if the
// request does not change it. Users who send whole objects also send defaults. Those stay unless the default changes or
// contradicts what the user wrote. Objects without field managers are not modified.
func refresh(object, old map[string]any, fill func(map[string]any)) {
	spec, isObject := object["spec"].(map[string]any)
	stored, isStored := old["spec"].(map[string]any)
	managers, before := ownersOf(object), ownersOf(old)
	if !isObject || !isStored || len(managers) == 0 || len(before) == 0 {
		return
	}
	dropDefaultUsers(spec, stored, managers, fill)
	defaults := slices.DeleteFunc(filledIn(stored, before, fill), func(field leaf) bool {
		return managers.own(field.path) || !reflect.DeepEqual(at(spec, field.path...), field.value)
	})
	fresh := runtime.DeepCopyJSON(spec)
	for _, field := range defaults {
		remove(fresh, field.path, managers)
	}
	fill(fresh)
	for _, field := range defaults {
		switch value := at(fresh, field.path...); {
		case value != nil:
			parent, _ := at(spec, field.path[:len(field.path)-1]...).(map[string]any)
			parent[field.path[len(field.path)-1]] = value
		case superseded(spec, field.path, managers):
			remove(spec, field.path, managers)
		}
	}
}

// dropDefaultUsers removes the default users when a user applies spec.users for the first time. Server-side apply
// merges users by name, but default users are only for services without users.
func dropDefaultUsers(spec, stored map[string]any, managers owners, fill func(map[string]any)) {
	users := []string{"users"}
	if !managers.apply(users) {
		return
	}
	filled := runtime.DeepCopyJSON(stored)
	delete(filled, "users")
	fill(filled)
	defaults, _ := filled["users"].([]any)
	if !reflect.DeepEqual(stored["users"], filled["users"]) {
		return
	}
	isUnowned := func(user any) bool {
		object, _ := user.(map[string]any)
		name, _ := object["name"].(string)
		return !managers.ownUser(name)
	}
	if all, ok := spec["users"].([]any); ok {
		spec["users"] = slices.DeleteFunc(all, func(user any) bool {
			isDefault := slices.ContainsFunc(defaults, func(d any) bool { return reflect.DeepEqual(d, user) })
			return isDefault && isUnowned(user)
		})
	}
}

// filledIn returns the spec fields that have no field manager and equal the default for the rest of the spec.
func filledIn(spec map[string]any, managers owners, fill func(map[string]any)) []leaf {
	owned := runtime.DeepCopyJSON(spec)
	for _, field := range leaves(owned, nil) {
		if !managers.own(field.path) {
			remove(owned, field.path, managers)
		}
	}
	filled := runtime.DeepCopyJSON(owned)
	fill(filled)
	return slices.DeleteFunc(leaves(filled, nil), func(field leaf) bool {
		isNew := field.value != nil && at(owned, field.path...) == nil
		return !isNew || !reflect.DeepEqual(at(spec, field.path...), field.value)
	})
}

// remove removes a field, and parent objects that become empty and have no field manager.
func remove(object map[string]any, path []string, managers owners) {
	for length := len(path); length > 0; length-- {
		parent, _ := at(object, path[:length-1]...).(map[string]any)
		inner, _ := parent[path[length-1]].(map[string]any)
		if length < len(path) && (len(inner) > 0 || managers.own(path[:length])) {
			return
		}
		delete(parent, path[length-1])
	}
}

// superseded reports whether a default must be removed because of another value that the user wrote. This applies to
// the default handler of a probe or a hook with another handler, and to the rest of the default affinity when a user
// applies an affinity, which replaces the default as a whole.
func superseded(spec map[string]any, path []string, managers owners) bool {
	if path[0] == "affinity" {
		return managers.apply(path[:1])
	}
	return slices.ContainsFunc(config.ReplacedHandlers(spec), func(handler []string) bool {
		return len(path) >= len(handler) && slices.Equal(path[:len(handler)], handler)
	})
}
