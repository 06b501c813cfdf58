// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"strconv"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// fault fails each request between two times after the start. Without an error, the requests hang.
type fault struct {
	from, until time.Duration
	err         error
}

// withFaults returns a cluster whose rollout is complete after the last fault.
func withFaults(t *testing.T, faults []fault) *Terminal {
	t.Helper()
	u := newTerminal(t, Running(2, "True"), StatefulSet("gw-2", appsv1.RollingUpdateStatefulSetStrategyType))
	objects, canWatch := u.Objects.(client.WithWatch)
	require.True(t, canWatch)
	start := time.Now()
	u.Objects = interceptor.NewClient(objects, interceptor.Funcs{Get: func(
		ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, _ ...client.GetOption,
	) error {
		for _, f := range faults {
			switch now := time.Since(start); {
			case now < f.from || now >= f.until:
			case f.err != nil:
				return f.err
			default:
				<-ctx.Done()
				return ctx.Err()
			}
		}
		err := c.Get(ctx, key, object)
		service, isService := object.(*v1beta3.DataPowerService)
		if isService && time.Since(start) < faults[len(faults)-1].until {
			service.Generation++ // The operator has not applied this spec yet.
		}
		return err
	}})
	return u
}

func TestAWatchSurvivesFailedReadingsForFiveMinutesInARow(t *testing.T) {
	const second, minute = time.Second, time.Minute
	refused := syscall.ECONNREFUSED
	expired := apierrors.NewUnauthorized("the token has expired")
	forbidden := apierrors.NewForbidden(schema.GroupResource{}, "gw", assert.AnError)
	gone := apierrors.NewNotFound(schema.GroupResource{}, "gw")
	for name, c := range map[string]struct {
		faults  []fault
		timeout string
		want    error
		took    time.Duration
	}{
		"a replaced token":     {[]fault{{second, 3 * second, expired}}, "1h", nil, 4 * second},
		"a hanging connection": {[]fault{{second, minute, nil}}, "1h", nil, 62 * second},
		"two long outages": {
			[]fault{{second, 4 * minute, refused}, {5 * minute, 9 * minute, refused}}, "1h", nil, 9 * minute,
		},
		"a server that starts": {
			[]fault{{second, minute, refused}, {minute, 70 * second, forbidden}}, "1h", nil, 70 * second,
		},
		"a cluster that is gone": {[]fault{{second, time.Hour, refused}}, "1h", refused, maxOutage + 2*second},
		"a timeout in an outage": {[]fault{{second, time.Hour, refused}}, "61s", refused, 61 * second},
		"a deleted service":      {[]fault{{second, time.Hour, gone}}, "1h", gone, 2 * second},
		"a lost permission":      {[]fault{{second, time.Hour, forbidden}}, "1h", forbidden, 2 * second},
		"a wrong kubeconfig":     {[]fault{{0, time.Hour, refused}}, "1h", refused, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			u := withFaults(t, c.faults)
			require.ErrorIs(t, u.Run("rollout", "status", "gw", "--timeout", c.timeout), c.want, name)
			assert.Equal(t, c.took, time.Since(start), name)
		})
	}
}

func TestAWatchEndsAtOnceIfThePresentInputsAreBlocked(t *testing.T) {
	const patience = (stoppedReadings - 1) * watchInterval
	blocked := rolloutstate.Plan{
		State: rolloutstate.Blocked, Hash: "1", Verdict: rolloutstate.Verdict{Reason: datapower.ReasonLintFailed},
	}
	for name, c := range map[string]struct {
		versions map[string]string
		reason   string
		want     error
		took     time.Duration
	}{
		"the present inputs": {map[string]string{"Secret/absent": ""}, blocked.Verdict.Reason, ErrStopped, 0},
		"unknown inputs":     {nil, blocked.Verdict.Reason, ErrStopped, patience},
		"another stop":       {map[string]string{"Secret/absent": ""}, "CrashLoopBackOff", ErrStopped, patience},
		"a correction": {
			map[string]string{"Secret/absent": "1"}, blocked.Verdict.Reason, ErrTimeout, time.Minute,
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, set := Running(2, "False"), StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
			set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(MustJSON(t, blocked))}
			s.Status.ObservedVersions = c.versions
			s.Status.Conditions = append(s.Status.Conditions,
				metav1.Condition{Type: datapower.ConditionStalled, Status: "True", Reason: c.reason})
			start := time.Now()
			require.ErrorIs(t, newTerminal(t, s, set).Run("rollout", "status", "gw", "--timeout=1m"), c.want, name)
			assert.Equal(t, c.took, time.Since(start), name)
		})
	}
}

func TestASiteChangeWithAnObstacleStopsOnlyTheWatchThatWaitsForIt(t *testing.T) {
	plan := rolloutstate.Plan{
		State: rolloutstate.Waiting, Stage: rolloutstate.UseStable, Stable: "gw-2", Hash: "1", Withheld: "2",
		Obstacle: rolloutstate.Verdict{Reason: datapower.ReasonLintFailed, Message: "a certificate has expired"},
	}
	set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
	set.Status.Replicas, set.Status.UpdatedReplicas = 2, 2
	set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(MustJSON(t, plan))}
	u := newTerminal(t, Running(2, "True"), set, Rollout(2, true))
	for ignores, want := range map[bool]error{true: nil, false: ErrStopped} {
		require.ErrorIs(t, u.Run("rollout", "status", "gw", "--ignore-site-change="+strconv.FormatBool(ignores)), want)
	}
	require.NoError(t, u.Run("rollout", "accept", "gw", "--yes"))
	assert.Contains(t, u.Out.String(), plan.Obstacle.Message)
	assert.Equal(t, plan.Withheld, ServiceOf(t, u).Annotations[datapower.AcceptRevisionAnnotation])
}
