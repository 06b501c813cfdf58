// SPDX-License-Identifier: Apache-2.0

package config

import (
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// withChartFallbacks returns overrideValues in which an environment variable that is not set, and has no default in the
// watches file, yields the chart's value. It stays an override, so that no spec can change it.
func withChartFallbacks(overrides, chartValues map[string]any) map[string]any {
	out := maps.Clone(overrides)
	for path, override := range overrides {
		value, found, _ := unstructured.NestedFieldNoCopy(chartValues, strings.Split(path, ".")...)
		if text, isText := override.(string); isText && found {
			out[path] = variableOrValue{text, value}
		}
	}
	return out
}

// variableOrValue is an override that has a value for the case that the variables in its text yield nothing.
type variableOrValue struct {
	text  string
	value any
}

func (v variableOrValue) expand(lookupEnv func(string) string) (any, error) {
	readsVariable := false
	expanded, err := expand(v.text, func(name string) string {
		readsVariable = true
		return lookupEnv(name)
	})
	list, isList := expanded.([]any)
	isEmpty := expanded == "" || (isList && len(list) == 0)
	if readsVariable && isEmpty {
		return v.value, nil
	}
	return expanded, err
}
