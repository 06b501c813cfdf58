package status

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// rollout is the progress of a StatefulSet.
type rollout struct {
	// complete means that the rollout has finished.
	complete bool
	// changing means that an intended change is in progress, so that pods which are not ready are no problem.
	changing bool
	// updating means that a revision has not reached all gateways yet.
	updating bool
	// partitioned means that the user's partition keeps pods at a previous revision.
	partitioned bool
	// message is the beginning of the message of Ready.
	message string
	// step is nil unless the rollout is running.
	step *v1beta3.Step
}

// applying describes the time in which Kubernetes has not processed the StatefulSet yet.
const applying = "applying the change"

// rolloutOf reports a StatefulSet as "kubectl rollout status" does. It also waits until a scale-down has deleted all
// pods.
func rolloutOf(in Input) rollout {
	set := in.StatefulSet
	if in.Foreign.exists() {
		ready, desired := gatewaysOf(in)
		return rollout{message: fmt.Sprintf("StatefulSet replicas ready: %d/%d", ready, desired)}
	}
	if set == nil {
		replicas := ptr.Deref(in.Service.Spec.Replicas, v1beta3.DefaultReplicas)
		return rollout{message: fmt.Sprintf("StatefulSet replicas ready: 0/%d", replicas)}
	}
	desired := desiredReplicas(set)
	message := fmt.Sprintf("StatefulSet replicas ready: %d/%d",
		rolloutstate.GatewaysAmong(set, set.Status.ReadyReplicas), desired)
	target := updateTarget(set, desired)
	written := rolloutstate.PlanOf(set) // The mode in the spec may still wait for a missing input.
	isManual := written.Policy.Manual || (written.IsLegacy() && rolloutstate.Manual(in.Service))
	if rolloutstate.OnHold(set) && !isManual {
		target = desired
	}
	switch {
	case unprocessed(in):
		return rollout{changing: true, message: message + ", " + applying}
	case rolloutstate.ExtraPodOf(set) > 0:
		return rollout{changing: true, updating: true, message: message + ", updating with an extra pod"}
	case set.Status.UpdatedReplicas < target && hasOutdated(set, in.Pods):
		return rollout{
			changing: true, updating: true,
			message: fmt.Sprintf("%s, updated: %d/%d", message, set.Status.UpdatedReplicas, target),
		}
	case in.Orphaned:
		return rollout{message: message + ", the StatefulSet is not adopted yet"}
	case set.Status.Replicas > desired:
		return rollout{changing: true, message: fmt.Sprintf("%s, surplus: %d", message, set.Status.Replicas-desired)}
	case written.State == rolloutstate.Waiting && set.Status.ReadyReplicas == desired:
		if rolloutstate.PauseRequested(in.Service) {
			return rollout{complete: true, message: message + ", a site change waits because the rollout is paused"}
		}
		if written.Obstacle.Rejected() {
			return rollout{complete: true, message: message + ", a site change cannot begin"}
		}
		return rollout{complete: true, message: message + ", a site change waits for its turn"}
	case desired == 0 && written.HoldsChange():
		return rollout{changing: true, updating: true, message: message + ", a change waits for the next start"}
	case set.Status.ReadyReplicas != desired:
		// No outdated pod is left while the last gateway is being replaced.
		isUnfinished := in.Record.HasCandidate() || set.Status.CurrentRevision != set.Status.UpdateRevision
		isDue := target == desired && written.State != rolloutstate.Waiting
		return rollout{changing: refusesOnlyStable(in), updating: isUnfinished && isDue, message: message}
	case isSoaking(in), written.State == rolloutstate.Verifying && written.NeedsSoak(): // The only gateway soaks.
		return rollout{changing: true, updating: true, message: message + ", the change is not promoted yet"}
	case set.Status.UpdatedReplicas < target && readyPods(in) < desired:
		return rollout{message: fmt.Sprintf("StatefulSet replicas ready: %d/%d", readyPods(in), desired)}
	case set.Status.UpdatedReplicas < target:
		return rollout{message: fmt.Sprintf("%s, updated: %d/%d", message, set.Status.UpdatedReplicas, target)}
	case target < desired && set.Status.UpdatedReplicas < desired && hasOutdated(set, in.Pods):
		message += fmt.Sprintf(", updated: %d/%d, partition: %d", set.Status.UpdatedReplicas, desired, desired-target)
		return rollout{complete: true, partitioned: true, message: message}
	default:
		return rollout{complete: true, message: message}
	}
}

// readyPods counts the ready gateways of the StatefulSet, which must exist. Its status counts a deleted pod as ready,
// but not as updated. So the pods decide while those numbers differ without an update.
func readyPods(in Input) (count int32) {
	status := in.StatefulSet.Status
	if status.UpdatedReplicas >= status.ReadyReplicas || hasOutdated(in.StatefulSet, in.Pods) {
		return status.ReadyReplicas
	}
	for i := range in.Pods {
		if gatewaypod.Serves(&in.Pods[i]) {
			count++
		}
	}
	return count
}

// unprocessed reports whether the status of the StatefulSet, which must exist, describes a previous spec.
func unprocessed(in Input) bool {
	return in.Outdated || in.StatefulSet.Status.ObservedGeneration < in.StatefulSet.Generation
}

// hibernated reports whether the operator has deleted the objects of the service because the user asked for it.
func hibernated(in Input) bool {
	isDeleted := find(in.Service.Status.Conditions, datapower.ConditionDeployed).Reason == datapower.ReasonHibernated
	return isDeleted && !in.Foreign.needsMigrate()
}

func desiredReplicas(set *appsv1.StatefulSet) int32 {
	return rolloutstate.ReplicasOf(set)
}

// updateTarget returns the number of pods that are updated. Pods below the partition keep their revision.
func updateTarget(set *appsv1.StatefulSet, desired int32) int32 {
	if rolloutstate.PlanOf(set).KeepsFirstPod() {
		return desired
	}
	return max(0, desired-successor.PartitionOf(set))
}

// hasOutdated reports whether pods have a previous revision. With OnDelete the StatefulSet controller never makes the
// newest revision the current one.
func hasOutdated(set *appsv1.StatefulSet, pods []corev1.Pod) bool {
	if replacedByOperator(set) { // The numbers are not enough, because a terminating pod never counts as updated.
		isOld := func(pod corev1.Pod) bool { return rolloutstate.PodOf(&pod).Revision != set.Status.UpdateRevision }
		return set.Status.UpdatedReplicas < set.Status.Replicas && slices.ContainsFunc(pods, isOld)
	}
	// A StatefulSet that has adopted pods knows only one revision.
	return set.Status.CurrentRevision != set.Status.UpdateRevision || len(oldPods(set, pods)) > 0
}

// replacedByOperator reports whether the operator decides when pods are replaced, and not Kubernetes.
func replacedByOperator(set *appsv1.StatefulSet) bool {
	return set != nil && rolloutstate.PlanOf(set).ReplacedBy() != rolloutstate.ByKubernetes
}
