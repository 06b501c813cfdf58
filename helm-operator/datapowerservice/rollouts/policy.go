// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// policyOf returns the policy of the running service. rendered is the StatefulSet.
func policyOf(
	in kind.Staging, service *v1beta3.DataPowerService, rendered *unstructured.Unstructured, isMonitored bool,
) rolloutstate.Policy {
	strategy, _, _ := unstructured.NestedString(rendered.Object, "spec", "updateStrategy", "type")
	onDelete := strategy == string(appsv1.OnDeleteStatefulSetStrategyType)
	policy := rolloutstate.PolicyOf(service, onDelete)
	if !policy.Surge {
		return policy
	}
	var conflict string
	policy.HasForeignReplicas = hasForeignReplicas(in)
	switch {
	case isMonitored:
		conflict = "peering is monitored, and an extra member would change the quorum"
	case policy.HasForeignReplicas:
		conflict = "an ignore-drift rule leaves the replicas of the StatefulSet to another program"
	default:
		return policy
	}
	policy = policy.WithSurge(false, isMonitored)
	// A chart value is meant only for the services that allow it.
	if own, _, _ := unstructured.NestedInt64(in.Resource.Object, "spec", "updateStrategy", "maxSurge"); own > 0 {
		policy.SurgeConflict = conflict
	}
	return policy
}

func hasForeignReplicas(in kind.Staging) bool {
	return in.Ignored.Covers(statefulSetKind.Kind, "/spec/replicas")
}

// fitsIgnoreRules reports whether a policy still applies. A change of the rules is no input of the chart.
func fitsIgnoreRules(policy rolloutstate.Policy, in kind.Staging) bool {
	dependsOnRules := policy.Surge || policy.HasForeignReplicas
	return !dependsOnRules || policy.HasForeignReplicas == hasForeignReplicas(in)
}
