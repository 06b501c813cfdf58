// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// unreadyGateway returns the only pod of a service that wants two. The pod started at second 0, and has not been ready
// since the given second. Its container restarted at second 900.
func unreadyGateway(since int64) *Inspection {
	at := func(second int64) metav1.Time { return metav1.NewTime(time.Unix(1e9+second, 0)) }
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "gw-0", UID: "gw-0"}, Status: corev1.PodStatus{
		Phase: corev1.PodRunning, PodIP: "127.0.0.1", StartTime: new(at(0)),
		Conditions: []corev1.PodCondition{
			{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: at(since)},
		},
		ContainerStatuses: []corev1.ContainerStatus{{
			Name: datapower.ContainerName, RestartCount: 1,
			State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: at(900)}},
		}},
	}}
	return Of(&appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Replicas: new(int32(2))}}, []*corev1.Pod{pod})
}

func TestOnlyAMonitoredServiceKeepsAGatewayThatReportsNothing(t *testing.T) {
	found := unreadyGateway(1000)
	assert.Empty(t, peering.MayEnd(found.Gateways, "gw-0"), "nobody has asked for the peerings")
	found.addRollout(&v1beta3.DataPowerService{})
	assert.NotEmpty(t, peering.MayEnd(found.Gateways, "gw-0"), "the inspection has failed")
}
