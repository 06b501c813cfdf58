// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/watch"
)

// offerStep makes the rollout ask for five replicas. Saving its record is the request "record".
func (f *fixture) offerStep() {
	f.rollout.step = kind.Step{
		Workload: newObject(workloadKind, map[string]any{"replicas": int64(5)}),
		Record:   func(context.Context) error { return f.server.request("record") },
	}
}

func TestAFailedStepCausesADeploymentOnlyIfARetryCannotHelp(t *testing.T) {
	for name, c := range map[string]struct {
		cause, returned error
		requeue         time.Duration
		deployments     int
		warnings        int
	}{
		"a refusal":          {cause: errDenied, requeue: conflictRetry, deployments: 1, warnings: 1},
		"an unstaged change": {cause: kind.ErrNotStaged, requeue: conflictRetry, deployments: 1},
		"an outage":          {cause: errOutage, returned: errOutage},
		"a former owner":     {cause: apply.ErrFormerOwner},
	} {
		runInstalled(t, name, func(t *testing.T, f *fixture) {
			f.rollout.stepErr = c.cause
			requeue, err := f.tryReconcile()
			require.ErrorIs(t, err, c.returned)
			assert.Equal(t, c.requeue, requeue)
			recorded := strings.Join(f.takeEvents(), "\n")
			assert.Equal(t, c.warnings, strings.Count(recorded, "Warning "+datapower.ReasonRolloutStepRefused))

			f.rollout.stepErr = nil
			f.reconcile()
			assert.Equal(t, c.deployments, f.rollout.deployments)
			f.requireIdle()
		})
	}
}

func TestAStepThatStaysRefusedIsRetriedSlowly(t *testing.T) {
	runInstalled(t, "while the spec is invalid", func(t *testing.T, f *fixture) {
		f.invalidate()
		f.offerStep()
		f.server.faults["check Deployment"] = errDenied
		assert.Equal(t, conflictRetry, f.reconcile())
		assert.Equal(t, watch.SlowestRetry, f.reconcile())
	})
}

func TestOnlyAStepThatNeedsItsRecordWaitsForIt(t *testing.T) {
	all := []string{"check Deployment", "record", "write Deployment"}
	for name, c := range map[string]struct {
		needsRecord bool
		recordErr   error
		requests    []string
	}{
		"a promotion":                    {true, nil, all},
		"a promotion whose record fails": {true, errOutage, all[:2]},
		"a rollback whose record fails":  {false, errOutage, all},
	} {
		runInstalled(t, name, func(t *testing.T, f *fixture) {
			f.offerStep()
			f.rollout.step.NeedsRecord, f.server.faults["record"] = c.needsRecord, c.recordErr
			_, err := f.tryReconcile()
			require.ErrorIs(t, err, c.recordErr)
			assert.Equal(t, c.requests, f.server.requests)

			f.rollout.step = kind.Step{}
			f.requireIdle() // The step does not count as drift.
		})
	}
}

func TestARolloutAdvancesUnlessTheResourceIsPausedOrHibernates(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*fixture)
		check   assert.ComparisonAssertionFunc
	}{
		"an invalid spec":  {(*fixture).invalidate, assert.Contains},
		"a refused change": {func(f *fixture) { f.failChange("check Service", errDenied) }, assert.Contains},
		"no new workload":  {func(f *fixture) { f.rollout.step.Workload = nil }, assert.Contains},
		"a pause":          {func(f *fixture) { f.annotate(datapower.PauseAnnotation) }, assert.NotContains},
		"hibernation":      {func(f *fixture) { f.annotate(datapower.HibernateAnnotation) }, assert.NotContains},
	} {
		runInstalled(t, name, func(t *testing.T, f *fixture) {
			f.offerStep()
			c.prepare(f)
			f.reconcile()
			c.check(t, f.server.requests, "record")
		})
	}
}

func TestARolloutLearnsWhatIsDeployedAndWhatWasEdited(t *testing.T) {
	for name, c := range map[string]struct {
		prepare            func(*fixture)
		isDeployed, isBusy bool
	}{
		"after the installation": {func(*fixture) {}, true, false},
		"after a restart":        {(*fixture).restart, true, false},
		"with an invalid spec":   {(*fixture).invalidate, false, false},
		"while the inputs wait":  {func(f *fixture) { f.valuesErr = kind.ErrBusy }, true, true},
	} {
		runInstalled(t, name, func(t *testing.T, f *fixture) {
			c.prepare(f)
			f.reconcile()
			in, written := f.rollout.staging, f.get(workloadKind)
			assert.Equal(t, c.isDeployed, in.Deployed)
			assert.Equal(t, c.isBusy, in.Busy)
			assert.NotEmpty(t, in.DeployedInputs)

			edited, replaced := written.DeepCopy(), written.DeepCopy()
			edited.SetGeneration(written.GetGeneration() + 1)
			replaced.SetUID("another")
			assert.True(t, in.Unedited(workloadKind.GroupKind(), written))
			assert.False(t, in.Unedited(workloadKind.GroupKind(), edited))
			assert.False(t, in.Unedited(workloadKind.GroupKind(), replaced))
		})
	}
}
