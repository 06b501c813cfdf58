package status

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Reasons that Kubernetes writes into the conditions and events of pods.
const (
	kubeletGatesNotReady = "ReadinessGatesNotReady"
	kubeletPulling       = "Pulling"
	schedulerFailed      = "FailedScheduling"
)

const (
	// startDelay is how long a pod may be unready before the status names it, and terminationDelay how long it may outlast
	// its grace period.
	startDelay, terminationDelay = time.Minute, 20 * time.Second
	// eventsDelay is the time between two readings of the events of a pod that does not start. They are not watched.
	eventsDelay = 30 * time.Second
	// maxEventPods is the number of pods whose events are read.
	maxEventPods = 3
)

// stuckAt returns from when a pod counts as stuck. It is zero for a pod that is ready, or has a problem with its own message.
func stuckAt(pod *corev1.Pod) time.Time {
	ready, since := gatewaypod.Ready(pod)
	switch {
	case pod.DeletionTimestamp != nil: // it is the end of the grace period
		return pod.DeletionTimestamp.Add(terminationDelay)
	case ready || gatewaypod.AwaitsData(pod) || len(gatewaypod.Problems(pod)) > 0:
		return time.Time{}
	}
	started := gatewaypod.Condition(pod, corev1.ContainersReady)
	if started.Status == corev1.ConditionTrue && started.LastTransitionTime.After(since) {
		since = started.LastTransitionTime.Time // a readiness gate gets its own time
	}
	since = cmp.Or(since, pod.CreationTimestamp.Time)
	if since.IsZero() {
		return since
	}
	return since.Add(startDelay)
}

func stuck(pod *corev1.Pod, now time.Time) bool {
	at := stuckAt(pod)
	return !at.IsZero() && !now.Before(at)
}

// needsEvents reports whether only events can say why a pod is stuck.
func needsEvents(pod *corev1.Pod, now time.Time) bool {
	return stuck(pod, now) && pod.DeletionTimestamp == nil && pod.Status.Phase == corev1.PodPending
}

// stuckRequeue returns when the report about stuck pods changes without an event, 0 for never.
func stuckRequeue(in Input) time.Duration {
	var next time.Duration
	for i := range in.Pods {
		if left := stuckAt(&in.Pods[i]).Sub(in.Now); left > 0 {
			next = delay.Soonest(next, left)
		} else if needsEvents(&in.Pods[i], in.Now) {
			next = delay.Soonest(next, eventsDelay)
		}
	}
	return next
}

// stuckProblems reports a pod that neither becomes ready nor terminates, with cause and remedy.
func stuckProblems(pod *corev1.Pod, in Input, r rollout) []problem {
	if waits := peeringWait(pod, in); len(waits) > 0 {
		return waits
	}
	switch {
	case gateObjection(pod) != "", gatewaypod.ContainersReady(pod) && gatewaypod.GateClosed(pod) && withholdsEdit(in):
		return nil // it is a Warning
	case !stuck(pod, in.Now):
		return nil
	case pod.DeletionTimestamp != nil:
		why, remedy := whyTerminating(pod)
		return []problem{{reason: datapower.ReasonPodNotTerminating, cause: "a pod does not terminate: " + why,
			remedy: remedy}}
	}
	startTimeout := cmp.Or(in.StartTimeout, gatewaypod.DefaultStartTimeout)
	found := problem{reason: datapower.ReasonPodNotReady, waitUntil: stuckAt(pod).Add(startTimeout - startDelay)}
	switch ready := gatewaypod.Condition(pod, corev1.PodReady); {
	case ready.Reason == kubeletGatesNotReady:
		found.cause = "a pod waits for a readiness gate: " + ready.Message
		found.remedy = "check that the gate's controller runs; the operator's container sidecar sets " +
			datapower.PodConditionRolloutGate
	case gatewaypod.Lost(pod):
		found.reason = datapower.ReasonNodeLost
		found.cause = "a pod is not ready, because its node does not report"
		found.remedy = "see kubectl get nodes; Kubernetes evicts the pod if the node stays down"
	case pod.Status.Phase != corev1.PodRunning:
		why, remedy := whyPending(pod, in.PodEvents[pod.UID])
		found.reason = datapower.ReasonPodNotStarting
		found.cause = "a pod does not start: " + why
		found.remedy = remedy
	default:
		found.cause, found.remedy = whyUnready(pod), "see kubectl logs and kubectl describe pod"
		gateway := gatewaypod.Container(pod)
		found.mayPass = r.updating && gateway.RestartCount == 0 && !ptr.Deref(gateway.Started, true)
	}
	return []problem{found}
}

