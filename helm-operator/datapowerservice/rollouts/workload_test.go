// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func TestANewStatefulSetOfAnAutoscaledServiceKeepsThePodsAboveALostOne(t *testing.T) {
	set := &unstructured.Unstructured{Object: map[string]any{}}
	require.NoError(t, keepScale(set, []rolloutstate.Pod{{Name: "gw-2"}, {Name: "gw-1"}}, nil))
	assert.Equal(t, map[string]any{"replicas": int64(3)}, set.Object["spec"])
}
