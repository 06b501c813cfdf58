// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// verifying returns a service whose revision gw-2 has begun a soak just now, and whose step has a reason.
func verifying(t *testing.T, gate v1beta3.RolloutGate, reason string) *Terminal {
	t.Helper()
	plan := rolloutstate.Plan{
		State: rolloutstate.Verifying, Stable: "gw-1", Desired: "gw-2", Hash: "h",
		Policy: rolloutstate.Policy{Gate: &gate, Operated: true},
	}
	set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
	set.Annotations = annotation(t, datapower.RolloutPlanAnnotation, plan)
	rollout := ProgressingAs(Rollout(2, false), "True", reason, "the step")
	rollout.Annotations = annotation(t, datapower.SoakAnnotation, rolloutstate.Soak{Pod: "gw-1", Since: time.Now()})
	return newTerminal(t, Running(2, "False"), set, rollout)
}

func TestTheStatusWaitsOnlyForASoakThatEndsInTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		u := verifying(t, v1beta3.RolloutGate{SoakSeconds: new(int32(60))}, datapower.ReasonSoaking)
		require.NoError(t, u.Run("rollout", "status", "gw"))
		require.ErrorIs(t, u.Run("rollout", "status", "gw", "--timeout=59s"), cli.ErrSoaking)
		assert.Zero(t, time.Since(start))
		require.ErrorIs(t, u.Run("rollout", "status", "gw", "--timeout=61s"), ErrTimeout)
	})
}

func TestTheStatusWaitsForASoakThatOutlastsOneReading(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := verifying(t, v1beta3.RolloutGate{SoakSeconds: new(int32(600))}, datapower.ReasonSoaking)
		require.NoError(t, u.Run("rollout", "status", "gw"))
		require.ErrorIs(t, u.Run("rollout", "status", "gw", "--timeout=11m"), ErrTimeout)
	})
}

func TestASoakDoesNotCountAgainstTheTimeoutOfADeployment(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		u := verifying(t, v1beta3.RolloutGate{SoakSeconds: new(int32(600))}, datapower.ReasonSoaking)
		o := cli.Options{IOStreams: genericiooptions.NewTestIOStreamsDiscard()}
		c := cli.Clients{Objects: u.Cluster(), Namespace: "prod"}
		err := WatchDeployment(t.Context(), o, c, "gw", time.Minute)
		require.ErrorIs(t, err, ErrTimeout, "No sidecar ends the soak.")
		assert.Equal(t, 11*time.Minute, time.Since(start))
	})
}

func TestTheStatusDoesNotWaitForAPersonUntilThatPersonHasPromoted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		u := verifying(t, v1beta3.RolloutGate{AutoPromote: new(false)}, datapower.ReasonAwaitingPromotion)
		require.ErrorIs(t, u.Run("rollout", "status", "gw"), cli.ErrSoaking)
		err := u.Run("rollout", "status", "gw", "--watch")
		require.ErrorIs(t, err, cli.ErrSoaking)
		assert.Regexp(t, "run kubectl datapower rollout promote gw -n prod$", err)
		assert.Zero(t, time.Since(start))

		require.NoError(t, u.Run("rollout", "promote", "gw"))
		assert.Equal(t, "gw-2", ServiceOf(t, u).Annotations[datapower.PromoteRevisionAnnotation])
		assert.NoError(t, u.Run("rollout", "status", "gw"), "the sidecar has not reacted")
	})
}

func TestACanaryThatFailsACheckCannotBePromoted(t *testing.T) {
	u := verifying(t, v1beta3.RolloutGate{AutoPromote: new(false)}, datapower.ReasonGatewayStarting)
	require.ErrorIs(t, u.Run("rollout", "promote", "gw"), ErrNotPromotable)
	assert.NotContains(t, ServiceOf(t, u).Annotations, datapower.PromoteRevisionAnnotation)
}

func TestAPausedSoakAdvisesToEndThePause(t *testing.T) {
	service := Running(2, "False")
	service.Annotations = map[string]string{datapower.PauseRolloutAnnotation: "true"}
	plan := rolloutstate.Plan{Policy: rolloutstate.Policy{Gate: &v1beta3.RolloutGate{SoakSeconds: new(int32(60))}}}
	var r reading
	r.Service = service
	r.Set = &appsv1.StatefulSet{}
	r.stopName, r.reason = plan.DescribeSoak(rolloutstate.Soak{Pod: "gw-1"}, service)
	assert.Regexp(t, "run kubectl datapower rollout resume gw -n prod$", soakError(r))
}
