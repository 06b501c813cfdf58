// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/rejection"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/service/reasons"
)

// ProblemView is something that needs the user's attention.
type ProblemView struct {
	Reason   string `json:"reason"`
	Message  string `json:"message"`
	NextStep string `json:"nextStep"`
	// Kind is the kind of a warning. It is empty for other problems, and if the service's status has no kinds.
	Kind string `json:"kind,omitempty"`
}

// normalProgress has the reasons of a service that is only starting or updating its pods.
var normalProgress = []string{
	datapower.ReasonStatefulSetNotReady, datapower.ReasonStatefulSetChanging, datapower.ReasonSpecNotDeployed,
	datapower.ReasonSoaking, datapower.ReasonAwaitingPromotion,
}

// diagnose lists each problem that the operator reports once. It also returns the messages that the list covers.
func diagnose(s Screen) (problems []ProblemView, shown shownText) {
	problems = []ProblemView{}
	add := func(reason, kind, message string) {
		if p := (ProblemView{Reason: reason, Kind: kind, Message: shown.omitFrom(message)}); p.Message != "" {
			p.NextStep = stepFor(s, p, len(problems) == 0)
			problems = append(problems, p)
		}
		shown = append(shown, sentences(message)...)
	}
	for _, conditionType := range []string{
		datapower.ConditionError, datapower.ConditionPending, datapower.ConditionStalled,
		datapower.ConditionReconciling,
	} {
		c := s.condition(conditionType)
		if c.Status == metav1.ConditionTrue && !slices.Contains(normalProgress, c.Reason) {
			add(c.Reason, "", c.Message)
		}
	}
	available := s.condition(datapower.ConditionAvailable)
	if available.Reason == datapower.ReasonOutage && len(problems) == 0 && s.isDown() {
		add(available.Reason, "", available.Message)
	}
	peering := meta.FindStatusCondition(s.Peering.Conditions, datapower.ConditionPeeringHealthy)
	if peering != nil && peering.Status == metav1.ConditionFalse { // A problem that passes by itself is Unknown.
		add(peering.Reason, "", peeringCause(peering, s.Peering.Gateways))
		shown = append(shown, sentences(peering.Message)...)
	}
	for _, warning := range s.Object.Status.Warnings {
		add(datapower.ConditionWarning, warning.Kind, warning.Message)
	}
	// The condition also has the later warnings of each kind. With an earlier operator or a foreign CRD, only the
	// condition has warnings.
	if c := s.condition(datapower.ConditionWarning); c.Status == metav1.ConditionTrue {
		add(c.Type, "", c.Message)
	}
	return problems, shown
}

// condition returns a condition of the service, or the zero value.
func (s Screen) condition(conditionType string) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(s.Service.Conditions, conditionType), metav1.Condition{})
}

// isDown reports whether no gateway serves. The pods have the last word, because the condition follows them late.
func (s Screen) isDown() bool {
	return s.condition(datapower.ConditionAvailable).Status == metav1.ConditionFalse && !s.isServing()
}

// isHealthy reports whether all gateways are ready, and nothing needs the user's attention.
func (s Screen) isHealthy() bool {
	isReady := s.condition(datapower.ConditionReady).Status == metav1.ConditionTrue
	return isReady && len(s.Problems) == 0 && s.Service.Ready >= int(s.Service.Desired)
}

// looksFine reports whether gateways serve, and the screen has neither a failure nor an unfinished change.
func (s Screen) looksFine() bool {
	isFailure := func(p ProblemView) bool { return p.Reason != datapower.ConditionWarning }
	isReady := s.condition(datapower.ConditionReady).Status == metav1.ConditionTrue
	return isReady && s.isServing() && !slices.ContainsFunc(s.Problems, isFailure)
}

