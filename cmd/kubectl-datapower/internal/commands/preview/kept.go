// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

// keptFields returns the fields whose default differs between two sets of chart values, but in which a service has
// another value than the new default. The webhook stores the defaults in the spec, so these values stay.
func keptFields(service *unstructured.Unstructured, before, after *config.Service) []string {
	spec, _ := service.Object["spec"].(map[string]any)
	return keptBelow("spec", spec, defaultsOf(service, before), defaultsOf(service, after))
}

// defaultsOf returns the effective spec of a new service that has only the version and the licence of another one. It
// returns nil for invalid chart values, which the caller has refused already.
func defaultsOf(service *unstructured.Unstructured, site *config.Service) map[string]any {
	own, _, _ := unstructured.NestedMap(service.Object, "spec")
	minimal := &unstructured.Unstructured{Object: map[string]any{}}
	minimal.SetGroupVersionKind(service.GroupVersionKind())
	spec := map[string]any{"version": own["version"], "license": own["license"]}
	minimal.Object["spec"] = spec
	d, err := defaults.FromValues(site.Values)
	if err != nil || defaults.Object(minimal.Object, d) != nil {
		return nil
	}
	effective, _ := site.EffectiveSpec(spec)
	return effective
}

func keptBelow(path string, own, before, after any) (kept []string) {
	fields, isMap := after.(map[string]any)
	switch {
	case own == nil, reflect.DeepEqual(before, after), fmt.Sprint(own) == fmt.Sprint(after):
		return nil
	case !isMap:
		return []string{path}
	}
	ownFields, _ := own.(map[string]any)
	earlier, _ := before.(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		kept = append(kept, keptBelow(path+"."+name, ownFields[name], earlier[name], fields[name])...)
	}
	return kept
}
