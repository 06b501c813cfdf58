// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// holdCanary closes the readiness gate of the canary for a reason, and returns the canary.
func (f *fixture) holdCanary(reason string) *corev1.Pod {
	pod := &corev1.Pod{}
	require.NoError(f.t, f.server.Get(f.t.Context(), client.ObjectKey{Namespace: "shop", Name: "gw-1"}, pod))
	pod.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: datapower.PodConditionRolloutGate}}
	pod.Status.Conditions = []corev1.PodCondition{
		{Type: datapower.PodConditionRolloutGate, Status: corev1.ConditionFalse, Reason: reason, Message: "the cause"},
	}
	f.put(pod)
	f.advance()
	return pod
}

func TestACanaryThatDisappearsWhileItFailsIsRejected(t *testing.T) {
	const starts, fails = datapower.ReasonGatewayStarting, datapower.ReasonRequestFailed
	for name, c := range map[string]struct {
		first, last string
		want        rolloutstate.State
	}{
		"it was starting":    {starts, starts, rolloutstate.Verifying},
		"it had recovered":   {fails, starts, rolloutstate.Verifying},
		"a request failed":   {starts, fails, rolloutstate.Rejected},
		"a port was closed":  {starts, datapower.ReasonPortClosed, rolloutstate.Rejected},
		"it could not start": {starts, datapower.ReasonGatewayFailed, rolloutstate.Rejected},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.startCanary()
			f.holdCanary(c.first)
			canary := f.holdCanary(c.last)
			require.Equal(t, rolloutstate.Verifying, f.plan().State)
			require.NoError(t, f.server.Delete(t.Context(), canary))
			f.restart()
			f.advance()
			require.Equal(t, c.want, f.plan().State)
			assert.Equal(t, c.want == rolloutstate.Rejected, strings.HasPrefix(f.plan().Verdict.Message, "the cause"))

			f.in.Resource.SetAnnotations(map[string]string{datapower.RetryRolloutAnnotation: "1"})
			f.advance()
			assert.Equal(t, rolloutstate.Verifying, f.plan().State)
		})
	}
}

func TestNoGatewayIsReplacedUntilTheServiceHasWidened(t *testing.T) {
	f := newFixture(t)
	waits := func() bool {
		return f.plan().AwaitsService("gw-0", []rolloutstate.Pod{{Name: "gw-0", Revision: "old", Ready: true}})
	}
	f.startCanary()
	f.holdCanary(datapower.ReasonGatewayStarting)
	f.deploy("new")
	assert.Equal(t, "old", f.service.Spec.Selector["controller-revision-hash"])

	f.conclude("new", "2", rolloutstate.Verdict{Passed: true})
	f.advance()
	require.Equal(t, rolloutstate.Progressing, f.plan().State)
	assert.True(t, waits())

	f.in.LeftOut = []apply.Ref{{GroupKind: schema.GroupKind{Kind: "Service"}, Name: "gw"}}
	f.deploy("new")
	assert.True(t, waits(), "the Service was refused")

	f.in.LeftOut[0].Kind, f.service = "Ingress", corev1.Service{}
	f.deploy("new")
	assert.False(t, waits(), "a refused Ingress does not concern the selector")
	assert.NotContains(t, f.service.Spec.Selector, "controller-revision-hash")
}
