// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"maps"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// soakTime is long enough for some events to meet a soak.
const soakTime = 12 * time.Second

// unreadableObjects fails the gate's reading of a gateway, and leaves its peering and its clients alone.
var unreadableObjects = gateway.Faults{Only: "GET /mgmt/status/shop/ObjectStatus", Malformed: true}

// gateOf returns the field rolloutGate of a service that has started.
func gateOf(shape histories.Shape) map[string]any {
	settings := maps.Clone(gate)
	if shape.Soak {
		settings["soakSeconds"] = soakTime.Seconds()
	}
	if shape.Supervised {
		settings["autoPromote"] = false
	}
	return settings
}

// observeGate tells the checker about a soak and an admission.
func (r *run) observeGate(ordinal int, before, pod *corev1.Pod) {
	shown := gatewaypod.Condition(pod, datapower.PodConditionRolloutGate)
	isSamePod := before != nil && before.UID == pod.UID
	if isSamePod && gatewaypod.Condition(before, shown.Type).Reason == shown.Reason {
		return
	}
	switch shown.Reason {
	case datapower.ReasonSoaking:
		r.note("%s soaks", pod.Name)
		r.checker.PodSoaks(ordinal, shown.LastTransitionTime.Time)
	case datapower.ReasonAdmitted:
		r.checker.PodAdmitted(ordinal, shown.LastTransitionTime.Time)
	}
}

// plan returns the zero value without a StatefulSet.
func (r *run) plan() rolloutstate.Plan {
	set := &appsv1.StatefulSet{}
	if !r.cached("gw", set) {
		return rolloutstate.Plan{}
	}
	return rolloutstate.PlanOf(set)
}

func (r *run) isVerifying() bool { return r.plan().State == rolloutstate.Verifying }

// soakEndsByItself reports whether a soak is running that needs no person.
func (r *run) soakEndsByItself() bool {
	if !r.checker.HasSoakingPod() || !r.isVerifying() || r.history.Shape.Supervised {
		return false
	}
	return r.plan().SoakEnding(rolloutstate.Soak{}, r.service()) == rolloutstate.EndsByTime
}

// abort writes the annotation itself, because the command would wait while the operator cannot write.
func (r *run) abort() {
	if plan := r.plan(); plan.HasTrial() {
		r.annotate(datapower.AbortRevisionAnnotation, plan.Desired)
	}
}

// meetSoak returns an event that harms the soaking canary, if there is one.
func (r *run) meetSoak(harm func(*corev1.Pod)) func() {
	return func() {
		for _, pod := range r.pods.running {
			if gatewaypod.Soaks(pod) {
				harm(pod)
				return
			}
		}
	}
}

// promote waits for the step of the rollout, because the plugin knows a soak only from that step.
func (r *run) promote() {
	if !r.checker.HasSoakingPod() {
		return
	}
	r.pass(time.Second)
	r.checker.Promote()
	r.plugin("promote", "gw")
}

func (r *run) crash(pod *corev1.Pod) {
	const restart = `[{"op": "replace", "path": "/status/containerStatuses/0/restartCount", "value": 1}]`
	err := r.Kube.Status().Patch(r.Context(), pod.DeepCopy(), client.RawPatch(types.JSONPatchType, []byte(restart)))
	require.NoError(r, client.IgnoreNotFound(err))
}

func (r *run) setFaults(pod *corev1.Pod, faults gateway.Faults) {
	if instance := r.world.fleet.Instance(pod.Namespace, pod.Name); instance != nil {
		instance.SetFaults(faults)
	}
}

func (r *run) failForGood(pod *corev1.Pod) { r.setFaults(pod, unreadableObjects) }

func (r *run) failBriefly(pod *corev1.Pod) {
	r.setFaults(pod, unreadableObjects)
	time.AfterFunc(gateTimeout/2, func() { r.setFaults(pod, gateway.Faults{}) })
}

func (r *run) failTwice(pod *corev1.Pod) {
	r.failBriefly(pod)
	time.AfterFunc(gateTimeout, func() { r.failBriefly(pod) })
}

// finishSoaks does what the status asks for, until no change waits or is rejected.
func (r *run) finishSoaks() {
	const rounds = 4 // A promotion can lead to a rejection, and a retry to a new soak.
	for round := 0; round < rounds && r.history.Shape.Soaks() && !r.failed(); round++ {
		isRejected := func() bool { return r.service().Status.RolloutState == string(rolloutstate.Rejected) }
		needsAcceptance := func() bool {
			return r.plan().Verdict.Reason == datapower.ReasonOnlyGateway || r.plan().Obstacle.Rejected()
		}
		r.waitFor(func() bool {
			needsUser := func() bool { return r.checker.HasSoakingPod() || isRejected() || needsAcceptance() }
			return r.checker.Converged() || r.idleFor(patience+admissionWait) || (r.quiet() && needsUser())
		})
		switch {
		case r.checker.Converged():
			return
		case needsAcceptance():
			r.act(histories.Event{Kind: histories.Accept, Wait: histories.NoWait})
		case r.history.MayNeedRetry() && isRejected():
			r.act(histories.Event{Kind: r.checker.Remedy(), Wait: histories.NoWait})
		default:
			r.act(histories.Event{Kind: histories.Promote, Wait: histories.NoWait})
		}
	}
}
