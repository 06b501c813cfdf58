// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// The seconds that Kubernetes needs.
const (
	scheduleTime = 2
	backOffTime  = 10
	preStopTime  = 15
	// Kubernetes marks the pods of a silent node as not ready, and evicts them later.
	nodeNoticeTime, nodeEvictionTime = 40, 100
)

// modelPod is the truth about a pod. The API server has only what the pod's node has reported.
type modelPod struct {
	ordinal, created int
	uid              types.UID
	// address is empty while the pod has no node.
	address, revision string
	// scheduled is when the pod got its node.
	scheduled int
	// container is nil while no container runs. The kubelet starts the next one at restartAt.
	container       *container
	runs, restartAt int
	// deleted is when the pod was asked to terminate, or 0.
	deleted int
	// silentSince is when the node fell silent, or 0. A dead node never returns.
	silentSince  int
	isNodeDead   bool
	isGateOpen   bool
	hasBeenReady bool
	// reported is what the API server knows. readyChanged is when the condition Ready changed last.
	reported     podReport
	readyChanged int
}

// podReport is the part of a pod's status that changes.
type podReport struct {
	address                   string
	runs, started             int
	isRunning, isTerminating  bool
	isContainerReady, isReady bool
	isStarted, isNodeLost     bool
}

func (p *modelPod) name() string { return fmt.Sprint("gw-", p.ordinal) }

// livePods returns the pods that exist.
func (w *world) livePods() []*modelPod {
	return slices.DeleteFunc(slices.Clone(w.pods[:]), func(pod *modelPod) bool { return pod == nil })
}

// runStatefulSet creates or deletes the pod of an ordinal, as Kubernetes does.
func (w *world) runStatefulSet(ordinal int) {
	isUnavailable := func(pod *modelPod) bool { return pod == nil || !pod.reported.isReady || pod.deleted > 0 }
	pod, isWanted := w.pods[ordinal], ordinal < w.replicas()
	mustWait := w.has(ordered) && slices.ContainsFunc(w.pods[:min(ordinal, w.replicas())], isUnavailable)
	switch {
	case mustWait:
	case pod == nil && isWanted:
		w.create(ordinal)
	case pod != nil && !isWanted:
		hasHigher := slices.ContainsFunc(w.pods[ordinal+1:], func(higher *modelPod) bool { return higher != nil })
		if !hasHigher || !w.has(ordered) {
			w.terminate(pod)
		}
	case pod != nil && w.has(manual) && pod.revision != w.set.Status.UpdateRevision:
		isUnfinished := func(p *modelPod) bool { return isUnavailable(p) || p.revision != w.set.Status.UpdateRevision }
		awaitsOthers := slices.ContainsFunc(w.pods[ordinal+1:w.replicas()], isUnfinished)
		if !awaitsOthers && (!w.has(ordered) || pod.reported.isReady) {
			w.terminate(pod)
		}
	}
}

func (w *world) create(ordinal int) {
	w.made++
	pod := &modelPod{
		ordinal: ordinal, created: w.now, readyChanged: w.now, uid: types.UID(fmt.Sprint("pod-", w.made)),
		revision: w.set.Status.UpdateRevision, isGateOpen: !w.has(gated),
	}
	w.pods[ordinal] = pod
	object := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: modelKey.Namespace, Name: pod.name(), UID: pod.uid, CreationTimestamp: w.timeAt(w.now),
		Labels: map[string]string{datapower.ServiceLabel: "gw", appsv1.ControllerRevisionHashLabelKey: pod.revision},
	}}
	owner := metav1.NewControllerRef(w.set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))
	object.OwnerReferences = []metav1.OwnerReference{*owner}
	if w.has(generated) {
		names := modelDomain + "/" + strings.Join(w.peerings(), " "+modelDomain+"/")
		object.Annotations = map[string]string{revision.PeeringsAnnotation: names}
	}
	if w.has(gated) {
		object.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: datapower.PodConditionRolloutGate}}
	}
	object.Status = w.statusOf(pod, object)
	w.api.put(object)
	w.operator.onPodEvent(context.Background(), nil, object, false, modelQueue{world: w})
}

func (w *world) terminate(pod *modelPod) {
	if pod.deleted == 0 {
		w.log("%s terminates", pod.name())
		pod.deleted = w.now
		w.publish(pod)
	}
}

func (w *world) deleteForOperator(name string) {
	pod := w.pods[gatewaypod.Ordinal(name)]
	w.log("the operator deletes %s", name)
	w.judge.beforeDeletion(pod)
	w.terminate(pod)
}

func (w *world) remove(pod *modelPod) {
	w.log("%s is gone", pod.name())
	w.kill(pod)
	object := w.stored(pod)
	delete(w.api.ofType(object), pod.name())
	w.pods[pod.ordinal] = nil
	if pod.address != "" {
		w.freed = pod.address
	}
	w.operator.onPodEvent(context.Background(), nil, object, true, modelQueue{world: w})
}

func (w *world) stored(pod *modelPod) *corev1.Pod {
	object, _ := w.api.ofType((*corev1.Pod)(nil))[pod.name()].(*corev1.Pod)
	return object
}

