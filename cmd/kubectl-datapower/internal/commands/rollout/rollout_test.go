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
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestRolloutStatusSaysWhatItWaitsFor(t *testing.T) {
	notApplied := Running(3, "True")
	notApplied.Generation = 7
	refused := Running(3, "True")
	refused.Generation = 7
	refused.Status.Conditions = append(refused.Status.Conditions,
		metav1.Condition{Type: "Error", Status: "True", Message: "spec.version is unknown"})
	const onDelete, rolling = appsv1.OnDeleteStatefulSetStrategyType, appsv1.RollingUpdateStatefulSetStrategyType
	for file, objects := range map[string][]client.Object{
		"in-progress": {
			Running(2, "False"), StatefulSet("gw-2", onDelete), Rollout(1, true), Forged(),
			ProgressingAs(Rollout(2, false), "True", "GatewayStarting", "gw-1 is not ready yet"),
		},
		"stopped": {
			Running(2, "False"), StatefulSet("gw-2", onDelete), Rollout(1, true),
			ProgressingAs(Rollout(2, false), "False", "GatewayNotReady",
				"gw-1 does not become ready:\nImagePullBackOff"),
		},
		"complete":    {Running(2, "True"), StatefulSet("gw-2", onDelete), Rollout(1, true), Rollout(2, true)},
		"not-begun":   {Running(3, "False"), StatefulSet("gw-3", onDelete), Rollout(2, true)},
		"not-applied": {notApplied, StatefulSet("gw-2", onDelete), Rollout(2, true)},
		"refused":     {refused, StatefulSet("gw-2", onDelete), Rollout(2, true)},
		"by-kubernetes": {
			Running(2, "False"), StatefulSet("gw-2", rolling),
			ProgressingAs(Rollout(2, false), "False", "Stopped", "long ago"),
		},
		"no-statefulset": {Running(1, "False")},
	} {
		t.Run(file, func(t *testing.T) {
			u := newTerminal(t, objects...)
			require.ErrorIs(t, u.Run("rollout", "status", "gw"), map[string]error{"stopped": ErrStopped}[file])
			Golden(t, "rollout-"+file+".txt", u.Out.String())
		})
	}
}

func TestWatchingARolloutEndsWithIt(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(*v1beta1.DataPowerRollout)
		want error
		last string
	}{
		"when it is complete": {
			func(r *v1beta1.DataPowerRollout) { r.Status.WorkComplete = true }, nil, "prod/gw: complete",
		},
		"when it is stopped": {func(r *v1beta1.DataPowerRollout) {
			ProgressingAs(r, "False", "Paused", "by the annotation")
		}, ErrStopped, "prod/gw: stopped"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := ProgressingAs(Rollout(2, false), "True", "GatewayStarting", "gw-1 is not ready yet")
				u := newTerminal(t, Running(2, "True"), StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType), r)
				go func() {
					time.Sleep(time.Minute)
					c.end(r)
					assert.NoError(t, u.Objects.Update(t.Context(), r))
				}()
				assert.ErrorIs(t, u.Run("rollout", "status", "gw", "--watch"), c.want)
				assert.Contains(t, u.Out.String(), "GatewayStarting")
				assert.Contains(t, u.Out.String(), c.last)
			})
		})
	}
}

func TestARolloutIsPausedAndResumed(t *testing.T) {
	u := newTerminal(t, Service(), StatefulSet("gw-1", appsv1.OnDeleteStatefulSetStrategyType))
	require.NoError(t, u.Run("rollout", "pause", "gw"))
	assert.Equal(t, "true", ServiceOf(t, u).Annotations[datapower.PauseRolloutAnnotation])
	require.NoError(t, u.Run("rollout", "resume", "gw"))
	assert.NotContains(t, ServiceOf(t, u).Annotations, datapower.PauseRolloutAnnotation)
}

func TestARolloutInManualModeIsNotPaused(t *testing.T) {
	manual := Service()
	manual.Spec.UpdateStrategy = &v1beta3.UpdateStrategy{Mode: "manual"}
	u := newTerminal(t, manual, StatefulSet("gw-1", appsv1.RollingUpdateStatefulSetStrategyType))
	assert.ErrorIs(t, u.Run("rollout", "pause", "gw"), ErrNotPausable)
	assert.Empty(t, ServiceOf(t, u).Annotations)
}

func TestOnlyAStopThatCanBeOverriddenIsAccepted(t *testing.T) {
	for _, c := range []struct {
		reason, input, want string
		err                 error
	}{{"ObjectsDown", "y", "gw-2", nil}, {"PeeringIncompatible", "y", "gw-2", nil},
		{"PeeringNotJoined", "y", "gw-2", nil}, {"RequestFailed", "y", "gw-2", nil},
		{"ObjectsDown", "n", "", cli.ErrNotConfirmed}, {"SuccessorRefused", "y", "", ErrNotAcceptable}} {
		u := newTerminal(t, Running(2, "False"), StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType),
			ProgressingAs(Rollout(2, false), "False", c.reason, "why"))
		u.Input = c.input
		assert.ErrorIs(t, u.Run("rollout", "accept", "gw"), c.err)
		assert.Equal(t, c.want, ServiceOf(t, u).Annotations[datapower.AcceptRevisionAnnotation])
	}
}

func TestAPodThatCannotStartIsAcceptedOnlyAgainstTheGate(t *testing.T) {
	assert.ErrorIs(t, failedGateway(t, false).Run("rollout", "accept", "gw", "--yes"), ErrNotAcceptable)
	assert.NoError(t, failedGateway(t, true).Run("rollout", "accept", "gw", "--yes"))
}
