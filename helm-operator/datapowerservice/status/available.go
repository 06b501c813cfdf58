// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// gatewaysOf returns the numbers of ready and desired gateways.
func gatewaysOf(in Input) (ready, desired int32) {
	switch {
	case in.Foreign.exists() && !foreign.WantsGateways(in.Service): // Nothing stops these gateways.
		return in.Foreign.Serving, in.Foreign.Replicas
	case in.Foreign.exists():
		replicas := ptr.Deref(in.Service.Spec.Replicas, v1beta3.DefaultReplicas)
		return in.Foreign.Serving, max(in.Foreign.Replicas, replicas)
	case isAsleep(in), isStopped(in):
		return 0, 0
	case in.StatefulSet != nil:
		set := in.StatefulSet
		return rolloutstate.GatewaysAmong(set, max(set.Status.ReadyReplicas, in.orphanCount())), desiredReplicas(set)
	}
	return in.orphanCount(), ptr.Deref(in.Service.Spec.Replicas, v1beta3.DefaultReplicas)
}

// isAsleep reports whether the service hibernates, and the user has not woken it.
func isAsleep(in Input) bool {
	return hibernated(in) && operating.Of(in.Service.Annotations).Hibernate
}

// availability answers the question whether the gateways serve. Without a ready gateway, the previous answer
// distinguishes a start from a loss.
func availability(in Input, r rollout, found problems) explanation {
	ready, desired := gatewaysOf(in)
	count, state := fmt.Sprintf("%d of %d gateways are ready", ready, desired), plannedState(in, r, found)
	before := find(in.Service.Status.Conditions, datapower.ConditionAvailable).Reason
	isRollingOut := state == rolloutstate.Verifying || state == rolloutstate.Progressing
	restartsOnlyGateway := desired == 1 && !planOf(in).Policy.Surge
	isPlanned := restartsOnlyGateway && (isRollingOut || (state == rolloutstate.Stable && r.changing))
	isLost := before == datapower.ReasonOutage || (before == datapower.ReasonGatewaysReady && !isPlanned)
	isUnselected := ready > 0 && selectsNoGateway(in)
	if isUnselected {
		count += ", but the Service selects none of them"
	}
	// The operator widens the selector at once, unless it is paused or cannot write the Service.
	isStuck := len(releaseProblems(in)) > 0 || operating.Of(in.Service.Annotations).Pause.Active()
	switch {
	case ready > 0 && !isUnselected:
		return explanation{datapower.ReasonGatewaysReady, count}
	case isAsleep(in):
		return explanation{datapower.ReasonHibernated, hibernatesText}
	case desired == 0:
		return explanation{datapower.ReasonStopped, "the service is stopped, or has 0 replicas"}
	case isLost, isUnselected && isStuck, hasFailedToStart(in, found):
		return explanation{datapower.ReasonOutage, count}
	}
	return explanation{datapower.ReasonGatewaysStarting, count}
}

// selectsNoGateway reports whether the deployed client Service selects only a revision that no ready pod runs.
func selectsNoGateway(in Input) bool {
	deployed := in.Record.Arranged
	if deployed == nil || deployed.Selected == "" {
		return false
	}
	return !slices.ContainsFunc(slices.Concat(in.Pods, in.Orphans), func(pod corev1.Pod) bool {
		isReady, _ := gatewaypod.Ready(&pod)
		return isReady && gatewaypod.Revision(&pod) == deployed.Selected
	})
}

// hasFailedToStart reports whether a pod has failed or is overdue, or whether gateways that ran before cannot return.
func hasFailedToStart(in Input, found problems) bool {
	hasLostSet := in.StatefulSet == nil && reconciledVersion(in) != ""
	isFailure := func(p problem) bool {
		isAboutPods := p.place != "" || p.reason == datapower.ReasonFailedCreate || hasLostSet
		isPodError := p.severity == severityError && isAboutPods
		return isPodError || p.kind == datapower.WarningGateClosed
	}
	// The sidecar deletes a pod after spec.readinessTimeoutSeconds, which may be before the pod counts as an error.
	timeout := float64(ptr.Deref(in.Service.Spec.ReadinessTimeoutSeconds, 0))
	hasTimedOut := func(pod corev1.Pod) bool {
		return timeout > 0 && pod.DeletionTimestamp != nil && gatewaypod.NeverReady(&pod) &&
			pod.DeletionTimestamp.Sub(pod.CreationTimestamp.Time).Seconds() >= timeout
	}
	return slices.ContainsFunc(found, isFailure) || slices.ContainsFunc(in.Pods, hasTimedOut)
}
