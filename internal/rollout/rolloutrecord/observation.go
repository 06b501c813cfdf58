package rolloutrecord

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// Observation is the state of the cluster that a decision is based on.
type Observation struct {
	// Service is the name of the service.
	Service string
	// Set is nil if the StatefulSet does not exist.
	Set *Set
	// Pods are all pods of the service, also those that a deleted StatefulSet has left behind.
	Pods []rolloutstate.Pod
	// Replicas is the number of pods that the service should have, without the extra pod.
	Replicas int32
	// Paused is true if the user has paused the rollout.
	Paused bool
	// Accepted is the name or the hash of the revision that the user has accepted, or empty.
	Accepted string
	// Promoted and Aborted are the names of the revisions that the user has promoted and aborted, or empty.
	Promoted, Aborted string
	// IsSpecRefused is true if the operator cannot deploy the present spec or inputs.
	IsSpecRefused bool
	// Retry is the [rolloutstate.RequestedRetry] of the service.
	Retry string
	// AllowsPeeringLoss is true if the service has the annotation datapower.ibm.com/allow-peering-loss.
	AllowsPeeringLoss bool
	// SkipsQueue is true if the site changes of this service need no place.
	SkipsQueue bool
	// HasOwnStrategy is true if an ignore-drift rule leaves the type or the partition of the update to the user.
	HasOwnStrategy bool
	// IsRefused is true if Kubernetes cannot create a pod, for example because of a quota.
	IsRefused bool
	// RefusedSince is the time since which IsRefused is true and no gateway serves, or zero.
	RefusedSince time.Time
	// Verdict is the verdict on the newest DataPowerRollout, and VerdictFor is the name of that rollout's revision.
	Verdict    rolloutstate.Verdict
	VerdictFor string
	// Soak is the soak on that rollout.
	Soak rolloutstate.Soak
	// Now is the time at which certificates must be valid.
	Now time.Time
	// Peerings has the settings that were read for the revisions with [LacksPeerings], by the hash of the revision.
	Peerings map[string][]membership.Settings
	// RuleRemoval is nil unless the StatefulSet is about to get what an ignore-drift rule has held back.
	RuleRemoval *RuleRemoval
	// Writes says which objects the caller is about to write.
	Writes Writes
}

func (o Observation) withReplicas(replicas int32) Observation {
	o.Replicas = replicas
	return o
}

// Set is what a decision needs to know about the StatefulSet.
type Set struct {
	// Plan is the plan that the StatefulSet was last written with.
	Plan rolloutstate.Plan
	// Replicas is spec.replicas without the extra pod.
	Replicas int32
	// Current and Update are status.currentRevision and status.updateRevision.
	Current, Update string
	// IsOrdered is true if Kubernetes creates a pod only after all lower pods are ready.
	IsOrdered bool
	// InSync is true if the status describes the present spec.
	InSync bool
	// MaybeEdited is true until the operator has made sure that the spec is the one that it wrote. After an edit such
	// as kubectl rollout undo, Plan no longer says which template the StatefulSet has.
	MaybeEdited bool
}

// failsToStart reports whether a problem has kept the pod from starting for longer than its grace period.
func (o Observation) failsToStart(p rolloutstate.Pod) bool {
	isStarting := !p.Ready && !p.Terminating
	return isStarting && p.HasProblem && !o.Now.Before(p.FailsAt)
}

// anyServes reports whether an admitted pod of the revision is ready. A soaking canary proves nothing, also in the
// moment after a failed check has closed its readiness gate.
func (o Observation) anyServes(revision string) bool {
	return slices.ContainsFunc(o.Pods, func(pod rolloutstate.Pod) bool {
		isAdmitted := !pod.Soaks && !pod.GateClosed
		return pod.Runs(revision) && pod.Ready && isAdmitted
	})
}

// anyHas reports whether a pod was created from the revision. The pod may be terminating.
func (o Observation) anyHas(revision string) bool {
	return slices.ContainsFunc(o.Pods, func(pod rolloutstate.Pod) bool { return pod.Revision == revision })
}

// allRun reports whether no pod is missing and every pod runs the revision.
func (o Observation) allRun(revision string) bool {
	other := func(pod rolloutstate.Pod) bool { return !pod.Runs(revision) }
	return len(o.Pods) >= int(o.Replicas) && !slices.ContainsFunc(o.Pods, other)
}

func (o Observation) allServe(revision string) bool {
	return o.allRun(revision) && !slices.ContainsFunc(o.Pods, func(pod rolloutstate.Pod) bool { return !pod.Ready })
}

func (o Observation) anyOutdated(revision string) bool {
	return slices.ContainsFunc(o.Pods, func(pod rolloutstate.Pod) bool { return pod.Revision != revision })
}

func (o Observation) terminating() int32 {
	return rolloutstate.Count(o.Pods, func(pod rolloutstate.Pod) bool { return pod.Terminating })
}

// SetOf summarizes a StatefulSet.
func SetOf(set *appsv1.StatefulSet) *Set {
	return &Set{
		Plan: rolloutstate.PlanOf(set), Replicas: rolloutstate.ReplicasOf(set),
		IsOrdered: set.Spec.PodManagementPolicy == appsv1.OrderedReadyPodManagement,
		Current:   set.Status.CurrentRevision, Update: set.Status.UpdateRevision,
		InSync: set.Status.ObservedGeneration == set.Generation,
	}
}
