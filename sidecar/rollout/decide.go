// Package rollout is the sidecar's side of the protocol in the package rolloutstate. It replaces outdated gateways one
// by one if the service has monitored peering or spec.rolloutGate. The work that is left follows from the revisions of
// the pods, so neither a newer template nor a new process needs special care.
//
// The rollout gate keeps the first updated gateway from becoming ready until its objects are up. See [Roller.Gate].
//
// For all other services, Kubernetes updates the pods. Then this package only deletes broken pods that stop the update.
//
// In both cases, the package restarts gateways that are not ready for spec.readinessTimeoutSeconds.
package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/text"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Reasons of the condition Progressing.
const (
	// ReasonComplete: all gateways have the revision.
	ReasonComplete = datapower.ReasonRolloutComplete
	// ReasonSuperseded: a newer revision came before all gateways had this one.
	ReasonSuperseded = datapower.ReasonRolloutSuperseded
	// ReasonPaused: the user paused the rollout.
	ReasonPaused = datapower.ReasonRolloutPausedByUser
	// ReasonMovingPrimary: another gateway takes over the primaries.
	ReasonMovingPrimary = datapower.ReasonMovingPrimary
	// ReasonReplacingGateway: a gateway ends, and the next one starts.
	ReasonReplacingGateway = datapower.ReasonReplacingGateway
	// ReasonGatewayStarting: a gateway of the revision is not ready yet.
	ReasonGatewayStarting = datapower.ReasonGatewayStarting
	// ReasonGatewayFailed: a gateway of the revision cannot start, or does not become ready. The others are kept.
	ReasonGatewayFailed = datapower.ReasonGatewayFailed
	// ReasonWaitingForPods: a pod has changed a moment ago, and its peers have still to react.
	ReasonWaitingForPods = datapower.ReasonWaitingForPods
	// ReasonPeeringNotHealthy: a peering must recover, or would lose its quorum.
	ReasonPeeringNotHealthy = datapower.ReasonPeeringNotHealthy
	// ReasonObjectsDown: the rollout gate rejected the revision, because it takes objects down.
	ReasonObjectsDown = datapower.ReasonObjectsDown
	// ReasonManagementLost: the rollout gate rejected the revision, because REST management stopped working.
	ReasonManagementLost = datapower.ReasonManagementLost
	// ReasonGatewaysNotInspected: the state of the peerings is unknown, so a replacement could lose their data.
	ReasonGatewaysNotInspected = datapower.ReasonGatewaysNotInspected
	// ReasonSuccessorRefused: the namespace would not admit the next pod.
	ReasonSuccessorRefused = datapower.ReasonSuccessorRefused
)

// Step is what a rollout does now.
type Step struct {
	// Delete is the pod to delete, nil for none.
	Delete *corev1.Pod
	// Moves are the primaries to move first.
	Moves []peering.Move
	// Ordinal is that of the gateway that is replaced, or is next.
	Ordinal int32
	// Reason and Message are for the condition Progressing.
	Reason, Message string
	// Stopped means that a user has to act.
	Stopped bool
	// Waits are those that the decision depends on. The caller starts their timers.
	Waits []peering.Wait
}

func ordinal(pod *corev1.Pod) int32 { return gatewaypod.Ordinal(pod.Name) }

// Broken returns the outdated pod that can be deleted without harm, because its gateway does not run: nil when there is none
// or another pod ends.
func Broken(set *appsv1.StatefulSet, pods []*corev1.Pod) *corev1.Pod {
	return firstOutdated(set, pods, func(pod *corev1.Pod) bool { return failure(pod) != "" })
}

