// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestALostPodDoesNotCountAsReadyWhileTheStatefulSetLags(t *testing.T) {
	set := &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Replicas: new(int32(3))}}
	set.Status = appsv1.StatefulSetStatus{Replicas: 3, ReadyReplicas: 3, UpdatedReplicas: 2}
	var ready corev1.Pod
	ready.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	terminating := ready
	terminating.DeletionTimestamp = new(metav1.Now())
	for _, pods := range [][]corev1.Pod{{ready, ready}, {ready, ready, terminating}} {
		in := Input{Service: &v1beta3.DataPowerService{}, StatefulSet: set, Pods: pods}
		assert.Equal(t, "StatefulSet replicas ready: 2/3", rolloutOf(in).message)
		in.Service.Status.Replicas = new(int32(3))
		assert.True(t, lostPod(in), "the event is a warning")
	}
}
