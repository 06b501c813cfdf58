// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package monitor

import (
	"errors"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	simulator "github.com/datapower-operator/datapower-operator/test/gateway"
)

// The cases of this file repeat the histories of the model in which the operator has lost a peering's data.

// primaryAnswersBeforeItsPeering restarts the primary of two gateways. The new container answers REST requests at once.
func primaryAnswersBeforeItsPeering(l *lab) { l.reloadPrimary(simulator.Faults{}) }

// primaryFailsWithoutARefusal is the same restart behind a mesh proxy.
func primaryFailsWithoutARefusal(l *lab) { l.reloadPrimary(simulator.Faults{ServerErrors: -1}) }

func (l *lab) reloadPrimary(whileLoading simulator.Faults) {
	time.Sleep(time.Second) // The start times of containers are whole seconds.
	l.snapshot()[0].instance.SetFaults(whileLoading)
	l.member(0).Disable()
	l.runContainer(0)
	l.awaitNote(time.Minute, "promoted pod gw-1")
	l.await(time.Minute, func() error {
		if l.member(1).Write("after-the-promotion") != nil {
			return errors.New("gw-1 accepts no write")
		}
		return nil
	})
	l.boot = time.Second
	l.restart(0) // The simulator starts a peering with new peers only in a new container.
	l.recovers()
}

// onlyCopyIsNotReady leaves one gateway, which first fails its probe and then hangs too.
func onlyCopyIsNotReady(l *lab) {
	l.setReadinessTimeout()
	for _, ordinal := range []int{1, 2} {
		l.kill(ordinal)
		l.releasePod(ordinal)
		l.deletePod(ordinal)
	}
	l.setReady(0, false)
	l.awaitNote(2*time.Minute, "PeeringHealthy=False GatewayKept")
	assert.Contains(l, l.noted(), "kubectl delete pod gw-0 -n ns")
	l.snapshot()[0].instance.SetFaults(simulator.Faults{ServerErrors: -1})
	l.awaitNote(time.Minute, "pod gw-0 cannot be inspected, and may hold the last copy")
	assert.NotContains(l, l.noted(), "GatewayReplaced")
	assert.True(l, l.hasData(0))
}

// nodeIsSilentDuringARollout freezes the last old gateway, so that the updated gateway founds an empty group.
func nodeIsSilentDuringARollout(l *lab) {
	l.boot = 5 * time.Second
	l.setRevision("gw-2")
	l.awaitNote(time.Minute, "gateways [1] exit")
	old := l.snapshot()[0].instance
	old.SetFaults(simulator.Faults{Unreachable: true})
	l.report(0, func(status *corev1.PodStatus) { status.Conditions[0].Status = corev1.ConditionFalse })
	l.awaitNote(4*time.Minute, "to give up the pod's data instead, run kubectl delete pod gw-0")
	assert.NotContains(l, l.noted(), "deleted pod gw-0")
	old.SetFaults(simulator.Faults{})
	assert.True(l, l.hasData(0))
}

// primarysAddressReturnsInAnEmptyGroup lets the primary's container return while the survivor refuses the promotion.
// Redis then makes the survivor copy the empty group, although the container is only a replica there. The model relies
// on that, and the guide lists it as a loss.
func primarysAddressReturnsInAnEmptyGroup(l *lab) {
	l.boot = time.Second
	l.kill(0)
	require.NoError(l, l.member(2).Reset())
	l.crash(1)
	l.restart(0)
	l.await(time.Minute, func() error {
		if l.hasData(2) {
			return errors.New("gw-2 still has the data")
		}
		return nil
	})
	assert.Zero(l, l.sent("disabled"))
	assert.NotContains(l, l.noted(), "GatewayReplaced")
}

// restartedPrimaryIsHeld restarts the primary's container, whose gateway would run long before a failover.
func restartedPrimaryIsHeld(l *lab) {
	l.boot, l.readsSigns = 0, true
	l.restart(0)
	l.recovers()
	assert.False(l, l.member(0).IsPrimary())
	assert.Regexp(l, "Primary(Promoted|Changed) .*the primary in pod gw-0", l.noted())
}

// heldPrimaryIsReplaced restarts the primary's container during a pause that is longer than the hold. So nobody
// promotes the survivor, which would copy the empty store of that container.
func heldPrimaryIsReplaced(l *lab) {
	l.boot, l.readsSigns = 0, true
	annotate := func(object client.Object, key, value string) {
		patch := mergePatch(`{"metadata":{"annotations":{%q:%q}}}`, key, value)
		require.NoError(l, l.r.Client.Patch(l.Context(), object, patch))
		l.notify()
	}
	for ordinal := range l.pods {
		annotate(labPodOf(ordinal), revision.PeeringsAnnotation, "default/sessions")
	}
	service := &v1beta3.DataPowerService{Namespace: "ns", Name: "gw"}
	annotate(service, datapower.PauseAnnotation, "true")
	address := l.snapshot()[0].address
	l.kill(0)
	l.runContainer(0)
	l.report(0, func(status *corev1.PodStatus) { status.ContainerStatuses[0].RestartCount = 1 })
	for end := time.Now().Add(peeringstart.HoldTime + 10*time.Second); time.Now().Before(end); time.Sleep(time.Second) {
		require.Error(l, l.sign(0), "the restarted container is released")
	}
	assert.NotContains(l, l.noted(), "GatewayReplaced")

	annotate(service, datapower.PauseAnnotation, "false")
	l.awaitNote(time.Minute, "deleted pod gw-0, whose restarted container is empty")
	l.recovers()
	assert.NotEqual(l, address, l.snapshot()[0].address)
	assert.Equal(l, 1, strings.Count(l.noted(), "GatewayReplaced"))
}

// setReadinessTimeout makes the operator restart a gateway that has not been ready for 20 seconds.
func (l *lab) setReadinessTimeout() {
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw"}}
	require.NoError(l, l.r.Client.Patch(l.Context(), service, mergePatch(`{"spec":{"readinessTimeoutSeconds":20}}`)))
}

// setReady reports the result of a gateway's readiness probe.
func (l *lab) setReady(ordinal int, isReady bool) {
	result := map[bool]corev1.ConditionStatus{true: corev1.ConditionTrue, false: corev1.ConditionFalse}[isReady]
	l.report(ordinal, func(status *corev1.PodStatus) {
		status.ContainerStatuses[0].Ready = isReady
		status.Conditions = []corev1.PodCondition{
			{Type: corev1.PodReady, Status: result, LastTransitionTime: metav1.Now()},
			{Type: corev1.ContainersReady, Status: result},
		}
	})
}