// Blocking returns the outdated pod that keeps Kubernetes from updating the others: with OrderedReady it waits until every pod
// is ready.
func Blocking(set *appsv1.StatefulSet, pods []*corev1.Pod) *corev1.Pod {
	if broken := Broken(set, pods); broken != nil || set.Spec.PodManagementPolicy == appsv1.ParallelPodManagement {
		return broken
	}
	unready := func(pod *corev1.Pod) bool {
		ready, _ := gatewaypod.Ready(pod)
		return !ready
	}
	if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return unready(pod) && !inspection.Outdated(set, pod) }) {
		return nil // one gateway at a time
	}
	return firstOutdated(set, pods, unready)
}

// firstOutdated returns the lowest outdated pod of a kind, nil while another pod ends. With OrderedReady Kubernetes creates no pod after
// one that is not ready.
func firstOutdated(set *appsv1.StatefulSet, pods []*corev1.Pod, matches func(*corev1.Pod) bool) *corev1.Pod {
	if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil }) {
		return nil
	}
	pods = slices.DeleteFunc(slices.Clone(pods), gatewaypod.AwaitsData)
	partition := int32(0)
	if rolling := set.Spec.UpdateStrategy.RollingUpdate; rolling != nil {
		partition = ptr.Deref(rolling.Partition, 0)
	}
	var first *corev1.Pod
	for _, pod := range pods {
		if inspection.Outdated(set, pod) && ordinal(pod) >= partition && matches(pod) && (first == nil || ordinal(pod) < ordinal(first)) {
			first = pod
		}
	}
	return first
}

// failure returns why a pod cannot run its gateway, or "". Other containers do not count while the gateway runs.
func failure(pod *corev1.Pod) string {
	if gatewaypod.Container(pod).State.Running != nil {
		return ""
	}
	return waitingFor(pod)
}

// waitingFor returns what keeps a pod or one of its containers from running, or "".
func waitingFor(pod *corev1.Pod) string {
	if problems := gatewaypod.Problems(pod); len(problems) > 0 {
		why := strings.TrimSuffix(problems[0].Reason+": "+problems[0].Message, ": ")
		if problems[0].Container != nil {
			return "container " + problems[0].Container.Name + ": " + why
		}
		return why
	}
	if pod.Status.Phase == corev1.PodFailed {
		return "the pod failed: " + cmp.Or(pod.Status.Reason, pod.Status.Message)
	}
	return ""
}

// State is what the next step is decided from.
type State struct {
	Set *appsv1.StatefulSet
	// Pods and Gateways have the same order. Gateways have reports only while Reason is empty.
	Pods     []*corev1.Pod
	Gateways []*peering.Gateway
	// Paused means that no running gateway may be replaced.
	Paused bool
	// Reason and Wait say why running gateways must be left alone. Both are empty when they need not.
	Reason, Wait string
	// Unknown is why gateways could not be inspected, or "".
	Unknown string
	// MayMendAccess means that the new revision may end Unknown, and Accepted that the user wants it regardless.
	MayMendAccess, Accepted bool
	// Verdict is the reason why the revision is rejected or blocked, if it is.
	Verdict rolloutstate.Verdict
	// Plan is the helm-operator's plan. The zero value allows all replacements.
	Plan rolloutstate.Plan
	// Overdue is [peering.Patience.Overdue].
	Overdue func(peering.Wait) bool

	now time.Time
}

// Decide returns the next step.
func Decide(state State) Step {
	var waits []peering.Wait
	overdue := state.Overdue
	state.Overdue = func(wait peering.Wait) bool {
		waits = append(waits, wait)
		return overdue(wait)
	}
	var step Step
	switch restored := slices.IndexFunc(state.Pods, gatewaypod.AwaitsData); {
	case state.Verdict.Rejected():
		step = Step{Stopped: true, Reason: state.Verdict.Reason, Message: state.Verdict.Advice(state.Set.Name)}
		step.Ordinal = max(0, ptr.Deref(state.Set.Spec.Replicas, 1)-1)
	case restored >= 0:
		pod := state.Pods[restored]
		step = Step{Ordinal: ordinal(pod), Reason: datapower.ReasonWaitingForRestore,
			Message: "waiting for Velero to restore the volumes of pod " + pod.Name}
	case state.Plan.MayReplace(state.Set.Status.UpdateRevision, rolloutstate.PodsOf(state.Pods)):
		step = awaitBaseline(state, advance(state))
	default:
		step = observeOnly(state)
	}
	step = discard(state, step)
	step.Waits = waits
	return step
}

