// SPDX-License-Identifier: Apache-2.0

package owned_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
)

func TestAPodIsDeletedOnlyAsTheDecisionSawIt(t *testing.T) {
	becomeReady := func(pod *corev1.Pod) {
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	}
	for name, test := range map[string]struct {
		// changed is the index of the pod that changes after the decision to delete pod 0.
		changed               int
		change                func(*corev1.Pod)
		isDeleted, isConflict bool
	}{
		"nothing that matters has changed": {changed: 1, change: becomeReady, isDeleted: true},
		"another pod has a new address":    {changed: 1, change: func(p *corev1.Pod) { p.Status.PodIP = "127.0.0.2" }},
		"the pod has become ready":         {changed: 0, change: becomeReady, isConflict: true},
	} {
		t.Run(name, func(t *testing.T) {
			set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw", UID: "set"}}
			cluster, recorder := fake.NewClientBuilder().Build(), events.NewFakeRecorder(1)
			var seen []*corev1.Pod
			for _, name := range []string{"gw-0", "gw-1"} {
				seen = append(seen, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
					Namespace: "ns", Name: name, Labels: map[string]string{datapower.ServiceLabel: "gw"},
					OwnerReferences: []metav1.OwnerReference{{UID: set.UID, Controller: new(true)}},
				}})
				require.NoError(t, cluster.Create(t.Context(), seen[len(seen)-1]))
			}
			live := seen[test.changed].DeepCopy()
			test.change(live)
			require.NoError(t, cluster.Status().Update(t.Context(), live))

			d := owned.Deleter{Client: cluster, Inspector: &inspection.Inspector{Live: cluster}, Recorder: recorder}
			isDeleted, err := d.Delete(t.Context(), set, inspection.Of(set, seen), owned.Deletion{
				Pod: seen[0], Regarding: set,
			})
			assert.Equal(t, test.isDeleted, isDeleted)
			assert.Equal(t, test.isConflict, apierrors.IsConflict(err), err)
			assert.Equal(t, test.isDeleted, len(recorder.Events) == 1)
			err = cluster.Get(t.Context(), client.ObjectKeyFromObject(seen[0]), &corev1.Pod{})
			assert.Equal(t, test.isDeleted, apierrors.IsNotFound(err))
		})
	}
}

func TestNoCallerCanDeleteAGatewayThatAPeeringMayNeed(t *testing.T) {
	for basis, isDeleted := range map[inspection.Basis]bool{
		inspection.PodsOnly: false, inspection.Recorded: false, inspection.NotMonitored: true,
	} {
		set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw", UID: "set"}}
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
			Namespace: "ns", Name: "gw-0", Labels: map[string]string{datapower.ServiceLabel: "gw"},
			OwnerReferences: []metav1.OwnerReference{{UID: set.UID, Controller: new(true)}},
		}}
		pod.Status.Phase = corev1.PodRunning
		cluster := fake.NewClientBuilder().Build()
		require.NoError(t, cluster.Create(t.Context(), pod))
		found := inspection.Of(set, []*corev1.Pod{pod})
		found.Basis, found.Gateways[0].Replicas = basis, 2

		d := owned.Deleter{
			Client: cluster, Inspector: &inspection.Inspector{Live: cluster}, Recorder: &events.FakeRecorder{},
		}
		_, err := d.Delete(t.Context(), set, found, owned.Deletion{Pod: pod, Regarding: set})
		require.NoError(t, err)
		err = cluster.Get(t.Context(), client.ObjectKeyFromObject(pod), pod)
		assert.Equal(t, isDeleted, apierrors.IsNotFound(err), "basis %d", basis)
	}
}
