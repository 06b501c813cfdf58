// SPDX-License-Identifier: Apache-2.0

package config

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Kubernetes allows one handler in a probe or a hook, but Helm merges maps. So the handler of a spec replaces that of
// the chart values.
var (
	probesAndHooks = [][]string{
		{"livenessProbe"}, {"readinessProbe"}, {"lifecycle", "postStart"}, {"lifecycle", "preStop"},
	}
	handlers = []string{"exec", "grpc", "httpGet", "sleep", "tcpSocket"}
)

// ReplacedHandlers returns the paths of the handlers in whose probe or hook a spec has another handler.
func ReplacedHandlers(spec map[string]any) (paths [][]string) {
	for _, owner := range probesAndHooks {
		fields, _ := valueAt(spec, owner).(map[string]any)
		for _, handler := range handlers {
			isOther := func(other string) bool { return other != handler && fields[other] != nil }
			if slices.ContainsFunc(handlers, isOther) {
				paths = append(paths, append(slices.Clip(owner), handler))
			}
		}
	}
	return paths
}

// WithoutReplacedHandlers returns chart values without the [ReplacedHandlers] of a spec. It changes no argument, and
// the result shares data with the chart values.
func WithoutReplacedHandlers(chartValues, spec map[string]any) map[string]any {
	for _, path := range ReplacedHandlers(spec) {
		if valueAt(chartValues, path) != nil {
			chartValues = withoutPath(chartValues, path)
		}
	}
	return chartValues
}

func valueAt(values map[string]any, path []string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(values, path...)
	return value
}

// withoutPath copies only the maps on the path.
func withoutPath(values map[string]any, path []string) map[string]any {
	values = maps.Clone(values)
	if inner, isMap := values[path[0]].(map[string]any); isMap && len(path) > 1 {
		values[path[0]] = withoutPath(inner, path[1:])
	} else {
		delete(values, path[0])
	}
	return values
}
