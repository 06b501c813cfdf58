// SPDX-License-Identifier: Apache-2.0

package gatewaypod_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

func TestAPodWasNeverReadyOnlyIfItHasBeenUnreadySinceItsGatewayStarted(t *testing.T) {
	const started = 100
	running := &corev1.ContainerStateRunning{StartedAt: metav1.Unix(started, 0)}
	for name, test := range map[string]struct {
		ready    corev1.ConditionStatus
		since    int64
		restarts int32
		isGated  bool
		want     bool
	}{
		"it has not become ready yet":    {ready: corev1.ConditionFalse, since: started - 1, want: true},
		"it is ready":                    {ready: corev1.ConditionTrue, since: started},
		"its gate was closed again":      {ready: corev1.ConditionFalse, since: started + 1, isGated: true},
		"its container was restarted":    {ready: corev1.ConditionFalse, since: started, restarts: 1},
		"it was restarted behind a gate": {corev1.ConditionFalse, started, 1, true, true},
	} {
		pod := &corev1.Pod{Status: corev1.PodStatus{
			Conditions: []corev1.PodCondition{
				{Type: corev1.PodReady, Status: test.ready, LastTransitionTime: metav1.Unix(test.since, 0)},
			},
			ContainerStatuses: []corev1.ContainerStatus{{
				Name: datapower.ContainerName, RestartCount: test.restarts,
				State: corev1.ContainerState{Running: running},
			}},
		}}
		if test.isGated {
			pod.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: datapower.PodConditionRolloutGate}}
		}
		assert.Equal(t, test.want, gatewaypod.NeverReady(pod), name)
	}
}
