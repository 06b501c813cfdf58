// SPDX-License-Identifier: Apache-2.0

package status

import (
	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// refusalProblem reports that Kubernetes cannot create a pod.
func refusalProblem(in Input) problem {
	found := problem{reason: datapower.ReasonFailedCreate, cause: in.Refusal}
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
