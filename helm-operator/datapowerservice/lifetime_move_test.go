// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestALabelOnAnOldPodDoesNotReplaceTheCheckOfAMove(t *testing.T) {
	w := newWorld(t, loadSite(t))
	old := &corev1.Pod{ObjectMeta: inProd("gw-0")}
	old.Labels = map[string]string{datapower.ServiceLabel: "gw"}
	old.Spec.Containers = []corev1.Container{{Name: datapower.ContainerName}}
	require.NoError(t, w.api.Create(t.Context(), old))
	w.deploy("gw", nil, volume("/data", false))
	assert.Contains(t, w.condition("gw", "Deployed"), "False ForeignGateways")
	assert.Nil(t, w.find(setKind, "gw"))

	w.deploy("gw", w.handedOver(), volume("/data", false))
	assert.NotNil(t, w.find(setKind, "gw"))
}
