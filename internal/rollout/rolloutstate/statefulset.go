package rolloutstate

import (
	"cmp"
	"encoding/json"
	"math"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
)

// HoldPartition is above all ordinals, including those that an autoscaler adds.
const HoldPartition = math.MaxInt32

// Strategy returns the update strategy of a stage, or nil if the StatefulSet keeps the rendered strategy.
func (s Stage) Strategy() map[string]any {
	switch s {
	case HoldDesired:
		return rolling(HoldPartition)
	case AdvanceCurrent:
		return rolling(0)
	case UseStable:
		return map[string]any{"type": "OnDelete"}
	default:
		return nil
	}
}

// Strategy returns the update strategy of a plan, or nil if the StatefulSet keeps the rendered strategy.
func (p Plan) Strategy() map[string]any {
	switch {
	case p.KeepsFirstPod():
		return rolling(1)
	case p.Stage != UseDesired:
		return p.Stage.Strategy()
	case p.LastGateway != "":
		return UseStable.Strategy()
	case p.TriesExtraPod:
		return rolling(int64(p.ExtraPod))
	case p.Policy.Surge: // The sidecar replaces the pods, whatever strategy an edited chart renders.
		return UseStable.Strategy()
	case p.Policy.HasForeignReplicas && !p.Policy.Operated: // The chart does not know that maxSurge has no effect.
		return rolling(0)
	}
	return nil
}

func rolling(partition int64) map[string]any {
	return map[string]any{"type": "RollingUpdate", "rollingUpdate": map[string]any{"partition": partition}}
}

// maxPlanSize is the size of the largest plan that caches keep, in bytes. The largest rollout gate needs about 80 KiB.
const maxPlanSize = 128 << 10

// PlanAnnotations returns the annotations of a StatefulSet that a cache must keep for [PlanOf].
func PlanAnnotations(set *appsv1.StatefulSet) map[string]string {
	if text := set.Annotations[datapower.RolloutPlanAnnotation]; text != "" && len(text) <= maxPlanSize {
		return map[string]string{datapower.RolloutPlanAnnotation: text}
	}
	return nil
}

// PlanOf returns the plan that a StatefulSet was last written with.
//
// A StatefulSet of an earlier operator version has no plan until the helm-operator has taken it over. Its plan is
// derived from its update strategy and its status, and is [Plan.IsLegacy].
func PlanOf(set *appsv1.StatefulSet) Plan {
	var plan Plan
	if json.Unmarshal([]byte(set.Annotations[datapower.RolloutPlanAnnotation]), &plan) == nil && plan.Hash != "" {
		return plan
	}
	plan = Plan{Stable: set.Status.CurrentRevision, Desired: set.Status.UpdateRevision}
	if OnHold(set) {
		plan.Stage = HoldDesired
	}
	plan.Policy.Operated = OnHold(set) || set.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType
	return plan
}

// OnHold reports whether a StatefulSet has the partition [HoldPartition].
func OnHold(set *appsv1.StatefulSet) bool { return successor.PartitionOf(set) == HoldPartition }

// NextRevision returns the revision that Kubernetes creates pods from, unless the user has set a partition.
func NextRevision(set *appsv1.StatefulSet) string {
	if OnHold(set) {
		return set.Status.CurrentRevision
	}
	return set.Status.UpdateRevision
}

// TowardsDesired returns the StatefulSet with a status that describes the progress towards the desired revision.
// Kubernetes' own status describes the stable revision while the StatefulSet has the stable template.
func TowardsDesired(set *appsv1.StatefulSet, pods []Pod) *appsv1.StatefulSet {
	plan := PlanOf(set)
	if !plan.LacksDesiredTemplate() {
		return set
	}
	view := set.DeepCopy()
	view.Status.UpdateRevision, view.Status.UpdatedReplicas = cmp.Or(plan.Desired, set.Status.UpdateRevision), 0
	for _, pod := range pods {
		if pod.Runs(plan.Desired) {
			view.Status.UpdatedReplicas++
		}
	}
	return view
}
