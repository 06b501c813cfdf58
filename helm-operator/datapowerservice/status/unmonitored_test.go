// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

func TestOnlyTheUsersMonitorWithoutMonitoringGetsAWarning(t *testing.T) {
	monitor := func(isMonitored bool, labels map[string]string) *unstructured.Unstructured {
		u := &unstructured.Unstructured{Object: map[string]any{
			"spec": map[string]any{"monitorGatewayPeering": isMonitored},
		}}
		u.SetName("gw")
		u.SetLabels(labels)
		return u
	}
	peered := &v1beta3.DataPowerService{}
	peered.Name, peered.Namespace, peered.Spec.Peering = "gw", "shop", []v1beta3.Peering{{Name: "sessions"}}

	assert.Contains(t, unmonitoredPeering(peered, monitor(false, nil)), "kubectl patch dpm gw -n shop")
	assert.Empty(t, unmonitoredPeering(peered, monitor(true, nil)))
	assert.Empty(t, unmonitoredPeering(&v1beta3.DataPowerService{}, monitor(false, nil)), "there is no peering")
	assert.Empty(t, unmonitoredPeering(peered, &unstructured.Unstructured{}), "the monitor does not exist yet")
	assert.Empty(t, unmonitoredPeering(peered, monitor(false, map[string]string{apply.OwnerUIDLabel: "uid"})),
		"the operator is about to update its default monitor")
}