// advance returns the next step towards the newest revision.
func advance(state State) Step {
	if broken := Broken(state.Set, state.Pods); broken != nil {
		return Step{Delete: broken, Ordinal: ordinal(broken), Reason: ReasonReplacingGateway,
			Message: fmt.Sprintf("pod %s is not running and has a previous revision: %s", broken.Name, failure(broken))}
	}
	for at, pod := range state.Pods {
		switch gw := state.Gateways[at]; {
		case gw.Terminating:
			return Step{
				Ordinal: ordinal(pod), Reason: ReasonReplacingGateway, Message: "pod " + pod.Name + " is terminating",
			}
		case !gw.Ready && !inspection.Outdated(state.Set, pod):
			return starting(state, pod)
		}
	}
	next, nextReady := nextOutdated(state)
	mayDelete := !state.Paused && state.Reason != ReasonWaitingForPods
	if next != nil && !nextReady && mayDelete && peering.MayEnd(state.Gateways, next.UID) == "" {
		return Step{Delete: next, Ordinal: ordinal(next), Reason: ReasonReplacingGateway,
			Message: "pod " + next.Name + " is not ready and has a previous revision"}
	}
	switch missing := missingPods(state); {
	case missing > 0:
		return Step{Ordinal: int32(len(state.Pods)), Reason: ReasonReplacingGateway,
			Message: fmt.Sprintf("waiting for Kubernetes to create missing pods: %d", missing)}
	case next == nil:
		return finish(state)
	case state.Paused:
		return Step{Ordinal: ordinal(next), Reason: ReasonPaused, Message: "paused by the user before pod " + next.Name}
	}
	return replace(state, next)
}

// nextOutdated returns the outdated pod to replace next, or nil. Pods that are not ready come first, and among equals
// the highest ordinal does. The primary of a group that is given up comes last, because no switchover replaces it.
func nextOutdated(state State) (next *corev1.Pod, nextReady bool) {
	nextTurn := 0
	for at, pod := range state.Pods {
		if !inspection.Outdated(state.Set, pod) {
			continue
		}
		gw := state.Gateways[at]
		turn := turnOf(gw, state.Plan.AwaitsService(pod.Name, rolloutstate.PodsOf(state.Pods)))
		if next == nil || turn < nextTurn || (turn == nextTurn && ordinal(pod) > ordinal(next)) {
			next, nextReady, nextTurn = pod, gw.Ready, turn
		}
	}
	return next, nextReady
}

// turnOf orders gateways for their replacement. The lowest number comes first. The only gateway that the client
// Service selects must wait for an updated gateway, so that gateway follows all others.
func turnOf(gw *peering.Gateway, awaitsService bool) int {
	const first, usual, last, afterSwitch = 0, 1, 2, 3
	if !gw.Ready {
		return first
	} else if awaitsService {
		return afterSwitch
	}
	isOwnPrimary := func(row peering.Row) bool { return row.Primary && row.Address == gw.Address }
	for key, member := range gw.Peerings {
		if gw.GivenUp[key] && slices.ContainsFunc(member.Rows, isOwnPrimary) {
			return last
		}
	}
	return usual
}

// missingPods counts the pods that Kubernetes has yet to create. A pod that a scale-down will delete replaces none.
func missingPods(state State) int32 {
	replicas := ptr.Deref(state.Set.Spec.Replicas, 1)
	missing := replicas
	for _, pod := range state.Pods {
		if ordinal(pod) < replicas {
			missing--
		}
	}
	return missing
}

