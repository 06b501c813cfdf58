// SPDX-License-Identifier: Apache-2.0

package gatewaymetrics

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
)

const missingKey = "top; configure terminal;\ncrypto\n  key \"lost\" \"cert:///lost.pem\"\nexit\n"

// readPod lets the operator read gw-0, and returns the pod afterwards.
func (s *shop) readPod() *corev1.Pod {
	s.Pods = s.client
	s.turn("gw-0")
	pod := &corev1.Pod{}
	require.NoError(s, s.client.Get(s.Context(), name("gw-0"), pod))
	return pod
}

func (s *shop) makeReady() {
	pod := s.readPod()
	require.Empty(s, pod.Status.Conditions, "A starting gateway gets no condition.")
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	require.NoError(s, s.client.Status().Update(s.Context(), pod))
}

func TestAHealthyGatewayGetsNoCondition(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	s.makeReady()
	assert.Zero(t, gatewaypod.Condition(s.readPod(), datapower.PodConditionObjectsHealthy))
}

func TestObjectsThatAreDownAreMarkedOnceAndNeverLeftBehind(t *testing.T) {
	gw := metav1.ObjectMeta{Namespace: "shop", Name: "gw"}
	for patch, object := range map[string]client.Object{
		`{"spec":{"rolloutGate":{"ignore":[{"name":"lo*"}]}}}`: &v1beta3.DataPowerService{ObjectMeta: gw},
		`{"spec":{"metrics":null}}`:                            &v1beta2.DataPowerMonitor{ObjectMeta: gw},
	} {
		s := newShop(t, on(), missingKey, "gw-0")
		s.makeReady()
		marked := s.readPod()
		condition := gatewaypod.Condition(marked, datapower.PodConditionObjectsHealthy)
		assert.Equal(t, corev1.ConditionFalse, condition.Status)
		assert.Contains(t, condition.Message, "shop/lost")
		assert.Equal(t, marked.ResourceVersion, s.readPod().ResourceVersion)

		require.NoError(t, s.client.Patch(t.Context(), object, client.RawPatch(types.MergePatchType, []byte(patch))))
		assert.Equal(t, corev1.ConditionTrue, gatewaypod.Condition(s.readPod(), condition.Type).Status, patch)
	}
}

func TestTheOperatorsHealthServiceIsNoObjectThatIsDown(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	s.gateway["gw-0"].SetStatus("default", "ObjectStatus", map[string]any{
		"Class": "MultiProtocolGateway", "Name": "datapower-operator-health-check",
		"AdminState": "enabled", "OpState": "down", "EventCode": "0x00b30002",
	})
	s.makeReady()
	assert.Zero(t, gatewaypod.Condition(s.readPod(), datapower.PodConditionObjectsHealthy))
	require.NotEmpty(t, s.served())
	for series := range s.served() {
		assert.NotContains(t, series, "object_down")
	}
}

func TestBuiltInObjectsAreDownOnlyWhileThePeeringManagerIsEnabled(t *testing.T) {
	for managerState, want := range map[string]int{"disabled": 0, "enabled": 1} {
		s := newShop(t, on(), "", "gw-0")
		s.gateway["gw-0"].SetStatus("shop", "ObjectStatus", map[string]any{
			"Class": "RateLimitConfiguration", "Name": "rate-limit-config",
			"AdminState": "enabled", "OpState": "down", "EventCode": "0x0036000e",
		}, map[string]any{
			"Class": "GatewayPeeringManager", "Name": "gateway-peering-manager",
			"AdminState": managerState, "OpState": "down", "EventCode": "0x00000000",
		})
		s.makeReady()
		condition := gatewaypod.Condition(s.readPod(), datapower.PodConditionObjectsHealthy)
		assert.Equal(t, want > 0, condition.Status == corev1.ConditionFalse, managerState)
		down := 0
		for series := range s.served() {
			down += strings.Count(series, "object_down")
		}
		assert.Equal(t, want, down, managerState)
	}
}

func TestTheConformanceRunAsksEachProvider(t *testing.T) {
	for _, p := range slices.Concat(ofGateway, ofDomain) {
		assert.Contains(t, recording.Providers(), p.name)
	}
}
