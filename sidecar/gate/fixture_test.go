// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// scene is a service with the old gateway gw-0 and the healthy canary gw-1. The gate has read the canary once before,
// and its grace period has ended. So the unchanged scene passes.
type scene struct {
	*testing.T
	Observation
	memory Memory
	canary *corev1.Pod
}

// edit changes a scene.
type edit func(*scene)

func newScene(t *testing.T, edits ...edit) *scene {
	s := &scene{T: t, canary: &corev1.Pod{}}
	old := &corev1.Pod{}
	s.decode(old, `{metadata: {name: gw-0, labels: {controller-revision-hash: old}},
		status: {conditions: [{type: Ready, status: "True"}]}}`)
	s.decode(s.canary, `{metadata: {name: gw-1, uid: canary, labels: {controller-revision-hash: new}},
		spec: {readinessGates: [{conditionType: datapower.ibm.com/rollout-gate}]},
		status: {conditions: [{type: ContainersReady, status: "True"}],
			containerStatuses: [{name: datapower, containerID: run}]}}`)
	s.Observation = Observation{
		Now: time.Date(2020, 1, 1, 1, 0, 0, 0, time.UTC), Service: &v1beta3.DataPowerService{},
		Set: &appsv1.StatefulSet{}, Rollout: &v1beta1.DataPowerRollout{}, Pods: []*corev1.Pod{old, s.canary},
		Plan: rolloutstate.Plan{State: rolloutstate.Verifying, Stable: "old", Desired: "new"}, Reading: &Reading{},
	}
	s.Plan.Policy = rolloutstate.Policy{Gate: &v1beta3.RolloutGate{}, Ports: []int32{8080}}
	s.decode(s.Set, "{spec: {replicas: 2}, status: {updateRevision: new}}")
	s.decode(s.Rollout, "metadata: {name: new, annotations: {}}")
	s.memory = Memory{cleanRun: "run", Grace: Grace{run: "run", since: s.Now.Add(-time.Hour)}}
	for _, change := range edits {
		change(s)
	}
	return s
}

func (s *scene) decode(into any, text string) { require.NoError(s, yaml.Unmarshal([]byte(text), into)) }

func (s *scene) annotate(key string, value any) {
	encoded, err := json.Marshal(value)
	require.NoError(s, err)
	s.Rollout.Annotations[key] = string(encoded)
}

func (s *scene) decide() (decision Decision) {
	s.memory, decision = Decide(s.Observation, s.memory)
	return decision
}

// outcome decides, and returns the result, the reason and the wait.
func (s *scene) outcome() string {
	d := s.decide()
	summary := strings.TrimSpace(fmt.Sprint(d.Result, " ", d.Reason))
	if d.Wait != 0 {
		summary += " " + d.Wait.String()
	}
	if d.HoldsAllPods {
		summary += " for all pods"
	}
	return summary
}

func (s *scene) ago(seconds int) time.Time { return s.Now.Add(-time.Duration(seconds) * time.Second) }

// The edits of the plan and the settings.

func firstInstallation(s *scene) {
	s.Plan = rolloutstate.Plan{FirstInstallation: true, Desired: "new", Policy: s.Plan.Policy}
	s.Plan.Policy.Requests = "digest"
	s.Pods = s.Pods[1:]
	s.Reading = nil
	s.memory = Memory{}
}

func state(state rolloutstate.State) edit { return func(s *scene) { s.Plan.State = state } }

func plannedRejection(s *scene) {
	s.Plan.State = rolloutstate.Rejected
	s.Plan.Verdict = s.Plan.Policy.Reject(datapower.ReasonObjectsDown, "it failed")
}

func storedRejection(s *scene) {
	s.annotate(datapower.VerdictAnnotation, s.Plan.Policy.Reject(datapower.ReasonObjectsDown, "it failed"))
}

func noRollout(s *scene) { s.Rollout = nil }
func parallel(s *scene)  { s.Set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement }
func retried(s *scene)   { s.Plan.Policy.Retry = "1" }

// tolerated is the plan of a return that brings back only what has served before.
func tolerated(s *scene) { s.Plan.ToleratesObjectsDown = true }

func extraPod(s *scene) {
	s.Plan.ExtraPod = 1
	s.Plan.Policy.Surge = true
}

func timeout(seconds int32) edit {
	return func(s *scene) { s.Plan.Policy.Gate.TimeoutSeconds = &seconds }
}

func service(text string) edit { return func(s *scene) { s.decode(s.Service, text) } }

// The edits of the pods.

func noCanary(s *scene) {
	s.Pods = s.Pods[:len(s.Pods)-1]
	s.Reading = nil
}

func missingFor(seconds int) edit { return func(s *scene) { s.memory.missingSince = s.ago(seconds) } }

