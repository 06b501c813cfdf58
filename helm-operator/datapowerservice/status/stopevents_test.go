// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func withPlan(revision, plan string) func(*Input) {
	return func(in *Input) {
		in.StatefulSet.Annotations = map[string]string{datapower.RolloutPlanAnnotation: `{"hash": "a", ` + plan + "}"}
		in.Record.Desired.Hash = revision
	}
}

func TestEachStoppedChangeLeavesOneWarningEvent(t *testing.T) {
	const blocked = `"state": "Blocked", "stage": "UseStable", "withheld": "b", "verdict": {"reason": "LintFailed"}`
	outdated := func(in *Input) { in.Outdated = true }
	deleted := func(in *Input) { in.StatefulSet = nil }
	var announced announcedStop
	for i, step := range []struct {
		in     Input
		events int
	}{
		{healthy(t), 0}, {healthy(t, withPlan("b", blocked)), 1}, {healthy(t, withPlan("b", blocked), outdated), 0},
		{healthy(t, withPlan("b", blocked), deleted), 0},
		{healthy(t, withPlan("b", blocked)), 0}, {healthy(t, withPlan("c", blocked)), 1}, {healthy(t), 0},
		{healthy(t, withPlan("c", blocked)), 1},
	} {
		after, events := stopEvents(step.in, announced)
		announced = after
		assert.Len(t, events, step.events, "step %d", i)
	}

	stalled := healthy(t, withPlan("b", blocked))
	stalled.Service.Status.Conditions = Compute(stalled).Conditions
	_, events := stopEvents(stalled, announcedStop{})
	assert.Empty(t, events, "a restart of the operator repeats no event")
}

func TestASiteChangeWithAnObstacleOnlyWarns(t *testing.T) {
	const waiting = `"state": "Waiting", "stage": "UseStable", "obstacle": {"reason": "LintFailed", "message": "why"}`
	got := Compute(healthy(t, withPlan("b", waiting))).Conditions
	assert.EqualValues(t, "True", find(got, datapower.ConditionReady).Status)
	assert.Contains(t, find(got, datapower.ConditionWarning).Message, "a site change cannot begin: why")
}