// starting describes a pod of the newest revision that is not ready.
func starting(state State, pod *corev1.Pod) Step {
	why, overdue := failure(pod), state.Overdue(peering.Boot(pod.UID))
	hasGrace := func(o gatewaypod.Obstacle) bool { return state.now.Before(o.FailsAt) }
	if why == "" && overdue {
		why = "the gateway is running, but did not become ready in time"
	}
	if why != "" && !slices.ContainsFunc(gatewaypod.Problems(pod), hasGrace) {
		return Step{Ordinal: ordinal(pod), Stopped: true, Reason: ReasonGatewayFailed, Message: fmt.Sprintf(
			"%s; pod %s cannot start, and the other gateways are kept: "+
				"correct the DataPowerService, or run kubectl datapower rollout undo",
			text.OneLine(why, maxUnknown), pod.Name)}
	}
	step := Step{Ordinal: ordinal(pod), Reason: ReasonGatewayStarting, Message: "pod " + pod.Name + " is not ready yet"}
	if gate := gatewaypod.Condition(pod, datapower.PodConditionRolloutGate); gate.Status == corev1.ConditionFalse {
		step.Message += ": " + gate.Message
	}
	return step
}

// replace decides about a running gateway with a former revision.
func replace(state State, next *corev1.Pod) Step {
	step := Step{Ordinal: ordinal(next), Reason: state.Reason, Message: state.Wait}
	if step.Reason != "" {
		return step
	}
	if state.Plan.AwaitsService(next.Name, rolloutstate.PodsOf(state.Pods)) {
		step.Reason, step.Message = ReasonReplacingGateway, "waiting until the Service selects the updated pods"
		return step
	}
	if awaitsLoadBalancer(state) {
		step.Reason, step.Message = ReasonReplacingGateway, "waiting a minute for the load balancer to add the canary"
		return step
	}
	if state.Unknown != "" && len(state.Pods) > 1 && !state.MayMendAccess && !state.Accepted {
		step.Stopped, step.Reason = true, ReasonGatewaysNotInspected
		step.Message = fmt.Sprintf("the peerings cannot be inspected: %s; to continue and risk losing their data, run "+
			"kubectl annotate --overwrite dp %s %s=%s", text.OneLine(state.Unknown, maxUnknown),
			state.Set.Name, datapower.AcceptRevisionAnnotation, state.Set.Status.UpdateRevision)
		return step
	}
	if needed := peering.MayEnd(state.Gateways, next.UID); needed != "" {
		return awaitPeering(state, next, needed)
	}
	if step.Moves = pending(peering.MovesFrom(state.Gateways, next.UID), state.Overdue); len(step.Moves) > 0 {
		step.Reason, step.Message = ReasonMovingPrimary, "switching the primaries over from pod "+next.Name
		return step
	}
	step.Delete, step.Reason = next, ReasonReplacingGateway
	step.Message = "pod " + next.Name + " has a previous revision"
	if state.Unknown != "" {
		step.Message += ", and is replaced without a switchover: " + state.Unknown
	}
	return step
}

// awaitPeering returns the step while a peering needs the gateway that is next. needed is the peering's reason. The
// rollout stops if the peering does not recover in time.
func awaitPeering(state State, next *corev1.Pod, needed string) Step {
	step := Step{Ordinal: ordinal(next), Reason: ReasonPeeringNotHealthy}
	step.Message = fmt.Sprintf("%s, so pod %s is not replaced", needed, next.Name)
	remedy := "run kubectl describe dpm " + state.Set.Name + " to see how to repair the peering"
	if cause := peering.BlockingDisconnection(state.Gateways, next.UID); cause != nil {
		step.Message = fmt.Sprintf("%s, so pod %s is not replaced (%s)", cause, next.Name, needed)
		if cause.Deletable {
			remedy = "run kubectl delete pod " + cause.Member.Name +
				"; if the new pod does not connect either, " + remedy
		}
	}
	if step.Stopped = state.Overdue(peering.Long("heal", next.UID)); step.Stopped {
		step.Message += ": " + remedy
	}
	return step
}

