// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"encoding/json"
	"strings"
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
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestRolloutStatusWaitsForAnEditedConfigMap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		require.NoError(t, TwoRevisions(t, newTerminal, 2).Run("rollout", "status", "gw", "--timeout", "9s"))
		start := time.Now()
		u := TwoRevisions(t, newTerminal, 3)
		err := u.Run("rollout", "status", "gw", "--timeout", "9s")
		require.ErrorIs(t, err, ErrTimeout)
		assert.Contains(t, u.Out.String(), "Reason    "+notApplied)
		assert.Equal(t, 9*time.Second, time.Since(start))
	})
}

func TestRolloutStatusFailsUntilAChangeIsCorrected(t *testing.T) {
	for _, condition := range []string{
		datapower.ConditionIrreconcilable, datapower.ConditionReleaseFailed, datapower.ConditionStalled,
	} {
		synctest.Test(t, func(t *testing.T) {
			s := Running(2, "False")
			s.Status.Conditions = append(s.Status.Conditions,
				metav1.Condition{Type: condition, Status: "True", Reason: "Bad", Message: "why"})
			u := newTerminal(t, s, StatefulSet("gw-2", appsv1.RollingUpdateStatefulSetStrategyType))
			assert.EqualError(t, u.Run("rollout", "status", "gw"), "the rollout is stopped: Bad")
			assert.ErrorIs(t, u.Run("rollout", "status", "gw", "--watch"), ErrStopped)
			assert.Equal(t, 1, strings.Count(u.Out.String(), "why"), u.Out.String())
			time.AfterFunc(5*time.Second, func() {
				s.Status = Running(2, "True").Status
				assert.NoError(t, u.Objects.Update(t.Context(), s))
			})
			assert.NoError(t, u.Run("rollout", "status", "gw", "--watch"))
		})
	}
}

// failedGateway returns a gated service whose updated pod cannot be scheduled, before or after the gate's verdict.
func failedGateway(t *testing.T, rejected bool) *Terminal {
	s, r := Running(2, "False"), ProgressingAs(Rollout(2, false), "False", "GatewayFailed", "why")
	s.Spec.RolloutGate = &v1beta3.RolloutGate{}
	s.Status.Conditions = append(s.Status.Conditions,
		metav1.Condition{Type: "Pending", Status: "True", Reason: "Unschedulable"})
	set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
	if rejected {
		verdict := rolloutstate.Reject(s.Spec.RolloutGate, "GatewayFailed", "why")
		plan, err := json.Marshal(rolloutstate.Plan{Hash: "12", Desired: "gw-2", Verdict: verdict})
		require.NoError(t, err)
		set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(plan)}
	}
	return newTerminal(t, s, set, r)
}

func TestRolloutStatusWaitsForANodeUntilTheGateRejects(t *testing.T) {
	assert.NoError(t, failedGateway(t, false).Run("rollout", "status", "gw"))
	assert.ErrorIs(t, failedGateway(t, true).Run("rollout", "status", "gw"), ErrStopped)
}

// The operator writes the record before the StatefulSet, and it may write both between two requests of the plugin.
func TestARolloutIsNotCompleteWhileOnlyTheRecordHasAnEditedConfigMap(t *testing.T) {
	for state, shop := range map[string]*RecordedShop{"complete": NewShop(t), "in progress": NewShop(t).Deploy()} {
		u := shop.Terminal(newTerminal)
		require.NoError(t, u.Run("rollout", "status", "gw"))
		assert.Contains(t, u.Out.String(), "prod/gw: "+state+"\n")
	}
}

func TestAPauseFailsOnlyAWatchWhateverTheMessageSays(t *testing.T) {
	byCondition := func(reason, message string) []client.Object {
		return []client.Object{
			Running(2, "False"), StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType),
			ProgressingAs(Rollout(2, false), "False", reason, message),
		}
	}
	annotated, outdated := Running(2, "True"), StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
	annotated.Annotations = map[string]string{datapower.PauseRolloutAnnotation: "true"}
	outdated.Status.Replicas = 2
	for name, c := range map[string]struct {
		objects []client.Object
		want    error
	}{
		"a pause":                     {byCondition("Paused", "paused by the user before pod gw-1"), nil},
		"a pause in other words":      {byCondition("Paused", "on hold"), nil},
		"a pause without a rollout":   {[]client.Object{annotated, outdated}, nil},
		"a stop that reads as paused": {byCondition("ObjectsDown", "Paused: by the gate"), ErrStopped},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				u := newTerminal(t, c.objects...)
				assert.ErrorIs(t, u.Run("rollout", "status", "gw"), c.want)
				assert.Contains(t, u.Out.String(), "prod/gw: stopped\n")
				assert.ErrorIs(t, u.Run("rollout", "status", "gw", "--watch"), ErrStopped)
			})
		})
	}
}

