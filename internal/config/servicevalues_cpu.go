// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// minimumCPULimit is the lowest spec.resources.limits.cpu that the CRD accepts. The minimum of the request is lower.
const minimumCPULimit = "500m"

// addMinimumCPULimits adds a default CPU limit to each default CPU request below [minimumCPULimit]. Without a default,
// the limit would equal the request, and the API server would reject it.
func addMinimumCPULimits(values map[string]any) error {
	for use := range mapAt(values, "defaults/resources") {
		resources := mapAt(values, "defaults/resources/"+use)
		request, err := resource.ParseQuantity(fmt.Sprint(mapAt(resources, "requests")["cpu"]))
		isSmall := err == nil && request.Cmp(resource.MustParse(minimumCPULimit)) < 0
		if !isSmall || mapAt(resources, "limits")["cpu"] != nil {
			continue
		}
		if err := unstructured.SetNestedField(resources, minimumCPULimit, "limits", "cpu"); err != nil {
			return fmt.Errorf("at '/defaults/resources/%s/limits': %w", use, err)
		}
	}
	return nil
}
