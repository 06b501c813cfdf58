// SPDX-License-Identifier: Apache-2.0

package defaults

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
)

// dependencies has the paths of the settings from which the defaults of another field of the spec follow.
var dependencies = map[string][][]string{
	"resources":      {{"license", "use"}},
	"readinessProbe": {{"healthCheck", "probe", "port"}},
	"livenessProbe":  {{"healthCheck", "probe", "port"}, {"healthCheck", "watchdog"}},
}

// untouchedFields returns a function that reports whether an update must leave a field of a service's spec without
// further defaults. A stored default looks like the user's edit, so it would end the wait of a site change.
func untouchedFields(object, old map[string]any) func(name string) bool {
	spec, _ := object["spec"].(map[string]any)
	stored, _ := old["spec"].(map[string]any)
	isComparable := object["kind"] == serviceKind && object["apiVersion"] == old["apiVersion"]
	if !isComparable || isReplacement(spec, stored, ownersOf(old)) {
		return func(string) bool { return false }
	}
	requested := runtime.DeepCopyJSON(spec)
	isEdited := func(path []string) bool { return !reflect.DeepEqual(at(requested, path...), at(stored, path...)) }
	return func(name string) bool {
		isNeededForScaling := name == "replicas"
		return !isNeededForScaling && !isEdited([]string{name}) && !slices.ContainsFunc(dependencies[name], isEdited)
	}
}

// fillExcept sets the defaults of a spec, and leaves some top-level fields as they are.
func fillExcept(spec map[string]any, isExcepted func(name string) bool, fill func(map[string]any)) {
	filled := runtime.DeepCopyJSON(spec)
	fill(filled)
	for name, value := range filled {
		if !isExcepted(name) {
			spec[name] = value
		}
	}
}
