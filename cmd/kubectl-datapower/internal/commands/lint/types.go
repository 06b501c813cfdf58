// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
)

// pathOfKind returns the path, with the indexes of lists, of the first value that has a kind of JSON. steps are the
// names of the fields that lead to the value, because errors of package json have no indexes.
func pathOfKind(value any, steps []string, kind string) (path string, found bool) {
	if len(steps) == 0 && strings.HasPrefix(kind, kindOf(value)) {
		return "", true
	}
	switch value := value.(type) {
	case []any:
		for i, item := range value {
			if rest, found := pathOfKind(item, steps, kind); found {
				return fmt.Sprintf("[%d]%s", i, rest), true
			}
		}
	case map[string]any:
		if len(steps) > 0 {
			rest, found := pathOfKind(value[steps[0]], steps[1:], kind)
			return "." + steps[0] + rest, found
		}
	}
	return "", false
}

// firstFraction returns the first number below a path that is no integer, and its path. In a spec that can be decoded,
// such a number is a quantity. The CRD takes a quantity only as an integer or as a string.
func firstFraction(path string, value any) (found string, number float64) {
	children := map[string]any{}
	switch value := value.(type) {
	case float64:
		if value != math.Trunc(value) {
			return path, value
		}
	case []any:
		for i, item := range value {
			children[fmt.Sprintf("%s[%d]", path, i)] = item
		}
	case map[string]any:
		for key, field := range value {
			children[path+"."+key] = field
		}
	}
	for _, child := range slices.Sorted(maps.Keys(children)) {
		if found, number = firstFraction(child, children[child]); found != "" {
			break
		}
	}
	return found, number
}

func kindOf(value any) string {
	switch value.(type) {
	case nil:
		return "null"
	case map[string]any:
		return "object"
	case []any:
		return "array"
	case string:
		return "string"
	case bool:
		return "bool"
	}
	return "number"
}
