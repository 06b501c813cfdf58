package monitor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// Change is a kind of pod event, fit for the Reason of a log line and for a label of a metric.
type Change string

// Changes of a pod that are events. Everything else about a pod is none: annotations, labels, the conditions' times and
// messages, numbers that only count.
const (
	// ChangeCreated: the pod is new.
	ChangeCreated Change = "Created"
	// ChangeTerminating: the pod is asked to end.
	ChangeTerminating Change = "Terminating"
	// ChangeDeleted: the pod is gone.
	ChangeDeleted Change = "Deleted"
	// ChangeAddress: the pod has another IP address, or got its first.
	ChangeAddress Change = "AddressChanged"
	// ChangePhase: Pending, Running, Succeeded, Failed or Unknown.
	ChangePhase Change = "PhaseChanged"
	// ChangeReadiness: the pod became Ready, or is no more.
	ChangeReadiness Change = "ReadinessChanged"
	// ChangeRestarted: a container was started again.
	ChangeRestarted Change = "ContainerRestarted"
	// ChangeWaiting: a container waits, for another reason than before, or no more.
	ChangeWaiting Change = "ContainerWaitingChanged"
	// ChangeScheduling: the scheduler finds no node, or has found one after all.
	ChangeScheduling Change = "SchedulingChanged"
	// ChangeNode: the node does not answer, or evicts the pod.
	ChangeNode Change = "NodeChanged"
)

// Messages of the log lines about pod events.
const (
	msgObserved   = "Observed Pod event"
	msgScheduling = "Warning: Pod failed to schedule"
	msgWaiting    = "Warning: Container is in waiting state"
)

// podProblem is why a pod or one of its containers does not start.
type podProblem struct {
	// Text is the message of the log line.
	Text string
	// Container is empty for a pod without a node.
	Container string
	// Reason and Message are those of the pod's condition or of the container's state.
	Reason, Message string
	// Usual is set for what pods and containers normally go through at the start. It is logged and is no warning.
	Usual bool
}

// String describes the problem for an event.
func (p podProblem) String() string {
	if p.Container == "" {
		return p.Reason + ": " + p.Message
	}
	return "container " + p.Container + " is waiting: " + strings.TrimSuffix(p.Reason+": "+p.Message, ": ")
}

// eventReason returns the reason of the event.
func (p podProblem) eventReason() string {
	if p.Container == "" {
		return datapower.ReasonPodFailedToSchedule
	}
	return datapower.ReasonContainerWaiting
}

// newProblems returns the problems of a pod that it did not have before.
func newProblems(was, is *corev1.Pod) []podProblem {
	if was == nil {
		return problemsOf(is)
	}
	before := problemsOf(was)
	return slices.DeleteFunc(problemsOf(is), func(p podProblem) bool {
		return slices.ContainsFunc(before, func(b podProblem) bool {
			return b.Container == p.Container && b.Reason == p.Reason && b.Usual == p.Usual
		})
	})
}

// podFacts is what of a pod an event is made of.
type podFacts struct {
	ip          string
	phase       corev1.PodPhase
	ready       bool
	terminating bool
	scheduling  string
	node        string
	restarts    int32
	waiting     string
}

// factsOf reads the facts of a pod.
func factsOf(pod *corev1.Pod) podFacts {
	facts := podFacts{
		ip: pod.Status.PodIP, phase: pod.Status.Phase, terminating: pod.DeletionTimestamp != nil, node: pod.Status.Reason,
	}
	facts.ready, _ = gatewaypod.Ready(pod)
	if scheduled := gatewaypod.Condition(pod, corev1.PodScheduled); scheduled.Status == corev1.ConditionFalse {
		facts.scheduling = cmp.Or(scheduled.Reason, "Unknown")
	}
	if disrupted := gatewaypod.Condition(pod, corev1.DisruptionTarget); disrupted.Status == corev1.ConditionTrue {
		facts.node += "/" + disrupted.Reason
	}
	var waiting []string
	for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		facts.restarts += status.RestartCount
		if status.State.Waiting != nil {
			waiting = append(waiting, status.Name+": "+status.State.Waiting.Reason)
		}
	}
	facts.waiting = strings.Join(waiting, ", ")
	return facts
}

// changesBetween lists what happened between two looks at one pod.
func changesBetween(was, is podFacts) (changes []Change, message string) {
	var texts []string
	note := func(changed bool, change Change, format string, args ...any) {
		if changed {
			changes = append(changes, change)
			texts = append(texts, fmt.Sprintf(format, args...))
		}
	}
	note(is.terminating && !was.terminating, ChangeTerminating, "the pod is being deleted")
	note(is.ip != was.ip, ChangeAddress, "address %s is now %s", orNone(was.ip), orNone(is.ip))
	note(is.phase != was.phase, ChangePhase, "phase %s is now %s", orNone(string(was.phase)), orNone(string(is.phase)))
	note(is.ready && !was.ready, ChangeReadiness, "the pod is ready")
	note(!is.ready && was.ready, ChangeReadiness, "the pod is not ready any more")
	note(is.restarts != was.restarts, ChangeRestarted, "containers were restarted %d times", is.restarts)
	note(is.waiting != was.waiting, ChangeWaiting, "waiting containers: %s", orNone(is.waiting))
	note(is.scheduling != was.scheduling, ChangeScheduling, "scheduling problem: %s", orNone(is.scheduling))
	note(is.node != was.node, ChangeNode, "status reason: %s", orNone(is.node))
	return changes, strings.Join(texts, "; ")
}

func orNone(text string) string { return cmp.Or(text, "none") }

// problemsOf lists why a pod does not start. A pod that is being deleted has no problems.
func problemsOf(pod *corev1.Pod) []podProblem {
	if pod.DeletionTimestamp != nil {
		return nil
	}
	var problems []podProblem
	for _, o := range gatewaypod.Obstacles(pod) {
		p := podProblem{Text: msgScheduling, Reason: o.Reason, Message: o.Message}
		// The service's status reports a volume that stays unbound.
		p.Usual = o.IsUsual || strings.Contains(o.Message, "unbound immediate PersistentVolumeClaims")
		if o.Container != nil {
			p.Text, p.Container = msgWaiting, o.Container.Name
		}
		if o.Reason != corev1.PodReasonSchedulingGated {
			problems = append(problems, p)
		}
	}
	return problems
}

// eventOf returns what happened to a pod between two states: was is nil for a new pod, and gone means that is is its last
// state. No changes mean that it is no event.
func eventOf(was, is *corev1.Pod, gone bool) (changes []Change, message string) {
	switch {
	case gone:
		return []Change{ChangeDeleted}, "the pod is deleted"
	case was == nil:
		return []Change{ChangeCreated}, "the pod is new"
	}
	return changesBetween(factsOf(was), factsOf(is))
}
