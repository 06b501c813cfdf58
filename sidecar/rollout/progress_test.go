// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress/progresstest"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestKstatusJudgesARollout(t *testing.T) {
	update := func(s *State) { s.Pods[0].Labels[appsv1.ControllerRevisionHashLabelKey] = "new" }
	// One rollout goes through all situations, so a condition that is left behind fails the test.
	rollout := &v1beta1.DataPowerRollout{Status: v1beta1.DataPowerRolloutStatus{ObservedGeneration: -1}}
	for _, test := range []struct {
		situation string
		change    func(*State)
		status    string
	}{
		{"a pod is replaced", func(*State) {}, "InProgress"},
		{"the gate rejects", func(s *State) { s.Verdict = rolloutstate.Verdict{Reason: datapower.ReasonObjectsDown} },
			"Failed"},
		{"the user pauses", func(s *State) { s.Paused = true }, "InProgress"},
		{"a pod cannot start", func(s *State) {
			update(s)
			s.Gateways[0].Ready, s.Pods[0].Status.Phase = false, corev1.PodFailed
		}, "Failed"},
		{"a pod starts", func(s *State) { update(s); s.Gateways[0].Ready = false }, "InProgress"},
		{"all pods are updated", update, "Current"},
	} {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "gw-0", Labels: map[string]string{}}}
		state := State{
			Set:  &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: "new"}},
			Pods: []*corev1.Pod{pod}, Gateways: []*peering.Gateway{{Ready: true}}, Overdue: peering.Timers{}.Overdue,
		}
		test.change(&state)
		rollout.Generation++ // The operator changes spec.nextPartition.
		rollout.Status = statusOf(rollout, state, Decide(state), time.Now())
		assert.Equal(t, test.status, progresstest.Status(t, rollout), test.situation)
		assert.Equal(t, rollout.Status, statusOf(rollout, state, Decide(state), time.Now().Add(time.Hour)),
			test.situation)

		superseded := rollout.DeepCopy()
		superseded.Status = endedStatus(rollout, messageSuperseded, time.Now())
		assert.Equal(t, "Current", progresstest.Status(t, superseded), "%s, and a newer revision follows",
			test.situation)
	}
}

func TestAPastRolloutDoesNotLookInProgress(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, v1beta1.AddToScheme(scheme))
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw", UID: "uid"}}
	owner := metav1.NewControllerRef(service, v1beta3.GroupVersion.WithKind("DataPowerService"))
	stored := func(number, status string) *v1beta1.DataPowerRollout {
		rollout := &v1beta1.DataPowerRollout{ObjectMeta: metav1.ObjectMeta{
			Namespace: "ns", Name: "gw-" + number, Generation: 3, OwnerReferences: []metav1.OwnerReference{*owner},
			Annotations: map[string]string{datapower.RevisionAnnotation: number}, ResourceVersion: "1",
		}}
		require.NoError(t, yaml.Unmarshal([]byte(status), &rollout.Status))
		return rollout
	}
	const superseded = `conditions: [{type: Progressing, status: "False", reason: Superseded}]`
	// The value is the resource version at the end, so "1" means that the rollout is never written.
	rollouts := map[*v1beta1.DataPowerRollout]string{
		stored("1", "workComplete: true"):                          "1", // from an earlier release
		stored("2", superseded):                                    "1", // from an earlier release
		stored("3", "observedGeneration: -1"):                      "2", // restored without its status
		stored("4", "observedGeneration: 2\n"+superseded):          "2", // edited by a user
		stored("5", "{observedGeneration: 2, workComplete: true}"): "2", // edited by a user
	}
	builder := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(&v1beta1.DataPowerRollout{})
	for rollout := range rollouts {
		builder.WithObjects(rollout)
	}
	r := &Roller{Client: builder.Build(), Clock: clock.RealClock{}}
	set := &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: "gw-5"}}
	for range 2 {
		_, active, err := r.Current(t.Context(), service, set, nil)
		require.NoError(t, err)
		assert.False(t, active)
	}
	for rollout, version := range rollouts {
		require.NoError(t, r.Client.Get(t.Context(), client.ObjectKeyFromObject(rollout), rollout))
		assert.Equal(t, "Current", progresstest.Status(t, rollout), rollout.Name)
		assert.Equal(t, version, rollout.ResourceVersion, rollout.Name)
	}
}
