// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

// promoted creates a service whose revision gw-new is stable. It returns the serving pod of the previous revision, and
// the new pod, whose readiness gate is still closed.
func (b *bench) promoted() (g Gateways, old, updated *corev1.Pod) {
	key := b.verifying("shop", "gw")
	b.editPlan(func(plan *rolloutstate.Plan) { plan.State, plan.Stable = rolloutstate.Progressing, "gw-new" })
	g = Gateways{Service: &v1beta3.DataPowerService{}, Set: &appsv1.StatefulSet{}}
	require.NoError(b, b.Get(b.Context(), key, g.Service))
	require.NoError(b, b.Get(b.Context(), key, g.Set))
	var err error
	g.Pods, err = inspection.Pods(b.Context(), b.Client, g.Set)
	require.NoError(b, err)
	return g, g.Pods[0], g.Pods[1]
}

// setReadiness stores the conditions ContainersReady and Ready of a pod.
func (b *bench) setReadiness(pod *corev1.Pod, status corev1.ConditionStatus) {
	pod.Status.Conditions = []corev1.PodCondition{
		{Type: corev1.ContainersReady, Status: status}, {Type: corev1.PodReady, Status: status},
	}
	require.NoError(b, b.Status().Update(b.Context(), pod))
}

func TestANewMemberIsAdmittedOnlyAfterItHasStartedAndJoinedTheServingGroup(t *testing.T) {
	noObjection := func(context.Context, *corev1.Pod) string { return "" }
	unjoined := func(context.Context, *corev1.Pod) string { return "it has founded a second group" }
	for name, c := range map[string]struct {
		check               func(context.Context, *corev1.Pod) string
		isStarting, isAlone bool
		reason              string
	}{
		"it has joined":           {check: noObjection, reason: datapower.ReasonAdmitted},
		"it has not joined":       {check: unjoined, reason: datapower.ReasonPeeringNotJoined},
		"it has not started":      {check: noObjection, isStarting: true},
		"no other gateway serves": {check: unjoined, isStarting: true, isAlone: true, reason: datapower.ReasonAdmitted},
		"there is no peering":     {isStarting: true, reason: datapower.ReasonAdmitted},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBench(t, nil)
			g, old, updated := b.promoted()
			g.Unjoined = c.check
			if c.isStarting {
				b.setReadiness(updated, corev1.ConditionFalse)
			}
			if c.isAlone {
				b.setReadiness(old, corev1.ConditionFalse)
			}
			b.verify(g)
			assert.Equal(t, c.reason, gatewaypod.Condition(updated, datapower.PodConditionRolloutGate).Reason)
			assert.Equal(t, c.reason != datapower.ReasonAdmitted, gatewaypod.GateClosed(updated))
		})
	}
}
