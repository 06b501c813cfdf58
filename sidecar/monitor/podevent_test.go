package monitor

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

var noon = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

// runningPod is a pod of a StatefulSet in full health.
func runningPod() *corev1.Pod {
	isController := true
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "gateways", Name: "gw-0", UID: "pod-uid", ResourceVersion: "1",
			OwnerReferences: []metav1.OwnerReference{{Kind: "StatefulSet", Name: "gw", UID: "set-uid", Controller: &isController}},
		},
		Status: corev1.PodStatus{
			Phase: corev1.PodRunning, PodIP: "10.0.0.1",
			Conditions: []corev1.PodCondition{
				{Type: corev1.PodScheduled, Status: corev1.ConditionTrue}, {Type: corev1.PodReady, Status: corev1.ConditionTrue},
			},
			ContainerStatuses: []corev1.ContainerStatus{{Name: "datapower", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}},
		},
	}
}

func waiting(reason, message string) corev1.ContainerState {
	return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}
}

func TestPodEvents(t *testing.T) {
	tests := map[string]struct {
		change  func(*corev1.Pod)
		reason  string
		message string
	}{
		"an annotation is no event":         {change: func(p *corev1.Pod) { p.Annotations, p.ResourceVersion = map[string]string{"a": "b"}, "2" }},
		"a label is no event":               {change: func(p *corev1.Pod) { p.Labels = map[string]string{"a": "b"} }},
		"a condition's message is no event": {change: func(p *corev1.Pod) { p.Status.Conditions[1].Message = "fine" }},
		"a deletion": {
			change: func(p *corev1.Pod) { p.DeletionTimestamp = &metav1.Time{Time: noon} },
			reason: "Terminating", message: "the pod is being deleted",
		},
		"another address": {
			change: func(p *corev1.Pod) { p.Status.PodIP = "10.0.0.2" },
			reason: "AddressChanged", message: "address 10.0.0.1 is now 10.0.0.2",
		},
		"a lost address": {
			change: func(p *corev1.Pod) { p.Status.PodIP = "" }, reason: "AddressChanged", message: "address 10.0.0.1 is now none",
		},
		"another phase": {
			change: func(p *corev1.Pod) { p.Status.Phase = corev1.PodFailed },
			reason: "PhaseChanged", message: "phase Running is now Failed",
		},
		"lost readiness": {
			change: func(p *corev1.Pod) { p.Status.Conditions[1].Status = corev1.ConditionFalse },
			reason: "ReadinessChanged", message: "the pod is not ready any more",
		},
		"a restart": {
			change: func(p *corev1.Pod) { p.Status.ContainerStatuses[0].RestartCount = 3 },
			reason: "ContainerRestarted", message: "containers were restarted 3 times",
		},
		"a waiting container": {
			change: func(p *corev1.Pod) { p.Status.ContainerStatuses[0].State = waiting("CrashLoopBackOff", "") },
			reason: "ContainerWaitingChanged", message: "waiting containers: datapower: CrashLoopBackOff",
		},
		"no node": {
			change: func(p *corev1.Pod) {
				p.Status.Conditions[0] = corev1.PodCondition{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: "Unschedulable"}
			},
			reason: "SchedulingChanged", message: "scheduling problem: Unschedulable",
		},
		"a lost node": {
			change: func(p *corev1.Pod) { p.Status.Reason = "NodeLost" }, reason: "NodeChanged", message: "status reason: NodeLost",
		},
		"an eviction": {
			change: func(p *corev1.Pod) {
				p.Status.Conditions = append(p.Status.Conditions,
					corev1.PodCondition{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue, Reason: "DeletionByTaintManager"})
			},
			reason: "NodeChanged", message: "status reason: /DeletionByTaintManager",
		},
		"two things at once": {
			change: func(p *corev1.Pod) {
				p.Status.Phase, p.Status.Conditions[1].Status = corev1.PodUnknown, corev1.ConditionUnknown
			},
			reason:  "PhaseChanged,ReadinessChanged",
			message: "phase Running is now Unknown; the pod is not ready any more",
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			is := runningPod()
			test.change(is)
			changes, message := eventOf(runningPod(), is, false)
			assert.Equal(t, test.reason, join(changes))
			assert.Equal(t, test.message, message)
			back, _ := eventOf(is, runningPod(), false)
			assert.Equal(t, test.reason != "" && test.reason != "Terminating", len(back) > 0, "the way back is an event, too: %v", back)
		})
	}
}

func TestCreatedAndDeletedPodsAreEvents(t *testing.T) {
	changes, _ := eventOf(nil, runningPod(), false)
	assert.Equal(t, []Change{ChangeCreated}, changes)
	changes, _ = eventOf(runningPod(), runningPod(), true)
	assert.Equal(t, []Change{ChangeDeleted}, changes)
}

func TestAProblemIsReportedOnce(t *testing.T) {
	was, is := runningPod(), runningPod()
	is.Status.ContainerStatuses[0].State = waiting("CrashLoopBackOff", "back-off 10s")
	assert.Len(t, newProblems(was, is), 1)
	assert.Len(t, newProblems(nil, is), 1)
	later := is.DeepCopy()
	later.Status.ContainerStatuses[0].State = waiting("CrashLoopBackOff", "back-off 20s")
	assert.Empty(t, newProblems(is, later))
}

func TestProblemsOfPods(t *testing.T) {
	pod := runningPod()
	pod.Status.Conditions[0] = corev1.PodCondition{
		Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: "Unschedulable", Message: "0/3 nodes are available"}
	pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: "init", State: waiting("PodInitializing", "")}}
	pod.Status.ContainerStatuses[0].State = waiting("CrashLoopBackOff", "back-off 10s")
	assert.Equal(t, []podProblem{
		{Text: "Warning: Pod failed to schedule", Reason: "Unschedulable", Message: "0/3 nodes are available"},
		{Text: "Warning: Container is in waiting state", Container: "init", Reason: "PodInitializing", Usual: true},
		{Text: "Warning: Container is in waiting state", Container: "datapower", Reason: "CrashLoopBackOff", Message: "back-off 10s"},
	}, problemsOf(pod))

	pod.DeletionTimestamp = &metav1.Time{Time: noon}
	assert.Empty(t, problemsOf(pod), "a pod that ends does not start")

	pod = runningPod()
	pod.Status.Conditions[0] = corev1.PodCondition{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: "SchedulingGated"}
	assert.Empty(t, problemsOf(pod), "a scheduling gate is intended")
}

func TestAVolumeThatIsBeingProvisionedIsNoWarning(t *testing.T) {
	unscheduled := func(message string) *corev1.Pod {
		pod := runningPod()
		pod.Status.Conditions[0] = corev1.PodCondition{
			Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: "Unschedulable", Message: message,
		}
		return pod
	}
	unbound := unscheduled("0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims")
	assert.True(t, newProblems(nil, unbound)[0].Usual)
	assert.False(t, newProblems(unbound, unscheduled("3 Insufficient cpu"))[0].Usual, "a later problem still warns")
}