// canBeTested reports whether the command test has requests to send, from the spec or from the chart values.
func (s Screen) canBeTested() bool {
	gate := ptr.Deref(s.Object.Spec.RolloutGate, v1beta3.RolloutGate{})
	return len(gate.Requests) > 0 || s.plan.Policy.Requests != ""
}

// isServing reports whether a gateway gets traffic.
func (s Screen) isServing() bool {
	if len(s.Pods) == 0 && awaitsMove(s.Service.Conditions) {
		return s.Service.Ready > 0
	}
	return slices.ContainsFunc(s.Pods, func(pod PodView) bool { return pod.Traffic })
}

// notableEvents returns the events that can explain why a service is not healthy, without what the problems say.
func (s Screen) notableEvents() (notable []EventView) {
	for _, event := range s.Events {
		event.Message = s.shown.omitFrom(event.Message)
		if s.isNotable(event) && event.Message != "" {
			notable = append(notable, event)
		}
	}
	return notable
}

// rolloutAction is the action of the events in which the sidecar reports a rejection.
const rolloutAction = "Rollout"

// isNotable selects the events of unready pods, and the warnings of a service that has a problem. It leaves out the
// warnings of rollouts, because each one either repeats a problem or is about an earlier change.
func (s Screen) isNotable(event EventView) bool {
	for _, pod := range s.Pods {
		if event.Object == "Pod/"+pod.Name {
			return !pod.Ready && !event.Last.Before(&pod.Created) // An earlier pod had the same name.
		}
	}
	return len(s.Problems) > 0 && event.Type == corev1.EventTypeWarning && event.action != rolloutAction
}

// deafPod returns a pod that gets traffic although an exposed port is closed, or nil.
func (s Screen) deafPod() *PodView {
	for i, pod := range s.Pods {
		if pod.Traffic && pod.Listeners != "" {
			return &s.Pods[i]
		}
	}
	return nil
}

// offerEvidence adds a next step to the problem of a rejection, if the operator has kept evidence of that rejection.
func (s *Screen) offerEvidence(ctx context.Context, c cli.Clients) {
	advice := rejection.Advice(ctx, c.Objects, client.ObjectKeyFromObject(s.Object), s.plan)
	if advice == "" || len(s.Problems) == 0 {
		return
	}
	isRejection := func(p ProblemView) bool { return p.Reason == s.plan.Verdict.Reason }
	problem := &s.Problems[max(0, slices.IndexFunc(s.Problems, isRejection))]
	if s.undoMayEndOutage() { // The step that ends an outage stays the first one.
		problem.NextStep += reasons.Separator + advice
	} else {
		problem.NextStep = advice + reasons.Separator + problem.NextStep
	}
}

// undoMayEndOutage reports whether the user's edit can be the cause of an outage. The edit does not explain a gateway
// of an older revision that is down.
func (s Screen) undoMayEndOutage() bool {
	isOldAndDown := func(pod PodView) bool { return pod.Revision != s.Revision && !pod.Ready }
	canUndo := ptr.Deref(s.Object.Status.Change, v1beta3.Change{}).CanUndo
	return canUndo && s.isDown() && !slices.ContainsFunc(s.Pods, isOldAndDown)
}

