// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

const (
	watchInterval = 2 * time.Second
	// repeatInterval is the time after which an unchanged state is shown again.
	repeatInterval = 30 * time.Second
	// faultTime is how long a fault may last. In this time, the kubelet tries three times to pull or start an image.
	faultTime = 45 * time.Second
)

// faults are the reasons of a waiting container that more time rarely ends.
var faults = []string{
	"ErrImagePull", "ImagePullBackOff", "InvalidImageName", "CreateContainerConfigError", "CreateContainerError",
}

// watcher shows the state of each step's pods. It stops the run if the first gateway cannot start, because every later
// step would only wait for the same failure.
type watcher struct {
	report *report
	stop   context.CancelCauseFunc
	// hasStarted is true once any gateway of the run has passed its probes.
	hasStarted atomic.Bool
}

// observation is the state of a namespace.
type observation struct {
	// state describes the pods, or a service without pods. fault is the part of the state that prevents a start.
	state, fault string
	hasStarted   bool
}

// start watches the namespace of a step until the returned function is called.
func (w *watcher) start(r *Run) (end func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	kube, namespace, patience := r.Kube, r.Namespace, r.Patience
	running.Go(func() { w.watch(ctx, kube, namespace, patience) })
	return func() {
		cancel()
		running.Wait()
	}
}

func (w *watcher) watch(ctx context.Context, kube client.Reader, namespace string, patience time.Duration) {
	// The watcher gives up just before the step's own wait, because the watcher knows the cause.
	deadline, lastWithoutFault := time.Now().Add(patience-2*watchInterval), time.Now()
	var shown string
	var shownAt time.Time
	for w.report.options.Progress != nil || !w.hasStarted.Load() {
		select {
		case <-ctx.Done():
			return
		case <-time.After(watchInterval):
		}
		var pods corev1.PodList
		var services v1beta3.DataPowerServiceList
		here := client.InNamespace(namespace)
		if kube.List(ctx, &pods, here) != nil || kube.List(ctx, &services, here) != nil {
			continue // The step reports a cluster that does not respond.
		}
		seen := observe(pods.Items, services.Items)
		isDue := seen.state != shown || time.Since(shownAt) > repeatInterval
		if isDue && seen.state != "" {
			w.report.show(indent(seen.state))
			shown, shownAt = seen.state, time.Now()
		}
		if seen.fault == "" {
			lastWithoutFault = time.Now()
		}
		switch {
		case seen.hasStarted || w.hasStarted.Load():
			w.hasStarted.Store(true)
		case time.Since(lastWithoutFault) > faultTime:
			w.stop(fmt.Errorf("the first gateway cannot start: %s", seen.fault))
		case time.Now().After(deadline):
			w.stop(fmt.Errorf("the first gateway has not started within %s: %s", patience, seen.state))
		}
	}
}

func observe(pods []corev1.Pod, services []v1beta3.DataPowerService) (seen observation) {
	var states []string
	for _, pod := range pods {
		state, isFault := stateOf(pod)
		if isFault {
			seen.fault = pod.Name + " " + state
		}
		isGateway := pod.Labels[datapower.ServiceLabel] != ""
		if isGateway || pod.Status.Phase != corev1.PodRunning {
			states = append(states, pod.Name+" "+state)
		}
		seen.hasStarted = seen.hasStarted || isGateway && containerOf(pod).Ready
	}
	if len(pods) == 0 && len(services) > 0 {
		conditions, state := services[0].Status.Conditions, "the operator has not seen the service"
		if ready := meta.FindStatusCondition(conditions, "Ready"); ready != nil {
			state = "the service has no pod: " + ready.Message
		}
		states = append(states, state)
		if meta.IsStatusConditionTrue(conditions, "Stalled") {
			seen.fault = state
		}
	}
	seen.state = strings.Join(states, "; ")
	return seen
}

func containerOf(pod corev1.Pod) corev1.ContainerStatus {
	for _, container := range pod.Status.ContainerStatuses {
		if container.Name == datapower.ContainerName {
			return container
		}
	}
	return corev1.ContainerStatus{}
}

// stateOf describes a pod, and reports whether the pod has a fault.
func stateOf(pod corev1.Pod) (state string, isFault bool) {
	container := containerOf(pod)
	waiting := container.State.Waiting
	exit := cmp.Or(container.State.Terminated, container.LastTerminationState.Terminated)
	switch {
	case pod.DeletionTimestamp != nil:
		return "is terminating", false
	case container.Ready:
		return "passes its probes", false
	case exit != nil:
		state = fmt.Sprintf("has exited with code %d (%s) %s", exit.ExitCode, exit.Reason, lastLine(exit.Message))
		// One restart may be an accident, and the next boot takes minutes.
		return strings.TrimSpace(state), container.RestartCount > 1 || container.State.Running == nil
	case container.State.Running != nil:
		return "runs, but does not pass its probes yet", false
	case waiting != nil && slices.Contains(faults, waiting.Reason):
		return fmt.Sprintf("waits with %s: %s", waiting.Reason, waiting.Message), true
	}
	for _, condition := range pod.Status.Conditions {
		if condition.Reason == corev1.PodReasonUnschedulable { // An autoscaler may still add a node.
			return "has no node: " + condition.Message, false
		}
	}
	return "waits for its image and volumes", false
}

func lastLine(text string) string {
	text = strings.TrimSpace(text)
	return text[strings.LastIndexByte(text, '\n')+1:]
}
