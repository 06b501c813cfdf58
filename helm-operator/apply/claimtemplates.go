// SPDX-License-Identifier: Apache-2.0

package apply

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply/driftrule"
)

// keepClaimMetadata gives the claim templates of a StatefulSet the labels and annotations that they were created with,
// because the API server refuses any change of these templates.
func keepClaimMetadata(desired, live *unstructured.Unstructured) {
	path := []string{"spec", "volumeClaimTemplates"}
	templates, _ := driftrule.Walk(desired.Object, path).([]any)
	liveTemplates, _ := driftrule.Walk(live.Object, path).([]any)
	for i := range min(len(templates), len(liveTemplates)) {
		into, _ := driftrule.Walk(templates[i], []string{"metadata"}).(map[string]any)
		from, _ := driftrule.Walk(liveTemplates[i], []string{"metadata"}).(map[string]any)
		for _, field := range []string{"labels", "annotations"} {
			if delete(into, field); into != nil && from[field] != nil {
				into[field] = from[field]
			}
		}
	}
}
