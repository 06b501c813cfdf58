// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func annotation(t *testing.T, key string, value any) map[string]string {
	t.Helper()
	encoded, err := json.Marshal(value)
	require.NoError(t, err)
	return map[string]string{key: string(encoded)}
}

func TestTheStatusAfterARetryDoesNotShowTheOldRejection(t *testing.T) {
	policy := rolloutstate.Policy{Gate: &v1beta3.RolloutGate{}, Operated: true}
	verdict := rolloutstate.Reject(policy.Gate, "ObjectsDown", "why")
	plan := rolloutstate.Plan{State: rolloutstate.Rejected, Hash: "h", Policy: policy, Verdict: verdict}
	set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
	rollout := ProgressingAs(Rollout(2, false), "False", verdict.Reason, verdict.Message)
	set.Annotations = annotation(t, datapower.RolloutPlanAnnotation, plan)
	rollout.Annotations = annotation(t, datapower.VerdictAnnotation, verdict)
	u := newTerminal(t, Running(2, "False"), set, rollout)
	require.ErrorIs(t, u.Run("rollout", "status", "gw"), ErrStopped)

	require.NoError(t, u.Run("rollout", "retry", "gw"))
	require.NoError(t, u.Run("rollout", "status", "gw"), "neither container has reacted")

	plan.State, plan.Verdict, plan.Policy.Retry = rolloutstate.Verifying, rolloutstate.Verdict{}, "begun"
	set.Annotations = annotation(t, datapower.RolloutPlanAnnotation, plan)
	require.NoError(t, u.Objects.Update(t.Context(), set))
	require.NoError(t, u.Run("rollout", "status", "gw"), "the sidecar has not reacted")
	assert.ErrorIs(t, u.Run("rollout", "retry", "gw"), ErrNotRetryable)
}