func TestAVersionWithoutItsLicenceFailsAndIsNotAccepted(t *testing.T) {
	s := Running(2, "False")
	s.Status.Conditions = append(s.Status.Conditions,
		metav1.Condition{Type: "Stalled", Status: "True", Reason: "LicenseNotAccepted", Message: "why"})
	u := newTerminal(t, s, StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType), Rollout(2, true))
	assert.ErrorContains(t, u.Run("rollout", "status", "gw"), "the rollout is stopped: LicenseNotAccepted")
	assert.NotContains(t, u.Out.String(), "Updated")

	before := ServiceOf(t, u)
	err := u.Run("rollout", "accept", "gw", "--yes")
	assert.ErrorIs(t, err, ErrNotAcceptable)
	assert.ErrorContains(t, err, "kubectl edit dp gw -n prod")
	assert.Equal(t, before, ServiceOf(t, u))
}

func TestHibernationEndsAWatchBeforeItsTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := Running(2, "False")
		s.Annotations = map[string]string{datapower.HibernateAnnotation: "true"}
		u := newTerminal(t, s)
		require.NoError(t, u.Run("rollout", "status", "gw"))
		assert.Contains(t, u.Out.String(), "stopped\nReason    Hibernated: ")
		assert.ErrorIs(t, u.Run("rollout", "status", "gw", "--timeout", "1h"), ErrStopped)
	})
}

func TestAnUngatedUpdateWithoutAReadyGatewayFollowsTheOperator(t *testing.T) {
	for name, c := range map[string]struct {
		ready   metav1.ConditionStatus
		reasons map[string]string
		want    string
	}{
		"Ready is outdated": {"True", nil, "in progress"},
		"the gateway fails": {"False", map[string]string{"Error": "Bad", "Stalled": "Bad"}, "stopped"},
		"a correction runs": {"False", map[string]string{"Error": "Bad", "Reconciling": "Changing"}, "in progress"},
		"a node may be added": {
			"False", map[string]string{"Error": "Unschedulable", "Stalled": "Unschedulable"}, "in progress",
		},
	} {
		s, set := Running(2, c.ready), StatefulSet("gw-2", appsv1.RollingUpdateStatefulSetStrategyType)
		set.Status.ReadyReplicas = 0
		for conditionType, reason := range c.reasons {
			s.Status.Conditions = append(s.Status.Conditions,
				metav1.Condition{Type: conditionType, Status: "True", Reason: reason})
		}
		u := newTerminal(t, s, set)
		assert.ErrorIs(t, u.Run("rollout", "status", "gw"), map[string]error{"stopped": ErrStopped}[c.want], name)
		assert.Contains(t, u.Out.String(), "prod/gw: "+c.want+"\n", name)
	}
}

func TestACompleteRolloutShowsNoStepThatTheServiceStillHas(t *testing.T) {
	s := Running(2, "True")
	s.Status.Step = &v1beta3.Step{Reason: "GatewayStarting", Message: "starting pod gw-1"}
	u := newTerminal(t, s, StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType), Rollout(2, true))
	require.NoError(t, u.Run("rollout", "status", "gw"))
	assert.Contains(t, u.Out.String(), "complete\nReason    StatefulSet replicas ready: 2/2\n")
}

func TestRolloutStatusSaysWhyTheOperatorWaitsWithASpec(t *testing.T) {
	const cause = "PVC data belongs to the service other"
	for generation, reason := range map[int64]string{7: notApplied + ": " + cause, 6: notApplied} {
		s := Running(1, "False")
		s.Generation = 7
		s.Status.Conditions = append(s.Status.Conditions, metav1.Condition{
			Type: datapower.ConditionDeployed, Status: "False", ObservedGeneration: generation,
			Reason: datapower.ReasonClaimOfAnotherService, Message: cause,
		})
		u := newTerminal(t, s)
		require.NoError(t, u.Run("rollout", "status", "gw"))
		assert.Contains(t, u.Out.String(), "Reason    "+reason+"\n")
	}
}

// The command keeps waiting, because a pause with a duration ends by itself.
func TestAPauseIsNamedOnlyIfItDelaysAnEditOfTheSpec(t *testing.T) {
	const paused = notApplied + ". End the pause: kubectl annotate dp gw -n prod datapower.ibm.com/pause-"
	for name, c := range map[string]struct {
		pause, hasError string
		isDeployed      bool
		want            string
	}{
		"no pause":                       {"false", "False", false, notApplied},
		"a pause":                        {"true", "False", false, paused},
		"a pause after an error":         {"true", "True", false, paused},
		"a pause after the spec's apply": {"true", "False", true, notApplied},
	} {
		s, set := Running(2, "True"), StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
		s.Annotations = map[string]string{datapower.PauseAnnotation: c.pause}
		s.Status.Conditions = append(s.Status.Conditions,
			metav1.Condition{Type: datapower.ConditionError, Status: metav1.ConditionStatus(c.hasError)})
		if c.isDeployed {
			set.Generation = set.Status.ObservedGeneration + 1
		} else {
			s.Generation++
		}
		u := newTerminal(t, s, set)
		require.NoError(t, u.Run("rollout", "status", "gw"), name)
		assert.Contains(t, u.Out.String(), "prod/gw: in progress\nReason    "+c.want+"\n", name)
	}
}
