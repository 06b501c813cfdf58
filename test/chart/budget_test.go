// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

func TestMinAvailableIsLoweredOnlyAsFarAsADrainNeeds(t *testing.T) {
	for scaling, fewest := range map[string]int{
		"replicas: 2": 2, "replicas: 4": 4,
		"podAutoScaling: {method: HPA, hpa: {maxReplicas: 9}}":                 1,
		"podAutoScaling: {method: HPA, hpa: {minReplicas: 3, maxReplicas: 9}}": 3,
	} {
		for _, text := range []string{"1", "2", "3", "1000000", "50%", "51%", "100%"} {
			name := scaling + ", " + text
			rendered := render(t, values(t, minimal, scaling, "podDisruptionBudget: {minAvailable: "+text+"}"))
			got := decode[policyv1.PodDisruptionBudget](t, rendered.find("PodDisruptionBudget")).Spec
			asked := intstr.Parse(text)
			staying, err := intstr.GetScaledValueFromIntOrPercent(&asked, fewest, true) // Kubernetes rounds up.
			require.NoError(t, err)
			switch {
			case staying < fewest:
				assert.Equal(t, &asked, got.MinAvailable, name)
			case fewest > 1:
				assert.Equal(t, new(intstr.FromInt(fewest-1)), got.MinAvailable, name)
			default:
				assert.Nil(t, got.MinAvailable, name)
				assert.Equal(t, new(intstr.FromInt32(1)), got.MaxUnavailable, name)
			}
		}
	}
}
