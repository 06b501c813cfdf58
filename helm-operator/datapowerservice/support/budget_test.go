// SPDX-License-Identifier: Apache-2.0

package support_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/support"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
)

func TestTheExtraPodDoesNotChangeHowManyEvictionsTheBudgetAllows(t *testing.T) {
	const replicas = 4
	for budget, want := range map[string]int64{
		"maxUnavailable: 1": 1, "maxUnavailable: 50%": 2, "minAvailable: 3": 1, "minAvailable: 25%": 3,
	} {
		r := unrendered(t, running, "replicas: 4, podDisruptionBudget: {"+budget+"}")
		rendered, err := r.render(nil)
		require.NoError(t, err)
		for _, serving := range []int64{replicas, replicas + 1} {
			a := traffic.Arrangement{MayHaveExtraPod: true, ExtraPodServes: serving > replicas}
			applied, err := support.Apply(a, r.service, rendered, r.render)
			require.NoError(t, err)
			spec := objects(applied).get("PodDisruptionBudget", "gw")["spec"]
			assert.Subset(t, spec, map[string]any{"minAvailable": serving - want}, "%s with %d pods", budget, serving)
			assert.NotContains(t, spec, "maxUnavailable")
		}
	}
}
