// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// MinimumCPULimit is the lowest spec.resources.limits.cpu that the CRD accepts. The minimum of the request is lower.
const MinimumCPULimit = "500m"

// addMinimumCPULimits adds a default CPU limit to each default CPU request below [MinimumCPULimit]. Without a default,
// the limit would equal the request, and the API server would reject it.
func addMinimumCPULimits(values map[string]any) error {
	for use := range mapAt(values, "defaults/resources") {
		resources := mapAt(values, "defaults/resources/"+use)
		request, err := resource.ParseQuantity(fmt.Sprint(mapAt(resources, "requests")["cpu"]))
		isSmall := err == nil && request.Cmp(resource.MustParse(MinimumCPULimit)) < 0
		if !isSmall || mapAt(resources, "limits")["cpu"] != nil {
			continue
		}
		if err := unstructured.SetNestedField(resources, MinimumCPULimit, "limits", "cpu"); err != nil {
			return fmt.Errorf("at '/defaults/resources/%s/limits': %w", use, err)
		}
	}
	return nil
}
