// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAWatchReportsARejectionAtOnceOnlyIfItHasSeenThatCheck(t *testing.T) {
	const patience = (stoppedReadings - 1) * watchInterval
	checking := rolloutstate.Plan{State: rolloutstate.Verifying, Desired: "gw-2", Hash: "2"}
	rejected := rolloutstate.Plan{
		State: rolloutstate.Rejected, Desired: "gw-2", Hash: "1",
		Verdict: rolloutstate.Verdict{Reason: datapower.ReasonRequestFailed, Message: "why"},
	}
	other, earlier := checking, checking
	other.Desired = "gw-3"
	earlier.Policy.Retry = "another"
	for name, c := range map[string]struct {
		first rolloutstate.Plan
		wait  time.Duration
	}{
		"the same check": {checking, 0}, "another revision": {other, patience}, "another try": {earlier, patience},
		"no check": {rejected, patience},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, set := Running(2, "False"), StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
			set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(MustJSON(t, c.first))}
			u := newTerminal(t, s, set)
			go func() {
				time.Sleep(watchInterval / 2)
				set.Annotations[datapower.RolloutPlanAnnotation] = string(MustJSON(t, rejected))
				assert.NoError(t, u.Objects.Update(t.Context(), set))
				s.Status.Conditions = append(s.Status.Conditions, metav1.Condition{
					Type: datapower.ConditionStalled, Status: "True", Reason: rejected.Verdict.Reason,
				})
				assert.NoError(t, u.Objects.Update(t.Context(), s))
			}()
			start := time.Now()
			require.ErrorIs(t, u.Run("rollout", "status", "gw", "--watch"), ErrStopped, name)
			assert.Equal(t, watchInterval+c.wait, time.Since(start), name)
		})
	}
}

func TestTheTableListsAllGatewaysOfAnUnfinishedRolloutOrNone(t *testing.T) {
	for _, c := range []struct {
		replicas             int32
		isComplete, hasTable bool
	}{{2, false, true}, {3, false, false}, {2, true, false}, {3, true, false}} {
		set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
		set.Spec.Replicas = &c.replicas
		u := newTerminal(t, Running(2, "True"), set, Rollout(2, c.isComplete))
		require.NoError(t, u.Run("rollout", "status", "gw"))
		if c.hasTable {
			assert.Regexp(t, `STATE\ngw-0 .*\ngw-1 .*\n$`, u.Out.String())
		} else {
			assert.NotContains(t, u.Out.String(), "GATEWAY", c)
		}
	}
}
