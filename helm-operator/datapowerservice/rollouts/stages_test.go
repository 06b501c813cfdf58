// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func TestTheNextStepFollowsFromThePodsTheVerdictAndTheAnnotations(t *testing.T) {
	type outcome struct {
		state                   rolloutstate.State
		stage                   rolloutstate.Stage
		needsRecord, checksPods bool
	}
	trial := outcome{state: rolloutstate.Verifying, stage: rolloutstate.UseDesired, checksPods: true}
	promotion := outcome{state: rolloutstate.Progressing, stage: rolloutstate.UseDesired, needsRecord: true}
	hold := func(state rolloutstate.State) outcome { return outcome{state: state, stage: rolloutstate.HoldDesired} }
	for name, c := range map[string]struct {
		prepare  func(*fixture)
		expected outcome
	}{
		"nothing has changed":   {func(*fixture) {}, outcome{state: rolloutstate.Stable}},
		"a candidate is new":    {func(f *fixture) { f.deploy("new") }, trial},
		"the canary exists":     {(*fixture).startCanary, hold(rolloutstate.Verifying)},
		"the canary has passed": {(*fixture).passCanary, promotion},
		"the canary has failed": {(*fixture).rejectCanary, hold(rolloutstate.Rejected)},
		"the operator restarts": {func(f *fixture) { f.passCanary(); f.restart() }, promotion},
		"a copy of a pod is no canary": {func(f *fixture) {
			f.deploy("new")
			f.startPod("gw-debug", "new", corev1.ConditionFalse)
		}, trial},
		"only an earlier rollout has passed": {func(f *fixture) {
			f.passCanary()
			f.conclude("other", "3", rolloutstate.Verdict{})
		}, hold(rolloutstate.Verifying)},
		"the user pauses": {func(f *fixture) {
			f.deploy("new")
			f.in.Resource.SetAnnotations(map[string]string{datapower.PauseRolloutAnnotation: "true"})
		}, hold(rolloutstate.Paused)},
		"the user accepts a rejected candidate": {func(f *fixture) {
			f.rejectCanary()
			f.in.Resource.SetAnnotations(map[string]string{datapower.AcceptRevisionAnnotation: "new"})
		}, promotion},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			c.prepare(f)
			step := f.advance()
			plan := f.plan()
			assert.Equal(t, c.expected, outcome{plan.State, plan.Stage, step.NeedsRecord, step.HasUncheckedPods})
			assert.Nil(t, f.advance().Workload, "the same plan is not written again")
		})
	}
}

func TestAPromotionWaitsUntilItIsSafeToWrite(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*fixture)
		writes  bool
		err     error
	}{
		"nothing is in the way":   {prepare: func(*fixture) {}, writes: true},
		"the cache lags":          {prepare: func(f *fixture) { f.objects.isOutdated = true }},
		"the seal key is missing": {prepare: func(f *fixture) { f.cluster.key = "" }},
		"drift is repaired first": {prepare: func(f *fixture) { f.objects.isEdited = true }},
		"the repair waits for large inputs": {
			prepare: func(f *fixture) { f.objects.isEdited, f.in.Busy = true, true }, writes: true,
		},
		"the repair waits for a valid spec": {
			prepare: func(f *fixture) { f.objects.isEdited, f.in.Deployed = true, false }, writes: true,
		},
		"Kubernetes has not observed the StatefulSet": {
			prepare: func(f *fixture) { f.editSet(func(set *appsv1.StatefulSet) { set.Generation++ }) },
		},
		"the StatefulSet is foreign": {
			prepare: func(f *fixture) { f.editSet(func(set *appsv1.StatefulSet) { set.OwnerReferences = nil }) },
		},
		"a change was recorded but not written": {
			prepare: func(f *fixture) { f.record("newer") }, err: kind.ErrNotStaged,
		},
		"the record has another seal": {prepare: (*fixture).loseRecord, err: kind.ErrNotStaged},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.passCanary()
			c.prepare(f)
			step, _, err := f.stager.NextStep(t.Context(), f.in)
			require.ErrorIs(t, err, c.err)
			require.Equal(t, c.writes, step.Workload != nil)
			if c.writes {
				assert.Equal(t, f.set().UID, step.Workload.GetUID(), "the write must not create a StatefulSet")
			}
		})
	}
}

func TestAStepRestoresAnEditedTemplateWhileTheSpecIsInvalid(t *testing.T) {
	f := newFixture(t)
	f.editSet(func(set *appsv1.StatefulSet) {
		set.Spec.Template.Spec.Containers[0].Image, set.Status.UpdateRevision = "edited", "edited"
	})
	f.objects.isEdited, f.in.Deployed = true, false
	f.advance()
	assert.Equal(t, "old", f.set().Spec.Template.Spec.Containers[0].Image)
	assert.Equal(t, "old", f.plan().Stable)
}

// loseRecord restarts the stager with a key that has not sealed the record.
func (f *fixture) loseRecord() {
	f.cluster.key = "another"
	f.restart()
}

func TestALostStableRevisionIsRecoveredFromTheReadyPods(t *testing.T) {
	for isGated, stable := range map[bool]string{true: "new", false: "old"} {
		f := newFixture(t)
		for number, name := range []string{"old", "new", "unused"} {
			stored := &appsv1.ControllerRevision{ObjectMeta: metav1.ObjectMeta{Name: name}, Revision: int64(number)}
			stored.Labels = map[string]string{datapower.ServiceLabel: "gw"}
			stored.Data.Raw = fmt.Appendf(nil, `{"spec":{"template":{"spec":{"containers":[{"image":%q}]}}}}`, name)
			f.put(stored)
		}
		if !isGated {
			f.services.gate = nil
		}
		f.startPod("gw-1", "new", corev1.ConditionTrue)
		f.loseRecord()
		f.deploy("newer")
		assert.Equal(t, stable, f.plan().Stable, "gate: %v", isGated)
	}
}
