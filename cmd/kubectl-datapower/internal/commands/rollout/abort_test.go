// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func supervisedSoak(t *testing.T) *Terminal {
	t.Helper()
	return verifying(t, v1beta3.RolloutGate{AutoPromote: new(false)}, datapower.ReasonAwaitingPromotion)
}

func setOf(t *testing.T, u *Terminal) *appsv1.StatefulSet {
	t.Helper()
	set := &appsv1.StatefulSet{}
	require.NoError(t, u.Cluster().Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: "gw"}, set))
	return set
}

// replan stands in for the helm-operator.
func replan(t *testing.T, u *Terminal, change func(*rolloutstate.Plan)) {
	t.Helper()
	set := setOf(t, u)
	plan := rolloutstate.PlanOf(set)
	change(&plan)
	set.Annotations = annotation(t, datapower.RolloutPlanAnnotation, plan)
	require.NoError(t, u.Cluster().Update(t.Context(), set))
}

// storeVerdict stands in for the sidecar, which copies the plan's verdict to the rollout.
func storeVerdict(t *testing.T, u *Terminal) {
	t.Helper()
	rollout := Rollout(2, false)
	require.NoError(t, u.Cluster().Get(t.Context(), client.ObjectKeyFromObject(rollout), rollout))
	maps.Copy(rollout.Annotations, annotation(t, datapower.VerdictAnnotation, rolloutstate.PlanOf(setOf(t, u)).Verdict))
	require.NoError(t, u.Cluster().Update(t.Context(), rollout))
}

func TestAnAbortReportsWhatTheOperatorHasDecided(t *testing.T) {
	for wantError, decide := range map[string]func(*rolloutstate.Plan){
		"": func(p *rolloutstate.Plan) {
			p.State, p.Verdict = rolloutstate.Rejected, p.Policy.Reject(datapower.ReasonAborted, "")
		},
		"revision 2 has passed: .* rollout undo gw -n prod --to-revision=previous$": func(p *rolloutstate.Plan) {
			p.State, p.Stable, p.WayBack = rolloutstate.Progressing, p.Desired, rolloutstate.ByPrevious
		},
		"another change has replaced revision 2": func(p *rolloutstate.Plan) { p.Desired = "gw-3" },
		"the operator has not confirmed it":      func(*rolloutstate.Plan) {},
	} {
		synctest.Test(t, func(t *testing.T) {
			u := supervisedSoak(t)
			result := make(chan error)
			go func() { result <- u.Run("rollout", "abort", "gw", "--revision=2") }()
			time.Sleep(time.Second)
			assert.Equal(t, "gw-2", ServiceOf(t, u).Annotations[datapower.AbortRevisionAnnotation])
			set := setOf(t, u)
			set.Generation++ // Kubernetes needs a moment to observe each step.
			require.NoError(t, u.Cluster().Update(t.Context(), set))
			require.Greater(t, setOf(t, u).Generation, set.Status.ObservedGeneration)
			replan(t, u, decide)
			storeVerdict(t, u)
			if wantError == "" {
				require.NoError(t, <-result)
			} else {
				assert.Regexp(t, wantError, <-result)
			}
		})
	}
}

func TestARefusedAbortChangesNothing(t *testing.T) {
	u := supervisedSoak(t)
	require.ErrorContains(t, u.Run("rollout", "abort", "gw", "--revision=1"), "revision 2 is on trial")

	replan(t, u, func(p *rolloutstate.Plan) {
		p.State, p.Stable, p.WayBack = rolloutstate.Stable, p.Desired, rolloutstate.ByPrevious
	})
	assert.Regexp(t, "no change is on trial: .* --to-revision=previous$", u.Run("rollout", "abort", "gw"))
	assert.NotContains(t, ServiceOf(t, u).Annotations, datapower.AbortRevisionAnnotation)

	u = supervisedSoak(t)
	service := ServiceOf(t, u)
	service.Annotations = map[string]string{datapower.PauseAnnotation: "true"}
	require.NoError(t, u.Cluster().Update(t.Context(), service))
	require.ErrorContains(t, u.Run("rollout", "abort", "gw"), "datapower.ibm.com/pause-")
	assert.NotContains(t, ServiceOf(t, u).Annotations, datapower.AbortRevisionAnnotation)
}

func TestAnAbortDoesNotSucceedWhileARetryIsAboutToEndIt(t *testing.T) {
	u := supervisedSoak(t)
	replan(t, u, func(p *rolloutstate.Plan) {
		p.State, p.Verdict = rolloutstate.Rejected, p.Policy.Reject(datapower.ReasonAborted, "")
	})
	require.NoError(t, u.Run("rollout", "abort", "gw"))
	require.NoError(t, u.Run("rollout", "retry", "gw"))
	require.ErrorIs(t, u.Run("rollout", "abort", "gw"), ErrNotAborted)
}

func TestOnlyAnAcceptanceEndsASoakWithAnObstacle(t *testing.T) {
	const accept = "has expired.* kubectl datapower rollout accept gw -n prod$"
	u := supervisedSoak(t)
	replan(t, u, func(p *rolloutstate.Plan) {
		p.Obstacle = rolloutstate.Verdict{Reason: datapower.ReasonLintFailed, Message: "a certificate has expired"}
	})
	assert.Regexp(t, accept, u.Run("rollout", "promote", "gw"))
	assert.NotContains(t, ServiceOf(t, u).Annotations, datapower.PromoteRevisionAnnotation)
	err := u.Run("rollout", "status", "gw")
	require.ErrorIs(t, err, ErrHeld)
	require.NotErrorIs(t, err, cli.ErrSoaking, "deploy would advise an approval that must fail")
	assert.Regexp(t, accept, err)

	require.NoError(t, u.Run("rollout", "accept", "gw", "--yes"))
	assert.Equal(t, "gw-2", ServiceOf(t, u).Annotations[datapower.AcceptRevisionAnnotation])
}

func TestARestartDuringASoakIsRefused(t *testing.T) {
	u := supervisedSoak(t)
	set := setOf(t, u)
	kind := v1beta3.GroupVersion.WithKind("DataPowerService")
	set.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(ServiceOf(t, u), kind)}
	require.NoError(t, u.Cluster().Update(t.Context(), set))
	err := u.Run("rollout", "restart", "gw")
	require.ErrorIs(t, err, ErrNotRestartable)
	assert.ErrorContains(t, err, "would only replace the canary")
}
