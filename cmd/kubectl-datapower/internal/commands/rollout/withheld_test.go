// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAChangeWithoutARolloutIsAcceptedByItsHash(t *testing.T) {
	set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
	set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: `{"state":"Blocked","stage":"UseStable",
		"stable":"gw-2","hash":"12","withheld":"34","verdict":{"reason":"PeeringIncompatible","message":"why"}}`}
	u := newTerminal(t, Running(2, "False"), set, ProgressingAs(Rollout(2, false), "False", "PeeringIncompatible", ""))
	require.NoError(t, u.Run("rollout", "accept", "gw", "--yes"))
	assert.Equal(t, "34", ServiceOf(t, u).Annotations[datapower.AcceptRevisionAnnotation])
}
