// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// StatefulSetFor returns the StatefulSet that carries out a plan.
func StatefulSetFor(r Record, plan rolloutstate.Plan) (*unstructured.Unstructured, error) {
	source := r.Desired
	if r.Stable != nil && plan.Hash == r.Stable.Hash {
		source = *r.Stable
	}
	var set, template map[string]any
	if err := utiljson.Unmarshal(r.StatefulSet, &set); err != nil {
		return nil, fmt.Errorf("decode the StatefulSet in the rollout record: %w", err)
	}
	if err := utiljson.Unmarshal(source.Template, &template); err != nil {
		return nil, fmt.Errorf("decode the pod template in the rollout record: %w", err)
	}
	spec := map[string]any{"template": template}
	if plan.ExtraPod > 0 {
		spec["replicas"] = int64(plan.ExtraPod) + 1
	}
	if strategy := plan.Strategy(); strategy != nil {
		spec["updateStrategy"] = strategy
	}
	for field, value := range spec {
		if err := unstructured.SetNestedField(set, value, "spec", field); err != nil {
			return nil, err
		}
	}
	encoded, err := json.Marshal(plan)
	if err != nil {
		return nil, fmt.Errorf("encode the plan: %w", err)
	}
	err = unstructured.SetNestedField(set, string(encoded), "metadata", "annotations", datapower.RolloutPlanAnnotation)
	return &unstructured.Unstructured{Object: set}, err
}
