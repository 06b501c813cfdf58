// SPDX-License-Identifier: Apache-2.0

package config

import (
	"maps"
	"slices"
)

// IgnoredNulls returns the paths at which a manifest's spec has a null, although the service's effective spec gets one
// of these chart values there. The API server drops a null, so a null cannot remove a chart value.
func (v ChartValues) IgnoredNulls(written, effective map[string]any) (paths [][]string) {
	given, _ := parseValues(v[ServiceValuesKey]) // The function that loads the values reports this error.
	return slices.DeleteFunc(nullsIn(written, nil), func(path []string) bool {
		return valueAt(effective, path) == nil || !hasEffect(path, valueAt(given, path))
	})
}

func nullsIn(fields map[string]any, parent []string) (paths [][]string) {
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		path := append(slices.Clip(parent), name)
		switch value := fields[name].(type) {
		case nil:
			paths = append(paths, path)
		case map[string]any:
			paths = append(paths, nullsIn(value, path)...)
		}
	}
	return paths
}

// hasEffect reports whether a chart value differs from an absent one. An empty rolloutGate switches the gate on.
func hasEffect(path []string, value any) bool {
	switch value := value.(type) {
	case []any:
		return len(value) > 0
	case map[string]any:
		return len(value) > 0 || path[0] == "rolloutGate"
	}
	return value != nil
}
