// SPDX-License-Identifier: Apache-2.0

package apply

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
)

func TestTheCheckOfPodsLeavesTheManagedFieldsInTheLiveObject(t *testing.T) {
	live := object(t, "{kind: StatefulSet, metadata: {name: gw, managedFields: [{manager: a}]}, spec: {replicas: 2}}")
	var set appsv1.StatefulSet
	require.NoError(t, decodeWithoutManagers(live, &set))
	assert.Equal(t, "gw", set.Name)
	assert.Equal(t, new(int32(2)), set.Spec.Replicas)
	assert.Empty(t, set.ManagedFields)
	assert.Len(t, live.GetManagedFields(), 1)
}
