// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// lastGateway returns the [rolloutstate.Plan.LastGateway] for a plan that is otherwise complete.
func lastGateway(r Record, o Observation, plan rolloutstate.Plan) string {
	isUpToUser := r.Policy.Manual || o.HasOwnStrategy
	waitsForLowerPods := o.Set != nil && o.Set.IsOrdered
	if plan.ReplacedBy() != rolloutstate.ByKubernetes || isUpToUser || waitsForLowerPods {
		return ""
	}
	highest := max(o.Replicas-1, plan.ExtraPod)
	isLowerGateway := func(pod rolloutstate.Pod) bool { return pod.Ordinal() < highest && pod.Serves() }
	if highest == 0 || slices.ContainsFunc(o.Pods, isLowerGateway) {
		return ""
	}
	for _, pod := range o.Pods {
		if pod.Ordinal() == highest && pod.Serves() && pod.Revision != r.Desired.Name {
			return pod.Name
		}
	}
	return ""
}
