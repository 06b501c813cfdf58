// SPDX-License-Identifier: Apache-2.0

package config

import (
	"errors"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// Mistakes is the error for chart values with which a service that relies on them is invalid. Earlier versions accepted
// such values, so a mistake rejects only the edit that adds it.
type Mistakes field.ErrorList

// MistakesIn returns the mistakes that an error wraps, or nil.
func MistakesIn(err error) Mistakes {
	mistakes, _ := errors.AsType[Mistakes](err)
	return mistakes
}

func (m Mistakes) Error() string {
	var problems []string
	for _, mistake := range m {
		problems = append(problems, mistake.Error())
	}
	return "a service that relies on these values would be refused: " + strings.Join(problems, "; ")
}

// NameChartValues adds a remark to each problem whose field is in the effective spec of a service, but not in its
// stored spec. The user would otherwise look for that field in the service's file.
func NameChartValues(problems field.ErrorList, stored, effective map[string]any) {
	for _, problem := range problems {
		name, _, _ := strings.Cut(problem.Field, "[") // A list comes from one source as a whole.
		inSpec, isOfSpec := strings.CutPrefix(name, "spec.")
		keys := strings.Split(inSpec, ".")
		own, _, _ := unstructured.NestedFieldNoCopy(stored, keys...)
		merged, _, _ := unstructured.NestedFieldNoCopy(effective, keys...)
		if isOfSpec && own == nil && merged != nil {
			problem.Detail += fmt.Sprintf(" (%s comes from the operator's chart values: "+
				"set this field in the service to replace the chart value, or ask your administrator)", name)
		}
	}
}
