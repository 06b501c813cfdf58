// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestACanaryThatIsNotCreatedIsRejectedAtTheTimeout(t *testing.T) {
	for name, c := range map[string]struct {
		replicas int32
		stage    rolloutstate.Stage
		reason   string
	}{
		"its pod is missing":        {2, rolloutstate.UseDesired, ReasonGatewayFailed},
		"no pod has been deleted":   {1, rolloutstate.UseDesired, ""},
		"the missing pod is stable": {2, rolloutstate.HoldDesired, ""},
	} {
		synctest.Test(t, func(t *testing.T) {
			b := newBench(t, nil)
			key := b.verifying("shop", "gw")
			edit(b, "gw", &appsv1.StatefulSet{}, func(set *appsv1.StatefulSet) { set.Spec.Replicas = &c.replicas })
			b.editPlan(func(plan *rolloutstate.Plan) { plan.Stage = c.stage })
			canary := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "gw-1"}}
			require.NoError(t, b.Delete(t.Context(), canary))
			for _, pause := range []time.Duration{benchTimeout - time.Second, time.Second} {
				assert.Zero(t, b.gate(key), name)
				time.Sleep(pause)
			}
			assert.Equal(t, c.reason, b.gate(key).Reason, name)
		})
	}
}

func TestTheRolloutWaitsAMinuteAfterACanaryWithAForeignReadinessGate(t *testing.T) {
	own := corev1.PodReadinessGate{ConditionType: datapower.PodConditionRolloutGate}
	foreign := corev1.PodReadinessGate{ConditionType: "cloud.google.com/load-balancer-neg-ready"}
	for _, c := range []struct {
		gates []corev1.PodReadinessGate
		age   time.Duration
		waits bool
	}{
		{[]corev1.PodReadinessGate{own}, 0, false},
		{[]corev1.PodReadinessGate{own, foreign}, 59 * time.Second, true},
		{[]corev1.PodReadinessGate{own, foreign}, time.Minute, false},
	} {
		admitted := metav1.Now()
		state := State{Set: &appsv1.StatefulSet{}, now: admitted.Add(c.age)}
		state.Set.Status.UpdateRevision = "new"
		for i, revision := range []string{"old", "new"} {
			pod := &corev1.Pod{Spec: corev1.PodSpec{ReadinessGates: c.gates}}
			pod.Name, pod.Labels = fmt.Sprint("gw-", i), map[string]string{"controller-revision-hash": revision}
			pod.Status.Conditions = []corev1.PodCondition{
				{Type: own.ConditionType, Status: corev1.ConditionTrue, LastTransitionTime: admitted},
			}
			state.Pods, state.Gateways = append(state.Pods, pod), append(state.Gateways, &peering.Gateway{Ready: true})
		}
		assert.Equal(t, c.waits, Decide(state).Delete == nil, "%+v", c)
	}
}

func TestTheReadinessTimeoutOfACanaryDoesNotCountTheWaitForItsTurn(t *testing.T) {
	pod, began := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{UID: "canary"}}, metav1.Now()
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name:  datapower.ContainerName,
		State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: began}},
	}}
	for i, word := range []peeringstart.Word{peeringstart.Wait, peeringstart.Wait, peeringstart.Join} {
		now := began.Add(time.Duration(i) * 2 * time.Minute)
		sign := peeringstart.Sign{Word: word, Pod: pod.UID, Container: began.Unix(), Issued: now.Unix()}
		pod.Annotations = map[string]string{datapower.PeeringStartAnnotation: sign.String()}
		got := trial{pod: pod, readiness: time.Minute, now: now}.decide()
		require.Positive(t, got.wait, "step %d", i)
		pod.Status.Conditions = []corev1.PodCondition{
			{Type: datapower.PodConditionRolloutGate, Reason: got.reason, LastTransitionTime: began},
		}
	}
}

func TestTheOnlyGatewayThatTheServiceSelectsIsReplacedLast(t *testing.T) {
	for selected, next := range map[string]string{"gw-0": "gw-1", "gw-1": "gw-0"} {
		state := State{Set: &appsv1.StatefulSet{}, Overdue: peering.Timers{}.Overdue}
		state.Set.Spec.Replicas, state.Set.Status.UpdateRevision, state.Plan.Selected = new(int32(2)), "new", selected
		for _, name := range []string{"gw-0", "gw-1"} { // Each pod has an old revision of its own.
			labels := map[string]string{appsv1.ControllerRevisionHashLabelKey: name}
			pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: labels}}
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
			state.Pods, state.Gateways = append(state.Pods, pod), append(state.Gateways, &peering.Gateway{Ready: true})
		}
		step := Decide(state)
		require.NotNil(t, step.Delete, step.Message)
		assert.Equal(t, next, step.Delete.Name)
	}
}