// stepFor returns the catalogue's next step for a problem, adapted to the state of the service.
func stepFor(s Screen, p ProblemView, isFirst bool) string {
	step, status := reasons.NextStep(p.Reason, p.Kind), s.Object.Status
	// An earlier operator or a foreign CRD gives a warning no kind.
	mayBeAboutPause := p.Kind == datapower.WarningGateClosed ||
		(p.Reason == datapower.ConditionWarning && len(status.Warnings) == 0)
	isRejection := s.Rollout == string(rolloutstate.Rejected) &&
		p.Reason == s.condition(datapower.ConditionStalled).Reason
	refusal := s.condition(datapower.ConditionIrreconcilable)
	switch {
	case p.Reason == refusal.Type && refusal.Reason == datapower.ReasonChangeHeldBack:
		step = reasons.NextStep(refusal.Reason, p.Kind)
	case strings.Contains(p.Message, "unbound immediate PersistentVolumeClaims"): // The scheduler has no reason for it.
		step = "Read why the volumes are not bound: kubectl describe pvc -l SELECTOR"
	case p.Reason == datapower.ReasonCrashLoopBackOff, p.Reason == datapower.ReasonPodNotReady:
		step = forFailingContainers(step, s.Pods, p.Reason == datapower.ReasonCrashLoopBackOff)
	case mayBeAboutPause && operating.Of(s.Object.Annotations).Pause.Active():
		step = reasons.NextStep(p.Reason, datapower.WarningReconciliationPaused)
	case isRejection && s.plan.Verdict.MayPassLater():
		step += reasons.Separator + "If the cause was temporary, run: kubectl datapower rollout retry NAME"
	}
	if isFirst && p.Kind == "" && s.undoMayEndOutage() {
		step = reasons.UndoFirst(step)
	}
	isFailure := p.Kind == "" && p.Reason != datapower.ReasonRolloutPausedByUser
	if isFailure && status.SiteChange == string(rolloutstate.PlaceHeld) {
		if s.plan.WayBack == rolloutstate.BySite { // The next sentence already names the way back.
			step = reasons.WithoutUndo(step, "")
		}
		step = "This rollout is a site change. If the chart values are the cause, correct or revert them. " +
			"Otherwise: " + step
	}
	step = withWayBack(step, s)
	step = reasons.WithRevision(step, s.soakingNumber)
	name := s.Service.Name + " -n " + s.Service.Namespace
	return strings.NewReplacer("NAME", name, "SELECTOR", datapower.ServiceLabel+"="+name).Replace(step)
}

// withWayBack replaces a plain undo that would be refused.
func withWayBack(steps string, s Screen) string {
	plan := s.plan
	restore := plan.RestoreCommand(s.Object)
	switch {
	case restore != "":
		return reasons.WithoutUndo(steps, "To let the operator restore the earlier content, run: "+restore)
	case plan.Verdict.FirstInstallation, plan.WayBack == rolloutstate.NoWayBack,
		plan.WayBack == rolloutstate.AfterReturn:
		return reasons.WithoutUndo(steps, "")
	case plan.WayBack == rolloutstate.ByUndo:
		return steps
	case plan.WayBack == rolloutstate.ByPrevious:
		return reasons.WithUndoFlag(steps, rolloutstate.ToPrevious)
	}
	return reasons.WithoutUndo(steps, "To take the change back, "+plan.Remedy()+".")
}

// peeringCause returns the message of the first gateway that has the condition's reason, because the condition often
// repeats that message for each gateway. Without such a gateway, it returns the condition's message.
func peeringCause(c *metav1.Condition, gateways []v1beta2.MonitoredGateway) string {
	for _, gateway := range gateways {
		if gateway.Reason == c.Reason && gateway.Message != "" {
			return gateway.Name + ": " + gateway.Message
		}
	}
	return c.Message
}

// shownText has the sentences of the problems on a screen. Conditions and events repeat those sentences.
type shownText []string

func sentences(message string) []string { return strings.Split(cli.OneLine(message), "; ") }

// omitFrom returns a message without the sentences that are shown already. Such a sentence may have gained a prefix,
// or may have its parts in another order, or may have been cut.
func (shown shownText) omitFrom(message string) string {
	all := strings.Join(shown, "; ")
	isNew := func(part string) bool { return !strings.Contains(all, strings.TrimSuffix(part, "...")) }
	return strings.Join(slices.DeleteFunc(sentences(message), func(sentence string) bool {
		isQuoted := func(earlier string) bool { return strings.HasSuffix(sentence, ": "+earlier) }
		return slices.ContainsFunc(shown, isQuoted) || !slices.ContainsFunc(strings.Split(sentence, ": "), isNew)
	}), "; ")
}