// gateObjection returns why the rollout gate keeps traffic from a gateway that has started, "" while it has found nothing.
func gateObjection(pod *corev1.Pod) string {
	gate := gatewaypod.Condition(pod, datapower.PodConditionRolloutGate)
	isChecked := gatewaypod.ContainersReady(pod) && gate.Reason != datapower.ReasonGatewayStarting &&
		gate.Reason != datapower.ReasonWaitingForPeering
	if pod.DeletionTimestamp != nil || gate.Status != corev1.ConditionFalse || !isChecked {
		return ""
	}
	return gate.Message
}

func whyTerminating(pod *corev1.Pod) (cause, remedy string) {
	if len(pod.Finalizers) > 0 {
		return "it has the finalizers " + quoted(pod.Finalizers),
			"repair the controllers that own the finalizers, or remove the finalizers"
	}
	return "its node has not confirmed that the containers stopped", "bring the node back; if the node is gone, " +
		"delete the Node or taint it node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
}

func whyPending(pod *corev1.Pod, event string) (cause, remedy string) {
	scheduled := gatewaypod.Condition(pod, corev1.PodScheduled)
	initializing := gatewaypod.Initializing(pod)
	switch {
	case pod.Status.Reason != "":
		return pod.Status.Reason + ": " + pod.Status.Message, describePod
	case scheduled.Reason == corev1.PodReasonSchedulingGated:
		return "it has scheduling gates", "check the controller that added the gates"
	case initializing != "":
		return initializing, "see its log; a container that must keep running needs restartPolicy: Always"
	case event != "":
		return event, describePod
	case scheduled.Status != corev1.ConditionTrue:
		return "it has no node yet", "check the scheduler, and see kubectl describe pvc if the pod has volumes"
	}
	return "its node has not created the containers", describePod
}

func whyUnready(pod *corev1.Pod) string {
	var causes []string
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		switch {
		case c.Ready:
		case c.LastTerminationState.Terminated != nil:
			causes = append(causes, fmt.Sprintf("container %q restarted, %s", c.Name, exitOf(c.LastTerminationState.Terminated)))
		case c.Started != nil && !*c.Started:
			causes = append(causes, fmt.Sprintf("container %q has not passed its startup probe", c.Name))
		default:
			causes = append(causes, fmt.Sprintf("container %q fails its readiness probe", c.Name))
		}
	}
	return cmp.Or(strings.Join(causes, ", "), "a pod is not ready, and its node gives no reason")
}

// podEvents returns what the kubelet last reported about the first pods that do not start. It sends no request otherwise.
func (r *Reporter) podEvents(ctx context.Context, in Input) (map[types.UID]string, error) {
	found := map[types.UID]string{}
	for _, pod := range byOrdinal(in.Pods) {
		if !needsEvents(&pod, in.Now) || len(found) == maxEventPods {
			continue
		}
		list := &corev1.EventList{}
		about := client.MatchingFields{"involvedObject.uid": string(pod.UID)}
		if err := r.Live.List(ctx, list, client.InNamespace(pod.Namespace), about, client.Limit(100)); err != nil {
			return nil, fmt.Errorf("list the events of pod %s: %w", pod.Name, err)
		}
		scheduled := gatewaypod.Condition(&pod, corev1.PodScheduled).Status == corev1.ConditionTrue
		causes := slices.DeleteFunc(list.Items, func(event corev1.Event) bool {
			isCause := event.Type == corev1.EventTypeWarning || event.Reason == kubeletPulling
			return !isCause || (scheduled && event.Reason == schedulerFailed)
		})
		found[pod.UID] = text.OneLine(newestRefusal(causes, nil), maxTextBytes/2)
	}
	return found, nil
}
