// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// ProblemView is something that needs the user's attention.
type ProblemView struct {
	Reason   string `json:"reason"`
	Message  string `json:"message"`
	NextStep string `json:"nextStep"`
}

// Next steps that several reasons share. NAME stands for the service's name and its namespace flag.
const (
	correctOrUndo  = "Correct the change, or take it back with: kubectl datapower rollout undo NAME"
	correctOrRetry = "If the cause has passed, repeat the check with: kubectl datapower rollout retry NAME; " +
		"otherwise correct the change, or take it back with: kubectl datapower rollout undo NAME"
	correctInput   = "Correct the field or the file that the message names. The operator then applies the change."
	correctRefusal = "Correct the object or the limit that the message names, or the spec with: kubectl edit dp NAME"
	describePods   = "Read the events of the pods: kubectl describe PODS"
	followMessage  = "Follow the message. For more details, run: kubectl describe dp NAME"
	correctPeering = "Follow the message. For the state of each gateway, run: kubectl datapower peering NAME"
)

// nextSteps has the next step for each reason. The message of a condition says what to correct, and the next step
// adds the command.
var nextSteps = map[string]string{
	datapower.ReasonReferenceNotFound: "Create the Secret or ConfigMap, or correct its name with: kubectl edit dp NAME",
	datapower.ReasonReferenceUnusable: correctInput,
	datapower.ConditionIrreconcilable: correctInput,
	datapower.ConditionReleaseFailed:  correctRefusal,

	datapower.ReasonClusterError:        "Repair the webhook, policy or permission that the message names.",
	datapower.ReasonGeneratedSecretLost: "Restore the Secret from a backup, or run the command in the message.",

	datapower.ReasonUnschedulable: "Add a node that fits, or change the pods' resources or placement with: " +
		"kubectl edit dp NAME",
	datapower.ReasonFailedCreate:     correctRefusal,
	datapower.ReasonImagePullBackOff: "Create the pull Secret, or correct the image with: kubectl edit dp NAME",
	datapower.ReasonCrashLoopBackOff: "Read why the gateway exits: kubectl datapower logs --previous NAME",
	datapower.ReasonPodNotReady:      "Read the logs of the gateways: kubectl datapower logs NAME",
	datapower.ReasonPodNotStarting:   describePods,
	datapower.ReasonContainerWaiting: describePods,

	datapower.ReasonObjectsDown:      correctOrUndo,
	datapower.ReasonPortClosed:       correctOrUndo,
	datapower.ReasonManagementLost:   correctOrUndo,
	datapower.ReasonGatewayFailed:    correctOrUndo,
	datapower.ReasonLintFailed:       correctOrUndo,
	datapower.ReasonSuccessorRefused: correctOrUndo,
	datapower.ReasonPeeringNotJoined: correctOrUndo,
	datapower.ReasonPeeringIncompatible: "Take the change back with: kubectl datapower rollout undo NAME; " +
		"or discard the peering's data with: kubectl datapower rollout accept NAME",
	datapower.ReasonRequestFailed: "If the cause has passed, repeat the check with: " +
		"kubectl datapower rollout retry NAME; otherwise try the requests with: kubectl datapower test NAME",
	datapower.ReasonGatewaysNotInspected: "Restore access to REST management, or continue without the check: " +
		"kubectl datapower rollout accept NAME",
	datapower.ReasonRolloutPausedByUser: "Resume the rollout: kubectl datapower rollout resume NAME",

	datapower.ReasonSplitBrain: "Delete the pods of all groups but one. To see the groups, run: " +
		"kubectl datapower peering NAME",
	datapower.ReasonRestManagementOff: "Enable rest-mgmt in the default domain, or correct the monitor's port with: " +
		"kubectl edit dpm NAME",
}

func stepFor(reason, message, otherwise string) string {
	// The scheduler gives this cause no reason of its own.
	if strings.Contains(message, "unbound immediate PersistentVolumeClaims") {
		return "Read why the volumes are not bound: kubectl describe PVCS"
	}
	return cmp.Or(nextSteps[reason], otherwise)
}

// normalReasons are the reasons of Pending and PeeringHealthy that describe normal operation.
var normalReasons = []string{
	datapower.ReasonStatefulSetNotReady, datapower.ReasonStatefulSetChanging,
	datapower.ReasonNotMonitored, datapower.ReasonNotInspectedYet, datapower.ReasonNotManaged, datapower.ReasonNoPods,
	datapower.ReasonPodNotReady, datapower.ReasonWaitingForPods,
}

// diagnose lists the problems of a service, the most urgent one first. The list is empty if all is well.
func diagnose(s Screen) []ProblemView {
	problems := []ProblemView{}
	name := s.Service.Name + " -n " + s.Service.Namespace
	selector := " -l " + datapower.ServiceLabel + "=" + name
	commands := strings.NewReplacer("NAME", name, "PODS", "pods"+selector, "PVCS", "pvc"+selector)
	add := func(reason, message, otherwise string) {
		step := stepFor(reason, message, otherwise)
		if step == correctOrUndo && s.Rollout == string(rolloutstate.Rejected) {
			step = correctOrRetry
		}
		step = commands.Replace(step)
		problems = append(problems, ProblemView{Reason: reason, Message: cli.OneLine(message), NextStep: step})
	}
	if c := firstFault(s.Service.Conditions); c != nil {
		add(c.Reason, c.Message, followMessage)
	}
	reconciling := meta.FindStatusCondition(s.Service.Conditions, datapower.ConditionReconciling)
	if reconciling != nil && reconciling.Reason == datapower.ReasonRolloutPausedByUser {
		add(reconciling.Reason, reconciling.Message, followMessage)
	}
	peering := meta.FindStatusCondition(s.Peering.Conditions, datapower.ConditionPeeringHealthy)
	if peering != nil && peering.Status != metav1.ConditionTrue && !slices.Contains(normalReasons, peering.Reason) {
		add(peering.Reason, peeringCause(peering, s.Peering.Gateways), correctPeering)
	}
	// A warning often repeats a fault, and the table of conditions shows it anyway. A pause is no fault, so it must not
	// hide a warning about something else.
	warning := meta.FindStatusCondition(s.Service.Conditions, datapower.ConditionWarning)
	hidesWarning := func(p ProblemView) bool {
		return p.Reason != datapower.ReasonRolloutPausedByUser || p.Message == cli.OneLine(warning.Message)
	}
	if warning != nil && warning.Status == metav1.ConditionTrue && !slices.ContainsFunc(problems, hidesWarning) {
		step := followMessage
		if datapower.PauseOf(s.Object.Annotations).Active() {
			step = "End the pause: kubectl annotate dp NAME " + datapower.PauseAnnotation + "-"
		}
		add(warning.Type, warning.Message, step)
	}
	return problems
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

// firstFault returns the condition that explains why a service does not match its spec. It returns nil for a service
// that is up to date, or that is only starting or updating its pods.
func firstFault(conditions []metav1.Condition) *metav1.Condition {
	for _, kind := range []string{datapower.ConditionStalled, datapower.ConditionError, datapower.ConditionPending} {
		c := meta.FindStatusCondition(conditions, kind)
		if c == nil || c.Status != metav1.ConditionTrue {
			continue
		}
		if kind != datapower.ConditionPending || !slices.Contains(normalReasons, c.Reason) {
			return c
		}
	}
	return nil
}
