// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func soakingPlan(gate v1beta3.RolloutGate) Plan {
	return Plan{
		State: Verifying, Stage: HoldDesired, Stable: "old", Desired: "new", IsEdit: true, Policy: Policy{Gate: &gate},
	}
}

var (
	timed      = v1beta3.RolloutGate{SoakSeconds: new(int32(600))}
	supervised = v1beta3.RolloutGate{SoakSeconds: new(int32(600)), AutoPromote: new(false)}
)

func TestOnlyAnEditUnderAGateThatAsksForItSoaks(t *testing.T) {
	assert.True(t, soakingPlan(timed).NeedsSoak())
	assert.True(t, soakingPlan(v1beta3.RolloutGate{AutoPromote: new(false)}).NeedsSoak())
	assert.False(t, soakingPlan(v1beta3.RolloutGate{}).NeedsSoak())
	assert.False(t, soakingPlan(v1beta3.RolloutGate{SoakSeconds: new(int32(0)), AutoPromote: new(true)}).NeedsSoak())
	plan := soakingPlan(supervised)
	plan.IsEdit = false
	assert.False(t, plan.NeedsSoak())
}

func TestAPromotionWaitsForTheEndOfAPausedReconciliation(t *testing.T) {
	for key, ends := range map[string]bool{datapower.PauseAnnotation: false, datapower.PauseRolloutAnnotation: true} {
		annotations := map[string]string{key: "true", datapower.PromoteRevisionAnnotation: "new"}
		_, isKnown := soakingPlan(timed).SoakEnd(Soak{}, &metav1.ObjectMeta{Annotations: annotations})
		assert.Equal(t, ends, isKnown, key)
	}
}

func TestTheStepOfASoakHasItsEndOrItsCommands(t *testing.T) {
	const commands = ": run kubectl datapower rollout promote gw -n prod --revision=7, " +
		"or take the change back with kubectl datapower rollout undo gw -n prod"
	const soaking = "soaking gw-2 since 2026-01-02T03:00:00Z"
	const waits = "AwaitingPromotion: " + soaking + " until you promote the change"
	const paused = "AwaitingPromotion: " + soaking + " at least until the pause ends: "
	const ends = "Soaking: checking gw-2 before the promotion"
	soak := Soak{Pod: "gw-2", Since: time.Date(2026, 1, 2, 3, 0, 0, 0, time.UTC)}
	for _, c := range []struct {
		gate             v1beta3.RolloutGate
		key, value, want string
	}{
		{timed, "", "", "Soaking: " + soaking + " until 2026-01-02T03:10:00Z"},
		{timed, datapower.PauseRolloutAnnotation, "true", paused + "run kubectl datapower rollout resume gw -n prod"},
		{timed, datapower.PauseAnnotation, "true", paused + "remove the annotation " + datapower.PauseAnnotation},
		{supervised, "", "", waits + commands},
		{supervised, datapower.PromoteRevisionAnnotation, "another", waits + commands},
		{supervised, datapower.PromoteRevisionAnnotation, "new", ends},
		{v1beta3.RolloutGate{}, "", "", ends},
	} {
		service := &metav1.ObjectMeta{Namespace: "prod", Name: "gw", Annotations: map[string]string{c.key: c.value}}
		reason, message := soakingPlan(c.gate).DescribeSoak(soak, 7, service)
		assert.Equal(t, c.want, reason+": "+message)
	}
}

func TestAnEditOfTheSoakEndsNoRejection(t *testing.T) {
	verdict := soakingPlan(supervised).Policy.Reject(datapower.ReasonGatewayFailed, "it has restarted")
	assert.True(t, verdict.Under(soakingPlan(v1beta3.RolloutGate{}).Policy).Rejected())
}

func TestASoakingCanaryIsDiscardedOnlyIfOtherGatewaysTakeItsClients(t *testing.T) {
	up, down := Pod{Revision: "old", Ready: true}, Pod{Revision: "old"}
	canary := Pod{Name: "canary", Revision: "new", Ready: true, Soaks: true}
	unready := Pod{Name: "canary", Revision: "new", Soaks: true}
	for name, c := range map[string]struct {
		pods                     []Pod
		ifRejected, ifSuperseded bool
	}{
		"all serve":              {[]Pod{up, up, canary}, true, true},
		"a gateway is down":      {[]Pod{up, down, canary}, true, false},
		"a gateway is missing":   {[]Pod{up, canary}, true, false},
		"only the canary serves": {[]Pod{down, down, canary}, false, false},
		"the canary is unready":  {[]Pod{down, down, unready}, true, true},
	} {
		plan := soakingPlan(timed)
		assert.Empty(t, plan.Discards("new", c.pods, 3), name)
		plan.State = Rejected
		assert.Equal(t, c.ifRejected, len(plan.Discards("new", c.pods, 3)) == 1, name)
		plan.State, plan.Desired = Verifying, "newer"
		assert.Equal(t, c.ifSuperseded, len(plan.Discards("newer", c.pods, 3)) == 1, name)
		plan.IsEdit = false
		assert.Equal(t, c.ifRejected, len(plan.Discards("newer", c.pods, 3)) == 1, "undone beside a renewal: "+name)
		plan.State, plan.Stage, plan.Desired = Progressing, UseDesired, "old"
		assert.Equal(t, c.ifRejected, len(plan.Discards("old", c.pods, 3)) == 1, "undone: "+name)
	}
}

func TestOnlyAnAbortDiscardsASingleGateway(t *testing.T) {
	pods := []Pod{{Name: "canary", Revision: "new", Ready: true, Soaks: true}}
	plan := soakingPlan(timed)
	plan.State, plan.Verdict = Rejected, plan.Policy.Reject(datapower.ReasonRequestFailed, "")
	assert.Empty(t, plan.Discards("new", pods, 1))
	plan.Verdict = plan.Policy.Reject(datapower.ReasonAborted, "")
	assert.Equal(t, []string{"canary"}, plan.Discards("new", pods, 1))
	assert.Empty(t, plan.Discards("new", pods, 2), "the other gateway is being replaced")
}

func TestOnlyAnAcceptanceEndsASoakWithAnObstacle(t *testing.T) {
	plan := soakingPlan(v1beta3.RolloutGate{})
	plan.Obstacle = Verdict{Reason: datapower.ReasonLintFailed, Message: "a certificate has expired"}
	promoted := map[string]string{datapower.PromoteRevisionAnnotation: "new"}
	service := &metav1.ObjectMeta{Namespace: "prod", Name: "gw", Annotations: promoted}
	reason, message := plan.DescribeSoak(Soak{Pod: "gw-1"}, 2, service)
	assert.Equal(t, datapower.ReasonAwaitingPromotion, reason)
	assert.Regexp(t, "a certificate has expired.* rollout accept gw -n prod$", message)
	assert.True(t, plan.Overrules(Verdict{Passed: true, SoakEnded: 1}, service))
	assert.Empty(t, plan.ObstacleAdvice(service), "no site change waits")
}

func TestASecondCanaryDoesNotDisplaceTheSoakingOne(t *testing.T) {
	pods := []Pod{
		{Name: "second", Revision: "new", GateClosed: true}, {Name: "first", Revision: "new", Ready: true, Soaks: true},
	}
	assert.Equal(t, []string{"second"}, soakingPlan(timed).Discards("new", pods, 2))
}
