// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"encoding/json"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// desiredReplicas returns the number of pods after the next write of the StatefulSet. That is the live number if an
// autoscaler or an ignore-drift rule has the field. recorded is the rendered StatefulSet, and set may be nil.
func desiredReplicas(recorded json.RawMessage, set *appsv1.StatefulSet, ignored apply.Ignored) int32 {
	rendered := &unstructured.Unstructured{}
	isRendered := rendered.UnmarshalJSON(recorded) == nil
	switch {
	case set == nil && !isRendered:
		return 0
	case set == nil:
		return int32(ignored.ReplicasAfter(rendered, nil))
	}
	replicas := ptr.Deref(set.Spec.Replicas, 1)
	if !isRendered {
		return replicas
	}
	live := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"replicas": int64(replicas)}}}
	live.SetAnnotations(set.Annotations)
	live.SetManagedFields(set.ManagedFields) // A cached StatefulSet has none, but its hand-over is done already.
	return int32(ignored.ReplicasAfter(rendered, live))
}

// enforcePlan exempts the fields that carry out a plan from the ignore-drift rules. The update strategy may be left to
// others only while Kubernetes updates the pods by itself. observed may be nil.
func enforcePlan(
	staged *unstructured.Unstructured, plan rolloutstate.Plan, observed *appsv1.StatefulSet, ignored apply.Ignored,
) {
	ignored.Enforce(staged, apply.AnnotationPointer(datapower.RolloutPlanAnnotation))
	wasStaged := observed != nil && rolloutstate.PlanOf(observed).HasState()
	if plan.HasState() || wasStaged {
		ignored.Enforce(staged, "/spec/updateStrategy")
	}
}
