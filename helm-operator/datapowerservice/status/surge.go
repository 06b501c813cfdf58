// SPDX-License-Identifier: Apache-2.0

package status

import (
	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// withoutExtraPod limits a number of pods to the service's replicas while the StatefulSet has an extra pod. The extra
// pod so counts only in place of another one.
func withoutExtraPod(set *appsv1.StatefulSet, pods int32) int32 {
	if rolloutstate.ExtraPodOf(set) > 0 {
		return min(pods, desiredReplicas(set))
	}
	return pods
}

// refusalProblem reports that Kubernetes cannot create a pod.
func refusalProblem(in Input) problem {
	found := problem{reason: ReasonFailedCreate, cause: in.Refusal}
	if planOf(in).ExtraPod > 0 {
		found.remedy = rolloutstate.WithoutExtraPod
	}
	return found
}

// surgeWarnings reports a maxSurge that the running service does not allow.
func surgeWarnings(in Input) []string {
	conflict := in.Record.Policy.SurgeConflict
	if conflict == "" {
		return nil
	}
	return []string{"spec.updateStrategy.maxSurge has no effect, because " + conflict + ": remove one of the settings"}
}