func terminating(s *scene) { s.canary.DeletionTimestamp = &metav1.Time{} }
func serving(s *scene)     { s.canary.Spec.ReadinessGates = nil }
func oldUnready(s *scene)  { s.Pods[0].Status.Conditions = nil }

// unready replaces the status of the canary with one whose containers are not ready.
func unready(status string) edit {
	return func(s *scene) {
		s.canary.Status = corev1.PodStatus{}
		s.decode(&s.canary.Status, status)
		s.Reading = nil
	}
}

var (
	booting  = unready("containerStatuses: [{name: datapower, state: {running: {}}}]")
	crashing = unready("containerStatuses: [{name: datapower, state: {running: {}}, lastState: {terminated: {}}}]")
	noImage  = unready("containerStatuses: [{name: datapower, state: {waiting: {reason: ErrImagePull}}}]")
	noNode   = unready(`conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]`)
)

func crashedEarlier(s *scene) {
	s.canary.Status.ContainerStatuses[0].LastTerminationState.Terminated = &corev1.ContainerStateTerminated{}
}

func restoring(s *scene) {
	s.canary.Spec.InitContainers = []corev1.Container{{Name: "restore-wait"}}
	s.canary.Status.Phase = corev1.PodPending
}

func awaitsTurn(s *scene) {
	run := peeringstart.PodOf(s.canary).Container
	sign := peeringstart.Sign{Word: peeringstart.Wait, Pod: s.canary.UID, Container: run}
	s.canary.Annotations = map[string]string{datapower.PeeringStartAnnotation: sign.String()}
}

// sidecarRestarted adds a sidecar whose previous run has lasted for 20 seconds.
func sidecarRestarted(secondsAgo int, restarts int32) edit {
	return func(s *scene) {
		exit := &corev1.ContainerStateTerminated{
			ExitCode: 3, StartedAt: metav1.NewTime(s.ago(1020)), FinishedAt: metav1.NewTime(s.ago(1000)),
		}
		run := &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(s.ago(secondsAgo))}
		s.canary.Status.InitContainerStatuses = []corev1.ContainerStatus{{
			Name: "shipper", Ready: true, RestartCount: restarts,
			State: corev1.ContainerState{Running: run}, LastTerminationState: corev1.ContainerState{Terminated: exit},
		}}
	}
}

// shown says that the canary has had a reason for some seconds.
func shown(reason string, seconds int) edit {
	return func(s *scene) {
		s.canary.Status.Conditions = append(s.canary.Status.Conditions, corev1.PodCondition{
			Type: datapower.PodConditionRolloutGate, Status: corev1.ConditionFalse, Reason: reason,
			LastTransitionTime: metav1.NewTime(s.ago(seconds)),
		})
	}
}

// The edits of the reading and the requests.

func firstReading(s *scene) { s.memory = Memory{} }
func down(s *scene)         { s.Reading.ObjectsDown = "web is down" }
func uncompared(s *scene)   { s.Reading.IsUncompared = true }
func portClosed(s *scene)   { s.Reading.ClosedPorts = []int32{8080} }
func unjoined(s *scene)     { s.Reading.Unjoined = "it is alone" }
func manageable(s *scene)   { s.Rollout.Annotations[ManageableAnnotation] = "true" }

func unread(failure Failure) edit { return func(s *scene) { s.Reading.Failure = &failure } }

var lost = unread(Failure{Message: "it is off", WorkedBefore: true, MayBeStarting: true})

func betweenReadings(s *scene) {
	s.Reading = nil
	s.memory.NextReading = s.ago(-1)
}

func requests(state RequestState) edit {
	return func(s *scene) {
		s.Plan.Policy.Requests = "digest"
		check := s.RequestCheckOf(s.canary)
		check.State, check.Since = state, s.ago(20)
		check.Message, check.Comparison = "request a failed", "gw-0 passes"
		s.annotate(RequestsAnnotation, check)
	}
}

func restarted(s *scene) { s.canary.Status.ContainerStatuses[0].ContainerID = "next run" }
func recreated(s *scene) { s.canary.UID = "another pod" }

// The edits for a lost canary.

// beforeReplacement is the moment at which gw-0 could be deleted. The rollout's status still names the canary.
func beforeReplacement(s *scene) {
	s.IsBeforeReplacement = true
	s.Reading = nil
	s.Rollout.Status.Canary = &v1beta3.Canary{Pod: "gw-1"}
}

func reported(status string) edit { return func(s *scene) { s.decode(&s.Rollout.Status, status) } }

var (
	reportedDown  = reported("canary: {checks: [{name: objects, result: Retrying, message: web is down}]}")
	reportedCrash = reported("conditions: [{type: Progressing, reason: GatewayFailed}]")
	autoscaled    = service("spec: {podAutoScaling: {method: HPA}}")
	scaledByHand  = service("metadata: {annotations: " +
		"{helm.sdk.operatorframework.io/ignore-drift: 'StatefulSet:/spec/replicas'}}")
)
