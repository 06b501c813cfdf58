package mustgather

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
)

// unhealthyTime is how long a peering is unhealthy before that is an event.
const unhealthyTime = 5 * time.Minute

// bootTime is how long the archive of a restart waits for the gateway to become ready.
const bootTime = 5 * time.Minute

// Limits of one manager.
const (
	// managerPause is between two archives.
	managerPause = 10 * time.Minute
	// maxOfManager is the number of DataPowerMustGathers that it keeps.
	maxOfManager = 10
	// maxRemembered is the number of events in the status.
	maxRemembered = 100
)

// incident is an event that happened to a service, as it can still be observed. So none is missed while no leader is there.
type incident struct {
	event v1beta1.MustGatherEvent
	// hash is the same each time the incident is observed.
	hash string
	text string
}

func newIncident(event v1beta1.MustGatherEvent, id, text string) incident {
	return incident{event: event, hash: datapower.ShortHash(id), text: string(event) + ": " + text}
}

// podIncidents returns what happened to containers since a time. It leaves out the restarts in a pod whose gateway is
// booting, and returns when the first such wait ends.
func podIncidents(pods []corev1.Pod, since, now time.Time) (found []incident, wait time.Duration) {
	for i := range pods {
		pod := &pods[i]
		booting := untilBooted(pod, now)
		wait = delay.Soonest(wait, booting)
		for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			id, where := fmt.Sprintf("%s/%s/", pod.UID, c.Name), fmt.Sprintf("container %s of pod %s", c.Name, pod.Name)
			if isCrashLooping(c) {
				found = append(found, newIncident(v1beta1.PodCrashLoopBackOff, id+datapower.ReasonCrashLoopBackOff,
					where+" is in a crash loop"))
			}
			if booting == 0 {
				found = append(found, restartIncidents(c, id, where, since)...)
			}
		}
	}
	return found, wait
}

// restartIncidents returns the last restart of a container. Of a restart for lack of memory it returns that first.
func restartIncidents(c corev1.ContainerStatus, id, where string, since time.Time) (found []incident) {
	last := c.LastTerminationState.Terminated
	if c.RestartCount == 0 || last == nil || last.FinishedAt.Time.Before(since) {
		return nil
	}
	id += fmt.Sprint(c.RestartCount)
	if last.Reason == "OOMKilled" {
		found = append(found, newIncident(v1beta1.PodOOMKilled, id, where+" ran out of memory"))
	}
	return append(found, newIncident(v1beta1.PodRestart, id,
		fmt.Sprintf("%s exited with code %d", where, last.ExitCode)))
}

// untilBooted returns how much longer an archive waits for the restarted gateway of a pod, or 0. A second crash or the
// deletion of the pod ends the wait, because the logs of the first crash would be lost.
func untilBooted(pod *corev1.Pod, now time.Time) time.Duration {
	c := gatewaypod.Container(pod)
	last := c.LastTerminationState.Terminated
	if last == nil {
		return 0
	}
	hasCrashedAgain := c.State.Terminated != nil || isCrashLooping(c)
	if c.Ready || hasCrashedAgain || pod.DeletionTimestamp != nil {
		return 0
	}
	started := last.FinishedAt
	if c.State.Running != nil { // The kubelet may have paused before the restart.
		started = c.State.Running.StartedAt
	}
	return max(0, started.Add(bootTime).Sub(now))
}

func isCrashLooping(c corev1.ContainerStatus) bool {
	return c.State.Waiting != nil && c.State.Waiting.Reason == datapower.ReasonCrashLoopBackOff
}

func rolloutIncidents(rollouts []v1beta1.DataPowerRollout) []incident {
	var found []incident
	for i := range rollouts {
		progressing := meta.FindStatusCondition(rollouts[i].Status.Conditions, datapower.ConditionProgressing)
		if progressing != nil && progressing.Reason == datapower.ReasonGatewayFailed {
			found = append(found, newIncident(v1beta1.RolloutStopped, string(rollouts[i].UID),
				rollouts[i].Name+" is blocked by a failed gateway"))
		}
	}
	return found
}

// peeringIncident returns an unhealthy peering, or when it will have been so for long enough.
func peeringIncident(m *v1beta2.DataPowerMonitor, now time.Time) (found []incident, wait time.Duration) {
	healthy := meta.FindStatusCondition(m.Status.Conditions, datapower.ConditionPeeringHealthy)
	if healthy == nil || healthy.Status != metav1.ConditionFalse {
		return nil, 0
	}
	since := healthy.LastTransitionTime
	if wait := since.Add(unhealthyTime).Sub(now); wait > 0 {
		return nil, wait
	}
	id := fmt.Sprintf("%s/%d", m.UID, since.Unix())
	return []incident{newIncident(v1beta1.PeeringUnhealthy, id, fmt.Sprintf("since %s, %s", since.UTC().Format(time.RFC3339), healthy.Reason))}, 0
}

// pending returns the incidents that a manager asks for and that have led to no archive yet, each once.
func pending(m *v1beta1.DataPowerMustGatherManager, all []incident) []incident {
	known := map[string]bool{}
	for _, created := range m.Status.Created {
		known[created.Hash] = true
	}
	var found []incident
	for _, i := range all {
		if slices.Contains(m.Spec.OnEvents, i.event) && !known[i.hash] {
			known[i.hash] = true
			found = append(found, i)
		}
	}
	return found
}

// room returns how long a manager has to wait before it may make another DataPowerMustGather, and which one it deletes for that: the
// oldest without an archive. never means that it waits until an archive expires or a user deletes one.
func room(own []v1beta1.DataPowerMustGather, now time.Time) (wait time.Duration, remove *v1beta1.DataPowerMustGather, never bool) {
	slices.SortFunc(own, func(a, b v1beta1.DataPowerMustGather) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	if len(own) == 0 {
		return 0, nil, false
	}
	if wait := own[len(own)-1].CreationTimestamp.Add(managerPause).Sub(now); wait > 0 {
		return wait, nil, false
	}
	if len(own) < maxOfManager {
		return 0, nil, false
	}
	for i := range own {
		if own[i].Status.AvailableCount == 0 && (collected(&own[i]) || late(&own[i], now)) {
			return 0, &own[i], false
		}
	}
	return 0, nil, true
}

// remember adds incidents to the status, and forgets those that can't be observed any more and whose object is gone.
func remember(status *v1beta1.DataPowerMustGatherManagerStatus, name string, now, observed []incident, own []v1beta1.DataPowerMustGather) {
	keep := map[string]bool{name: true}
	for i := range own {
		keep[own[i].Name] = true
	}
	for _, i := range observed {
		keep[i.hash] = true
	}
	status.Created = slices.DeleteFunc(status.Created, func(c v1beta1.CreatedMustGather) bool { return !keep[c.Name] && !keep[c.Hash] })
	for _, i := range now {
		status.Created = append(status.Created, v1beta1.CreatedMustGather{Name: name, Hash: i.hash, Context: i.text})
	}
	status.Created = status.Created[max(0, len(status.Created)-maxRemembered):]
}
