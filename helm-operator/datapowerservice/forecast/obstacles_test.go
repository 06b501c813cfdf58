// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
)

// harmlessMove returns the move of two ready gateways with a volume, to the same pods.
func harmlessMove(t *testing.T) move {
	t.Helper()
	old := &appsv1.StatefulSet{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(`
metadata: {name: gw, namespace: shop}
spec:
  replicas: 2
  template: {metadata: {annotations: {productID: a1}}, spec: {containers: [{name: datapower}]}}
  volumeClaimTemplates: [{metadata: {name: storage-data}}]`), old))
	m := move{service: &v1beta3.DataPowerService{ObjectMeta: old.ObjectMeta}, set: *old.DeepCopy()}
	m.old.Set = old
	for ordinal := range int32(2) {
		pod := successor.PodOf(old, ordinal)
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
		m.old.Pods = append(m.old.Pods, *pod)
	}
	return m
}

func TestEachLossOfAMoveIsAnObstacle(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*move)
		cause  string
	}{
		"another volume name": {
			func(m *move) { m.old.Pods[1].Spec.Volumes[0].Name = "data" },
			"pod gw-1 differ: it has storage-data-gw-1 as volume data, and",
		},
		"another claim name": {
			func(m *move) { m.old.Pods[0].Spec.Volumes[0].PersistentVolumeClaim.ClaimName = "data" },
			"pod gw-0 differ: it has data as volume storage-data, and",
		},
		"a volume less": {func(m *move) { m.set.Spec.VolumeClaimTemplates = nil }, "would have none"},
		"a volume more": {func(m *move) { m.old.Pods[0].Spec.Volumes = nil }, "it has none"},
		"other volumes of a stopped service": {func(m *move) {
			m.old.Pods, m.old.Set.Spec.Replicas, m.set.Spec.VolumeClaimTemplates = nil, new(int32(0)), nil
		}, "pod gw-0 differ"},
		"metering":          {func(m *move) { m.set.Spec.Template.Annotations = nil }, "annotations productID"},
		"a peering":         {func(m *move) { m.lacksMonitoring = true }, "peering that is not monitored"},
		"an unready pod":    {func(m *move) { m.old.Pods[0].Status.Conditions = nil }, "only 1 of 2"},
		"a missing pod":     {func(m *move) { m.old.Pods = m.old.Pods[1:] }, "only 1 of 2"},
		"a terminating pod": {func(m *move) { m.old.Pods[0].DeletionTimestamp = &metav1.Time{} }, "only 1 of 2"},
		"fewer replicas":    {func(m *move) { m.set.Spec.Replicas = new(int32(1)) }, "pod gw-1 would be scaled away"},
		"FIPS":              {func(m *move) { m.service.Spec.CryptoMode = v1beta3.CryptoModeFIPS }, "FIPS mode"},
		"a user's pod":      {func(m *move) { m.old.Pods[0].Labels = nil }, "pod gw-0 has the name of a gateway"},
	} {
		t.Run(name, func(t *testing.T) {
			m := harmlessMove(t)
			test.change(&m)
			obstacles := m.obstacles()
			require.Len(t, obstacles, 1)
			assert.Contains(t, obstacles[0].Cause, test.cause)
			assert.NotEmpty(t, obstacles[0].Remedy)
		})
	}
}

func TestAMoveThatLosesNothingHasNoObstacle(t *testing.T) {
	for name, change := range map[string]func(*move){
		"the same pods": func(*move) {},
		"more replicas": func(m *move) { m.set.Spec.Replicas = new(int32(3)) },
		"a lost pod after the old StatefulSet is gone": func(m *move) { m.old.Set, m.old.Pods = nil, m.old.Pods[1:] },
		"the peering of a single gateway": func(m *move) {
			m.lacksMonitoring, m.old.Pods = true, m.old.Pods[:1]
			m.old.Set.Spec.Replicas, m.set.Spec.Replicas = new(int32(1)), new(int32(1))
		},
		"FIPS with an image": func(m *move) {
			m.service.Spec.CryptoMode, m.service.Spec.Image = v1beta3.CryptoModeFIPS, "fips"
		},
	} {
		m := harmlessMove(t)
		change(&m)
		assert.Empty(t, m.obstacles(), name)
	}
}

func TestThePrintedMeteringHasTheSameTextsInPlainASCII(t *testing.T) {
	texts := map[string]string{"productName": "IBM's\n\u009b\u202e\x7f \U0001F600"}
	printed := pasteableJSON(texts)
	assert.Regexp(t, `^[ -&(-~]+$`, printed)
	var decoded map[string]string
	require.NoError(t, json.Unmarshal([]byte(printed), &decoded))
	assert.Equal(t, texts, decoded)
}
