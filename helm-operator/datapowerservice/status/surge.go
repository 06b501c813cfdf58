// SPDX-License-Identifier: Apache-2.0

package status

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// refusalProblem reports that Kubernetes cannot create a pod.
func refusalProblem(in Input) problem {
	found := problem{reason: datapower.ReasonFailedCreate, cause: in.Refusal}
	if planOf(in).ExtraPod > 0 {
		found.remedy = rolloutstate.WithoutExtraPod
	}
	isAboutEarlierSpec := in.StatefulSet != nil && unprocessed(in)
	found.outdated = isAboutEarlierSpec || refusesOnlyStable(in)
	return found
}

// refusesOnlyStable reports whether the candidate has its one pod, so that the refused pods would have the stable
// revision. Those pods get the candidate once its trial has ended.
func refusesOnlyStable(in Input) bool {
	plan := planOf(in)
	isVerifying := plan.State == rolloutstate.Verifying && plan.Stage != rolloutstate.UseDesired
	isOnTrial := isVerifying || plan.TriesExtraPod
	runsCandidate := func(pod corev1.Pod) bool { return rolloutstate.PodOf(&pod).Runs(plan.Desired) }
	return in.Refusal != "" && isOnTrial && slices.ContainsFunc(in.Pods, runsCandidate)
}

// surgeWarnings reports a maxSurge that the running service does not allow.
func surgeWarnings(in Input) []string {
	conflict := in.Record.Policy.SurgeConflict
	if conflict == "" {
		return nil
	}
	return []string{"spec.updateStrategy.maxSurge has no effect, because " + conflict + ": remove one of the settings"}
}
