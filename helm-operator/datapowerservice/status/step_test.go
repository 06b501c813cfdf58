// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// serves makes a pod a ready gateway of a revision.
func serves(ordinal int, revision string) func(*Input) {
	return pod(ordinal, "{metadata: {labels: {controller-revision-hash: "+revision+"}}, "+
		`status: {conditions: [{type: Ready, status: "True"}]}}`)
}

// rollingOut gives the sidecar a rollout from gw-old to gw-new. The highest pods have the new revision.
func rollingOut(state string, updated int, message string) func(*Input) {
	return func(in *Input) {
		set(fmt.Sprintf("status: {updatedReplicas: %d, updateRevision: gw-new}", updated))(in)
		in.StatefulSet.Annotations = map[string]string{datapower.RolloutPlanAnnotation: `{"hash": "a", "state": "` +
			state + `", "stable": "gw-old", "desired": "gw-new", "policy": {"operated": true}}`}
		for i := range in.Pods {
			serves(i, map[bool]string{true: "gw-new", false: "gw-old"}[i >= len(in.Pods)-updated])(in)
		}
		in.Rollouts = make([]v1beta1.DataPowerRollout, 1)
		merge(&in.Rollouts[0], `{metadata: {name: gw-new}, status: {conditions: [{type: Progressing, status: "True",
			reason: WaitingForPods, message: `+message+`}]}}`)
	}
}

func TestAWaitingRolloutHasOneAnswer(t *testing.T) {
	for updated, ready := range map[int]string{1: "False", 3: "True"} {
		in := healthy(t, rollingOut("Stable", updated, "waiting"))
		in.Warnings = []string{"something else needs attention"}
		got, want := Compute(in), fmt.Sprintf("updated %d/3, waiting", updated)
		assert.Equal(t, &v1beta3.Step{Reason: datapower.ReasonWaitingForPods, Message: want}, got.Step)
		assert.Equal(t, want, got.Summary)
		assert.Equal(t, "True StatefulSetChanging: "+want, computed(got, datapower.ConditionReconciling))
		assert.Equal(t, "Progressing", got.RolloutState)
		assert.EqualValues(t, ready, find(got.Conditions, datapower.ConditionReady).Status)
	}
}

func TestAWriteOfTheStatefulSetKeepsTheStepOfTheSameChange(t *testing.T) {
	in := healthy(t, rollingOut("Progressing", 1, "waiting"), set("metadata: {generation: 2}"),
		service("status: {step: {reason: A, message: earlier}}"))
	assert.Equal(t, "earlier", Compute(in).Summary)
	in.Record.Cause = "spec.env"
	assert.Equal(t, applying, Compute(in).Summary)
}

func TestAFailingCheckIsProgressUntilItsVerdictIsOverdue(t *testing.T) {
	in := healthy(t, rollingOut("Verifying", 1, "checking gw-2"), pod(2, `status: {conditions: [
		{type: ContainersReady, status: "True"},
		{type: datapower.ibm.com/rollout-gate, status: "False", reason: RequestFailed, message: wrong}]}`))
	in.Pods[2].CreationTimestamp.Time = in.Now
	canary := &v1beta3.Canary{Pod: "gw-2", Deadline: &metav1.Time{Time: in.Now.Add(10 * time.Minute)}}
	in.Rollouts[0].Status.Canary = canary
	first := Compute(in)
	assert.Equal(t, canary, first.Canary)
	assert.Equal(t, "checking gw-2", first.Summary)
	assert.Empty(t, first.Warnings)

	in.Now = canary.Deadline.Time
	last := Compute(in)
	assert.Equal(t, verdictDelay, last.RequeueAfter)
	last.RequeueAfter = first.RequeueAfter
	assert.Equal(t, first, last, "the countdown costs no write")

	in.Now = in.Now.Add(verdictDelay)
	assert.Equal(t, "wrong", Compute(in).Summary)
}

func TestASlowFirstBootDuringARolloutIsNoProblem(t *testing.T) {
	for restarts, want := range []string{datapower.ReasonStatefulSetChanging, datapower.ReasonPodNotReady} {
		in := healthy(t, rollingOut("Progressing", 1, "starting pod gw-2"),
			pod(2, `status: {phase: Running, conditions: [{type: Ready, status: "False"}]}`),
			containerIs(2, fmt.Sprintf("{ready: false, started: false, restartCount: %d}", restarts)))
		in.Pods[2].CreationTimestamp.Time = in.Now.Add(-2 * time.Minute)
		assert.Equal(t, want, find(Compute(in).Conditions, datapower.ConditionPending).Reason)
		in.Now = in.Now.Add(time.Hour)
		assert.Equal(t, datapower.ReasonPodNotReady, find(Compute(in).Conditions, datapower.ConditionError).Reason)
	}
}

func TestAChangeIsAnnouncedOnce(t *testing.T) {
	first, second := &v1beta3.Change{ID: "1", Cause: "spec.env"}, &v1beta3.Change{ID: "2", Cause: "spec.env"}
	assert.Len(t, changeEvents(nil, first), 1)
	assert.Len(t, changeEvents(first, second), 1)
	assert.Empty(t, changeEvents(first, first))
	assert.Empty(t, changeEvents(first, nil))
}

func TestTheExtraPodDoesNotCountAsAnUpdatedGateway(t *testing.T) {
	// The service has two gateways, so gw-2 is the extra pod. The extra pod is the first pod with the new revision.
	withExtraPod := func(in *Input) {
		annotations := in.StatefulSet.Annotations
		plan := annotations[datapower.RolloutPlanAnnotation]
		annotations[datapower.RolloutPlanAnnotation] = strings.Replace(plan, "{", `{"extraPod": 2, `, 1)
	}
	for newPods, want := range map[int]string{1: "updated 0/2, waiting", 2: "updated 1/2, waiting"} {
		in := healthy(t, service("spec: {replicas: 2}"), rollingOut("Progressing", newPods, "waiting"), withExtraPod)
		assert.Equal(t, want, Compute(in).Summary)
	}
}
