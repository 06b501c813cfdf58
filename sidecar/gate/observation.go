// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// ManageableAnnotation on a DataPowerRollout says that REST management worked when the rollout began. With one replica,
// no old gateway is left to show that.
const ManageableAnnotation = datapower.Group + "/was-manageable"

// Observation is everything that the gate knows about a service at one time.
type Observation struct {
	Now     time.Time
	Service *v1beta3.DataPowerService
	Set     *appsv1.StatefulSet
	// Plan is the plan of Set, and Pods are the pods of Set.
	Plan rolloutstate.Plan
	Pods []*corev1.Pod
	// Rollout is the DataPowerRollout of the StatefulSet's update revision, or nil.
	Rollout *v1beta1.DataPowerRollout
	// StartTimeout is how long a gateway may take to start. 0 means the time of the chart's own startup probe.
	StartTimeout time.Duration
	// Reading is nil unless [NeedsReading] was true.
	Reading *Reading
	// IsBeforeReplacement is true if the caller is about to replace a pod. The gate then only looks for a lost canary.
	IsBeforeReplacement bool
	// Details explain a rejection better than the check itself can. They cost requests, so the caller looks them up
	// only after a rejection, and then decides again. They change nothing but the verdict's message.
	Details string
}

// Reading is one comparison of an updated gateway with an old one.
type Reading struct {
	// ObjectsDown describes the objects that the change has taken down. It is empty if there are none.
	ObjectsDown string
	// IsUncompared is true if the old gateways have no REST management, so the objects may be down on them too.
	IsUncompared bool
	// ClosedPorts are the target ports of spec.expose on which only the old gateway listens. If objects are down and
	// the plan tolerates that, they are all target ports on which the updated gateway does not listen.
	ClosedPorts []int32
	// Unjoined says why the updated gateway is not in the running group of a peering.
	Unjoined string
	// Failure is nil if the updated gateway could be read.
	Failure *Failure
}

// Failure says why a gateway could not be read.
type Failure struct {
	Message string
	// IsTransient is true if the failure is expected to end by itself.
	IsTransient bool
	// IsClusterError is true if the API server, and not the gateway, has failed.
	IsClusterError bool
	// MayBeStarting is true if the gateway's REST management may still be starting.
	MayBeStarting bool
	// WorkedBefore is true if the old gateways can be read, or if the reading has run out of time.
	WorkedBefore bool
}

// NeedsReading reports whether the next call of [Decide] needs a [Reading] of the canary.
func NeedsReading(o Observation, memory Memory) bool {
	isDue := !o.Plan.FirstInstallation && o.IsOnTrial() && !memory.NextReading.After(o.Now)
	t := newTrial(o, memory)
	if !isDue || !t.isStarted {
		return false
	}
	return t.rest() == 0 && !t.soaksAlone() && !o.IsSoakInterrupted(t.canary)
}

// IsOnTrial reports whether the gate has yet to decide about the desired revision.
func (o Observation) IsOnTrial() bool { return o.Plan.AwaitsVerdict() && o.lacksVerdict() }

// lacksVerdict reports whether the rollout belongs to the desired revision, and has no verdict.
func (o Observation) lacksVerdict() bool {
	return o.Rollout != nil && o.Rollout.Name == o.Plan.Desired && o.verdict() == rolloutstate.Verdict{}
}

// verdict returns the stored verdict, as far as it still applies.
func (o Observation) verdict() rolloutstate.Verdict {
	return rolloutstate.VerdictOf(o.Rollout).Under(o.Plan.Policy)
}

func (o Observation) wasManageable() bool {
	return o.Rollout.Annotations[ManageableAnnotation] == "true"
}

// Canary returns the updated pod that the gate checks, or nil. An eviction or a scale-up can add more than one updated
// pod. A first installation then prefers the first pod, because the status names that pod first.
func (o Observation) Canary() *corev1.Pod {
	pods := slices.Clone(o.Pods)
	if o.Plan.FirstInstallation {
		slices.Reverse(pods)
	}
	var found *corev1.Pod
	for _, pod := range pods {
		if pod.DeletionTimestamp != nil || gatewaypod.Outdated(o.Set, pod) {
			continue
		}
		if found == nil || rankAsCanary(pod) >= rankAsCanary(found) {
			found = pod
		}
	}
	return found
}

// rankAsCanary prefers a soaking pod, and then a pod that has started. Among equals, it prefers a pod that fails a
// check, so that a further pod does not hide that failure.
func rankAsCanary(pod *corev1.Pod) int {
	rank := 0
	if gatewaypod.Soaks(pod) {
		rank += 4
	}
	if gatewaypod.ContainersReady(pod) {
		rank += 2
	}
	if rolloutstate.PodOf(pod).FailsCheck() {
		rank++
	}
	return rank
}

// isCanaryDue reports whether Kubernetes should create the canary now, but has not done so.
func (o Observation) isCanaryDue() bool {
	isReleased := o.Plan.State == rolloutstate.Verifying && o.Plan.Stage == rolloutstate.UseDesired
	isOrdered := o.Set.Spec.PodManagementPolicy != appsv1.ParallelPodManagement
	isUnready := func(pod *corev1.Pod) bool { return !gatewaypod.Serves(pod) }
	waitsForOthers := isOrdered && slices.ContainsFunc(o.Pods, isUnready)
	_, missing := gatewaypod.FirstMissing(o.Set, o.Pods)
	mayCreate := isReleased && !waitsForOthers
	return mayCreate && missing > 0 && o.Canary() == nil
}

// MayAwaitCluster reports whether the gate may wait without a limit for an error of the API server to end. That needs
// another gateway that serves. Otherwise the timeout applies, because a rejection brings the stable revision back.
func (o Observation) MayAwaitCluster(canary *corev1.Pod) bool {
	return slices.ContainsFunc(o.Pods, func(pod *corev1.Pod) bool {
		return pod.Name != canary.Name && gatewaypod.Serves(pod)
	})
}

// OldGateways returns the ready pods of previous revisions. It leaves out terminating pods: the operator quiesces
// them, so their objects are down and their ports are closed, which would excuse the same on the updated gateway. It
// also leaves out the soaking canary of an earlier change.
func OldGateways(set *appsv1.StatefulSet, pods []*corev1.Pod) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool {
		return !gatewaypod.Serves(pod) || !gatewaypod.Outdated(set, pod) || gatewaypod.Soaks(pod)
	})
}