// finish moves the primaries to the lowest gateway, once all are up to date.
func finish(state State) Step {
	if state.Reason != "" {
		return Step{Reason: state.Reason, Message: state.Wait}
	}
	if len(state.Pods) > 0 {
		if moves := pending(peering.MovesTo(state.Gateways, state.Pods[0].UID), state.Overdue); len(moves) > 0 {
			return Step{Moves: moves, Reason: ReasonMovingPrimary,
				Message: "switching the primaries over to pod " + state.Pods[0].Name}
		}
	}
	return Step{Reason: ReasonComplete, Message: "all gateways have revision " + state.Set.Status.UpdateRevision}
}

// pending returns the moves that are not overdue.
func pending(moves []peering.Move, overdue func(peering.Wait) bool) []peering.Move {
	return slices.DeleteFunc(moves, func(move peering.Move) bool { return overdue(move.Wait()) })
}

// States of a gateway in a rollout.
const (
	stateWaiting  = "Waiting"
	stateLeaving  = "Leaving"
	stateStarting = "Starting"
	stateUpdated  = "Updated"
)

// statusOf returns the status of a rollout after a step was decided.
func statusOf(current *v1beta1.DataPowerRollout, state State, step Step, now time.Time) v1beta1.DataPowerRolloutStatus {
	status := *current.Status.DeepCopy()
	status.CreationTimestamp = cmp.Or(status.CreationTimestamp, current.CreationTimestamp.UTC().Format(time.RFC3339))
	status.WorkComplete = step.Reason == ReasonComplete
	status.WorkInProgress = !step.Stopped && step.Reason != ReasonComplete && step.Reason != ReasonPaused
	if !status.WorkComplete {
		status.CompletionTimestamp = ""
	} else if status.CompletionTimestamp == "" {
		status.CompletionTimestamp = now.UTC().Format(time.RFC3339)
	}
	status.Gateways, status.ReadyPartition = gatewaysOf(state, step)
	condition := metav1.Condition{
		Type: ConditionProgressing, Status: metav1.ConditionFalse, Reason: step.Reason, Message: text.Cut(step.Message, maxMessage),
		ObservedGeneration: current.Generation, LastTransitionTime: metav1.NewTime(now.Truncate(time.Second)),
	}
	if status.WorkInProgress {
		condition.Status = metav1.ConditionTrue
	}
	meta.SetStatusCondition(&status.Conditions, condition)
	var summary progress.State
	switch {
	case step.Stopped:
		summary = progress.Stalled(condition.Reason, condition.Message)
	case !status.WorkComplete:
		summary = progress.Reconciling(condition.Reason, condition.Message)
	}
	summary.Apply(&status.Conditions, current.Generation, now)
	status.ObservedGeneration = current.Generation
	return status
}

// gatewaysOf returns the state of each gateway, and the lowest ordinal whose replacement has begun.
func gatewaysOf(state State, step Step) (gateways []v1beta1.RolloutGateway, partition int32) {
	partition = ptr.Deref(state.Set.Spec.Replicas, 1)
	for at, pod := range state.Pods {
		gw := v1beta1.RolloutGateway{Name: pod.Name, State: stateUpdated}
		isOutdated := inspection.Outdated(state.Set, pod)
		switchesOver := step.Reason == ReasonMovingPrimary && step.Ordinal == ordinal(pod) && isOutdated
		switch {
		case pod == step.Delete, state.Gateways[at].Terminating, switchesOver:
			gw.State = stateLeaving
		case isOutdated:
			gw.State = stateWaiting
		case !state.Gateways[at].Ready:
			gw.State = stateStarting
		}
		if gw.State != stateWaiting {
			partition = min(partition, ordinal(pod))
		}
		gateways = append(gateways, gw)
	}
	return gateways, partition
}

// maxMessage limits the text of a condition, and maxUnknown the cause in it that a remedy follows.
const maxMessage, maxUnknown = 4096, 600
