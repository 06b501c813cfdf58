// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"maps"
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
	soak := rolloutstate.Soak{Pod: "gw-1", Since: time.Now()}
	maps.Copy(rollout.Annotations, annotation(t, datapower.SoakAnnotation, soak))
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
		outcome, err := Deployment{Timeout: time.Minute}.Watch(t.Context(), o, c, "gw")
		require.ErrorIs(t, err, ErrTimeout, "No sidecar ends the soak.")
		assert.Equal(t, 11*time.Minute, time.Since(start))
		assert.Equal(t, "gw-2", outcome.Revision)
	})
}

func TestTheStatusDoesNotWaitForAPersonUntilThatPersonHasPromoted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		u := verifying(t, v1beta3.RolloutGate{AutoPromote: new(false)}, datapower.ReasonAwaitingPromotion)
		require.ErrorIs(t, u.Run("rollout", "status", "gw"), cli.ErrSoaking)
		err := u.Run("rollout", "status", "gw", "--watch")
		require.ErrorIs(t, err, cli.ErrSoaking)
		assert.Regexp(t, "run kubectl datapower rollout promote gw -n prod --revision=2$", err)
		assert.Zero(t, time.Since(start))

		require.NoError(t, u.Run("rollout", "promote", "gw"))
		assert.Equal(t, "gw-2", ServiceOf(t, u).Annotations[datapower.PromoteRevisionAnnotation])
		assert.NoError(t, u.Run("rollout", "status", "gw"), "the sidecar has not reacted")
	})
}

func TestAPromotionWithARevisionPromotesNoOtherRevision(t *testing.T) {
	u := verifying(t, v1beta3.RolloutGate{AutoPromote: new(false)}, datapower.ReasonAwaitingPromotion)
	for _, other := range []string{"0", "1", "3"} {
		require.ErrorIs(t, u.Run("rollout", "promote", "gw", "--revision="+other), ErrNotPromotable)
	}
	assert.NotContains(t, ServiceOf(t, u).Annotations, datapower.PromoteRevisionAnnotation)
	require.NoError(t, u.Run("rollout", "promote", "gw", "--revision=2"))
	assert.Equal(t, "gw-2", ServiceOf(t, u).Annotations[datapower.PromoteRevisionAnnotation])
}

func TestADeploymentPromotesOnlyAnApprovedChangeThatTheOperatorHasSeen(t *testing.T) {
	for name, c := range map[string]struct {
		isUnseen bool
		refusal  error
		checks   int
		promoted string
	}{
		"the approved change":           {checks: 1, promoted: "gw-2" + datapower.UnlessInDoubt},
		"another change":                {refusal: assert.AnError, checks: 1},
		"an earlier change still soaks": {isUnseen: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			u := verifying(t, v1beta3.RolloutGate{AutoPromote: new(false)}, datapower.ReasonAwaitingPromotion)
			if c.isUnseen {
				s := ServiceOf(t, u)
				s.Status.ObservedVersions = map[string]string{"ConfigMap/edited": "1"}
				require.NoError(t, u.Objects.Update(t.Context(), s))
			}
			checks := 0
			d := Deployment{Timeout: time.Minute}
			d.CheckApproval = func(context.Context, Outcome) error {
				checks++
				return c.refusal
			}
			o := cli.Options{IOStreams: genericiooptions.NewTestIOStreamsDiscard()}
			_, err := d.Watch(t.Context(), o, cli.Clients{Objects: u.Cluster(), Namespace: "prod"}, "gw")
			require.ErrorIs(t, err, cmp.Or(c.refusal, ErrTimeout), name) // No sidecar ends the soak.
			assert.Equal(t, c.checks, checks, name)
			assert.Equal(t, c.promoted, ServiceOf(t, u).Annotations[datapower.PromoteRevisionAnnotation], name)
		})
	}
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
	r.stopName, r.reason = plan.DescribeSoak(rolloutstate.Soak{Pod: "gw-1"}, 2, service)
	assert.Regexp(t, "run kubectl datapower rollout resume gw -n prod$", statusFlags{}.soakError(r))
}