// readGate passes the operator's write of a readiness gate on to the kubelet.
func (w *world) readGate(object *corev1.Pod) {
	w.pods[gatewaypod.Ordinal(object.Name)].isGateOpen = !gatewaypod.GateClosed(object)
}

// runNode does what the scheduler, the kubelet and the node controller do for a pod.
func (w *world) runNode(pod *modelPod) {
	if pod.silentSince > 0 && !w.suffers(silentNode, pod.ordinal) {
		pod.silentSince = 0
	}
	isTerminating := pod.deleted > 0
	switch {
	case pod.silentSince > 0:
		if w.now-pod.silentSince >= nodeEvictionTime {
			w.terminate(pod)
		}
	case pod.isNodeDead, isTerminating && (pod.container == nil || w.now-pod.deleted >= preStopTime):
		w.remove(pod)
		return
	case pod.address == "":
		w.schedule(pod)
	case pod.container == nil && w.now >= pod.restartAt:
		w.startContainer(pod)
	}
	if pod.container != nil {
		w.runGateway(pod)
	}
	w.publish(pod)
}

func (w *world) schedule(pod *modelPod) {
	if w.now-pod.created < scheduleTime || w.suffers(noRoom, 0) {
		return
	}
	w.made++
	pod.scheduled = w.now
	pod.address = fmt.Sprintf("10.0.%d.%d", w.made/200, w.made%200+1)
	if w.suffers(reusedAddress, 0) && w.freed != "" {
		pod.address, w.freed = w.freed, ""
	}
}

// reportOf returns what the API server must know about a pod now.
func (w *world) reportOf(pod *modelPod) podReport {
	report := pod.reported
	if pod.silentSince > 0 {
		report.isNodeLost = w.now-pod.silentSince >= nodeNoticeTime
	} else {
		report = podReport{address: pod.address, runs: pod.runs, isRunning: pod.container != nil}
		if report.isRunning {
			report.started, report.isContainerReady = pod.container.started, w.passesProbe(pod)
			report.isStarted = w.hasStarted(pod.container)
		}
		report.isReady = report.isContainerReady && pod.isGateOpen
	}
	report.isReady = report.isReady && !report.isNodeLost
	report.isTerminating = pod.deleted > 0
	return report
}

// publish writes the status of a pod if it has changed, and passes the event to the operator.
func (w *world) publish(pod *modelPod) {
	report := w.reportOf(pod)
	if report == pod.reported {
		return
	}
	if report.isReady != pod.reported.isReady {
		pod.readyChanged, pod.hasBeenReady = w.now, true
		w.log("%s is ready: %t", pod.name(), report.isReady)
	}
	pod.reported = report
	before := w.stored(pod)
	after := before.DeepCopy()
	after.Status = w.statusOf(pod, before)
	if report.isTerminating {
		after.DeletionTimestamp = new(w.timeAt(pod.deleted + preStopTime))
	}
	w.api.put(after)
	w.operator.onPodEvent(context.Background(), before, after, false, modelQueue{world: w})
}

func (w *world) statusOf(pod *modelPod, before *corev1.Pod) corev1.PodStatus {
	report := pod.reported
	statuses := map[bool]corev1.ConditionStatus{true: corev1.ConditionTrue, false: corev1.ConditionFalse}
	scheduled := corev1.PodCondition{Type: corev1.PodScheduled, Status: statuses[report.address != ""]}
	if report.address == "" {
		scheduled.Reason, scheduled.LastTransitionTime = corev1.PodReasonUnschedulable, w.timeAt(pod.created)
		return corev1.PodStatus{Phase: corev1.PodPending, Conditions: []corev1.PodCondition{scheduled}}
	}
	ready := corev1.PodCondition{Type: corev1.PodReady, Status: statuses[report.isReady]}
	ready.LastTransitionTime = w.timeAt(pod.readyChanged)
	if report.isContainerReady && !report.isReady && !report.isNodeLost {
		ready.Reason = "ReadinessGatesNotReady"
	}
	status := corev1.PodStatus{Phase: corev1.PodRunning, PodIP: report.address, Conditions: []corev1.PodCondition{
		scheduled, ready, {Type: corev1.ContainersReady, Status: statuses[report.isContainerReady]},
	}}
	if gate := gatewaypod.Condition(before, datapower.PodConditionRolloutGate); gate.Type != "" {
		status.Conditions = append(status.Conditions, gate)
	}
	gateway := corev1.ContainerStatus{
		Name: datapower.ContainerName, Ready: report.isContainerReady, RestartCount: int32(max(report.runs-1, 0)),
		Started: &report.isStarted,
	}
	switch {
	case report.isRunning:
		gateway.State.Running = &corev1.ContainerStateRunning{StartedAt: w.timeAt(report.started)}
	case report.runs == 0:
		status.Phase = corev1.PodPending
		gateway.State.Waiting = &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}
	default:
		gateway.State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
	}
	status.ContainerStatuses = []corev1.ContainerStatus{gateway}
	return status
}
