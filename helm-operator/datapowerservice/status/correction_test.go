// SPDX-License-Identifier: Apache-2.0

package status

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// editPlan replaces a part of the plan's JSON.
func editPlan(old, replacement string) func(*Input) {
	return func(in *Input) {
		plan := in.StatefulSet.Annotations[datapower.RolloutPlanAnnotation]
		in.StatefulSet.Annotations[datapower.RolloutPlanAnnotation] = strings.Replace(plan, old, replacement, 1)
	}
}

// holdsDesired makes Kubernetes create missing pods from the stable revision.
var holdsDesired = editPlan("{", `{"stage": "HoldDesired", `)

// refusesOtherPods leaves only the pod gw-2.
func refusesOtherPods(in *Input) {
	set("status: {replicas: 1, readyReplicas: 1}")(in)
	in.Pods = in.Pods[2:]
	in.Refusal = `serviceaccount "old" not found`
}

func TestAStableReleaseThatCannotStartDoesNotStallItsCorrection(t *testing.T) {
	verifying := rollingOut("Verifying", 1, "checking gw-2")
	crashes := containerIs(0, waits("CrashLoopBackOff", "back-off"))
	isUnprocessed := set("metadata: {generation: 2}")
	type changes []func(*Input)
	for name, c := range map[string]struct {
		changes changes
		reason  string
	}{
		"the gate checks the canary": {changes{verifying, holdsDesired, refusesOtherPods}, "StatefulSetChanging"},
		"the canary soaks":           {changes{soaking, holdsDesired, refusesOtherPods}, "AwaitingPromotion"},
		"an old gateway crashes":     {changes{soaking, holdsDesired, crashes}, "AwaitingPromotion"},
		"the correction is too new":  {changes{refusesOtherPods, isUnprocessed}, "StatefulSetChanging"},
	} {
		got := Compute(healthy(t, c.changes...))
		assert.Empty(t, computed(got, datapower.ConditionStalled), name)
		assert.Regexp(t, "^True "+c.reason, computed(got, datapower.ConditionReconciling), name)
		assert.Regexp(t, "^True", computed(got, datapower.ConditionError), name)
	}
}

func TestARefusalStallsARolloutThatDoesNotEndIt(t *testing.T) {
	for name, changes := range map[string][]func(*Input){
		"the canary is refused":    {rollingOut("Verifying", 0, "waiting"), refusesOtherPods},
		"a later pod is refused":   {rollingOut("Progressing", 1, "waiting"), refusesOtherPods},
		"the rollout is paused":    {rollingOut("Paused", 0, "waiting"), holdsDesired, refusesOtherPods},
		"no canary can be created": {rollingOut("Verifying", 0, "waiting"), holdsDesired, refusesOtherPods},
	} {
		got := Compute(healthy(t, changes...))
		assert.Regexp(t, "^True FailedCreate", computed(got, datapower.ConditionStalled), name)
	}
}
