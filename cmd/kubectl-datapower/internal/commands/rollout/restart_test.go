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
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestARestartIsRefusedIfNoGatewayWouldRestart(t *testing.T) {
	assert.ErrorIs(t, newTerminal(t, Service()).Run("rollout", "restart", "gw"), ErrNotRestartable)
	for annotation, want := range map[string]error{
		"other": nil, datapower.PauseAnnotation: ErrNotRestartable, datapower.PauseRolloutAnnotation: ErrNotRestartable,
	} {
		s := Service()
		s.Annotations = map[string]string{annotation: "true"}
		set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
		set.ObjectMeta = OwnedByService("gw")
		u := newTerminal(t, s, set)
		require.ErrorIs(t, u.Run("rollout", "restart", "gw"), want)
		require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKeyFromObject(set), set))
		assert.Equal(t, want == nil, set.Spec.Template.Annotations[restartedAtAnnotation] != "")
	}
}

func TestARestartIsRefusedIfKubernetesWouldTakeTheLastGateway(t *testing.T) {
	const rolling, onDelete = appsv1.RollingUpdateStatefulSetStrategyType, appsv1.OnDeleteStatefulSetStrategyType
	for name, c := range map[string]struct {
		strategy appsv1.StatefulSetUpdateStrategyType
		replicas int32
		ready    []string
		refusal  string
	}{
		"one of three is ready":  {rolling, 3, []string{"gw-2"}, "first repair or delete gw-0, gw-1;"},
		"two of three are ready": {rolling, 3, []string{"gw-1", "gw-2"}, ""},
		"none is ready":          {rolling, 2, nil, ""},
		"a single gateway":       {rolling, 1, []string{"gw-0"}, ""},
		"the operator replaces":  {onDelete, 2, []string{"gw-1"}, ""},
	} {
		service := Service()
		set := StatefulSet("gw-2", c.strategy)
		set.ObjectMeta = OwnedByService("gw")
		set.Spec.Replicas = &c.replicas
		objects := []client.Object{service, set}
		for _, podName := range c.ready {
			pod := &corev1.Pod{ObjectMeta: OwnedByService(podName)}
			pod.Labels = map[string]string{datapower.ServiceLabel: "gw"}
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
			objects = append(objects, pod)
		}
		err := newTerminal(t, objects...).Run("rollout", "restart", "gw")
		if c.refusal == "" {
			require.NoError(t, err, name)
		} else {
			require.ErrorContains(t, err, c.refusal, name)
		}
	}
}

func TestARestartIsRefusedOnlyForACertificateThatHasExpiredSinceTheStart(t *testing.T) {
	expiry := Now.Add(-time.Hour)
	for started, want := range map[time.Duration]error{-time.Minute: ErrNotRestartable, time.Minute: nil} {
		shop := NewShop(t)
		shop.Record.Stable.Checks = 1
		shop.Record.Stable.Certificates = []certificate.Use{{Period: certificate.Period{NotAfter: expiry.Unix()}}}
		pod := Pod("gw-0", "10.0.0.1", corev1.ConditionFalse)
		pod.Labels[appsv1.ControllerRevisionHashLabelKey] = shop.Record.Stable.Name
		running := &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(expiry.Add(started))}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{
			{Name: "datapower", State: corev1.ContainerState{Running: running}},
		}
		u := shop.Terminal(newTerminal, pod)
		set := &appsv1.StatefulSet{}
		require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKeyFromObject(Service()), set))
		set.OwnerReferences = OwnedByService("gw").OwnerReferences
		set.Spec.UpdateStrategy.Type = appsv1.RollingUpdateStatefulSetStrategyType
		require.NoError(t, u.Objects.Update(t.Context(), set))
		assert.ErrorIs(t, u.Run("rollout", "restart", "gw"), want, started)
	}
}

func TestARestartIsRefusedIfItWouldEraseAPeeringOfTwo(t *testing.T) {
	const rolling, onDelete = appsv1.RollingUpdateStatefulSetStrategyType, appsv1.OnDeleteStatefulSetStrategyType
	for name, c := range map[string]struct {
		strategy                          appsv1.StatefulSetUpdateStrategyType
		replicas                          int32
		isMonitored, isAllowed, isRefused bool
	}{
		"Kubernetes replaces":   {strategy: rolling, replicas: 2, isRefused: true},
		"the operator replaces": {strategy: onDelete, replicas: 2, isRefused: true},
		"three gateways":        {strategy: rolling, replicas: 3},
		"monitoring":            {strategy: onDelete, replicas: 2, isMonitored: true},
		"the annotation":        {strategy: rolling, replicas: 2, isAllowed: true},
	} {
		shop := NewShop(t)
		shop.Record.Stable.HasReplicatedPeering, shop.Record.Desired.HasReplicatedPeering = true, true
		shop.Record.IsMonitored = c.isMonitored
		var pods []client.Object
		for _, podName := range []string{"gw-0", "gw-1"} {
			pod := &corev1.Pod{ObjectMeta: OwnedByService(podName)}
			pod.Labels = map[string]string{datapower.ServiceLabel: "gw"}
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
			pods = append(pods, pod)
		}
		u := shop.Terminal(newTerminal, pods...)
		service, set := Service(), &appsv1.StatefulSet{}
		require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKeyFromObject(service), set))
		set.OwnerReferences = OwnedByService("gw").OwnerReferences
		set.Spec.UpdateStrategy.Type, set.Spec.Replicas = c.strategy, &c.replicas
		require.NoError(t, u.Objects.Update(t.Context(), set))
		if c.isAllowed {
			require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKeyFromObject(set), service))
			metav1.SetMetaDataAnnotation(&service.ObjectMeta, datapower.AllowPeeringLossAnnotation, "true")
			require.NoError(t, u.Objects.Update(t.Context(), service))
		}
		err := u.Run("rollout", "restart", "gw")
		if c.isRefused {
			require.ErrorContains(t, err, "switch monitoring on: kubectl patch dpm gw", name)
		} else {
			require.NoError(t, err, name)
		}
	}
}
